#!/usr/bin/env bash
# Compares in real time the CPU time of a node with the sidecar, one with the HTTP server of client_java, and one without a server: idle, and
# while they are probed and scraped. The sidecar runs with five checks and 16 shards, and without them.
# README.md describes the method. Takes eight minutes after the build. Linux only. Needs JDK 25 and Maven.
#
# Exits with status 1 if a limit is missed. With --smoke it runs for 15 s, and ignores the limits.
#
#   WARM_UP=240 WINDOW=240 examples/benchmarks/watched.sh [--smoke]
set -euo pipefail
cd "$(dirname "$0")/../.."

case ${1:-} in
    '') arguments=("${WARM_UP:-240}" "${WINDOW:-240}") ;;
    --smoke) arguments=(0 15 --no-limits) ;;
    *) echo "argument: '$1' (expected: none, or --smoke)" >&2 && exit 2 ;;
esac

mvn -q -DskipTests -pl examples/benchmarks -am package
echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores; $(java -version 2>&1 | sed -n 2p); load $(cut -d ' ' -f 1 /proc/loadavg)"
# These options keep the client light. The nodes have default options.
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp examples/benchmarks/target/benchmarks.jar \
    dev.outrigger.example.bench.watched.RealTimeComparison "${arguments[@]}"
