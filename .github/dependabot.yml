version: 2

updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      minor:
        update-types: [minor, patch]
    # Each host stays at the version that its guide describes, with the libraries that this version has.
    exclude-paths:
      - examples/hosts/**
    # The deliberate pins. The POMs give the full reasons.
    ignore:
      # Later versions call the functions of a host's RocksDB.
      - dependency-name: com.github.luben:zstd-jni
      # Later versions need Java 21.
      - dependency-name: com.exceptionfactory.jagged:*
      # Later versions need Maven 3.9.
      - dependency-name: org.codehaus.mojo:exec-maven-plugin
      - dependency-name: org.codehaus.mojo:flatten-maven-plugin
      - dependency-name: org.codehaus.mojo:license-maven-plugin
      # The benchmarks name the version that they compare with.
      - dependency-name: io.prometheus.jmx:jmx_prometheus_javaagent
      # It must match the protobuf-java of Envoy's model.
      - dependency-name: com.google.protobuf:protobuf-java-util

  - package-ecosystem: npm
    directory: /config
    schedule:
      interval: monthly
    groups:
      linters:
        patterns: ['*']

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule:
      interval: monthly
