#!/usr/bin/env bash
# Compares the start of a sidecar with one check and one registry with that of a bare Netty HttpServerCodec server: the time from the start of the
# process to the first 200, and the resident memory. The servers take turns (A B, B A, ...). Linux only. Needs JDK 25 and Maven.
#
# Exits with status 1 if the ratio of the median times is above 1.6, or that of the memory above 1.2.
#
#   STARTS=20 examples/benchmarks/start.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

mvn -q -DskipTests -pl examples/benchmarks -am package \
    dependency:build-classpath -Dmdep.includeScope=runtime -Dmdep.outputFile=target/class-path

echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores; $(java -version 2>&1 | sed -n 2p); load $(cut -d ' ' -f 1 /proc/loadavg)"
# Without the libraries of the other benchmarks, since the JVM searches all of them. So not with benchmarks.jar either, whose manifest names them.
libraries=$(tr ':' '\n' <examples/benchmarks/target/class-path |
    grep -E '/(outrigger-(core|netty-http)|netty|slf4j-api|jackson-core|simpleclient|jspecify)[^/]*\.jar$' | paste --serial --delimiters=:)
java -cp "$libraries:examples/benchmarks/target/classes" \
    dev.outrigger.example.bench.StartTimer "${STARTS:-20}"
