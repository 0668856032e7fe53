#!/usr/bin/env bash
# Measures in real time what the checks for deadlocks, heap, descriptors and disk cost an idle node with 2,000 threads.
# README.md describes the method. Takes under four minutes after the build. Linux only. Needs JDK 25 and Maven.
# WINDOW should be a multiple of 45 seconds, since deadlocks are searched that often.
#
# Exits with status 1 if the limit is missed. With --smoke it runs for 5 s, and ignores the limit.
#
#   WARM_UP=75 WINDOW=135 examples/benchmarks/jvm-checks.sh [--smoke]
set -euo pipefail
cd "$(dirname "$0")/../.."

case ${1:-} in
    '') arguments=("${WARM_UP:-75}" "${WINDOW:-135}") ;;
    --smoke) arguments=(0 5 --no-limits) ;;
    *) echo "argument: '$1' (expected: none, or --smoke)" >&2 && exit 2 ;;
esac

mvn -q -DskipTests -pl examples/benchmarks -am package
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores; $(java -version 2>&1 | sed -n 2p); load $(cut -d ' ' -f 1 /proc/loadavg)"
# These options keep the client light. The nodes have default options.
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp examples/benchmarks/target/benchmarks.jar \
    dev.outrigger.example.bench.watched.JvmChecksComparison "$directory" "${arguments[@]}"
