#!/usr/bin/env bash
# Compares the CPU time of a poll of named shards with that of numbered ones, for 10,000 and 100,000 shards. Needs JDK 25 and Maven.
#
#   examples/benchmarks/shards.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

mvn -q -DskipTests -pl examples/benchmarks -am package
echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores; $(java -version 2>&1 | sed -n 2p)"
java -cp examples/benchmarks/target/benchmarks.jar dev.outrigger.example.bench.ShardPollTimer
