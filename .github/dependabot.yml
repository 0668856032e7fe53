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
