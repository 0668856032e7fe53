#!/usr/bin/env bash
# Measures how soon a fault shows on the probes, on the other members and on the status page, and prints each time as a ratio to the one that
# the documents promise. It runs the tests with the tag "latency", one at a time. Needs JDK 25, Maven, openssl, chromium and chromium-driver,
# and an idle machine; root for the full disks.
#
# Exits with status 1 if a ratio is above 1.
#
#   examples/benchmarks/latency.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

log=$(mktemp)
trap 'rm -f "$log"' EXIT

echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores; $(java -version 2>&1 | sed -n 2p); load $(cut -d ' ' -f 1 /proc/loadavg)"
if ! mvn --batch-mode -Pbrowser -DforkCount=1 -Dtest.jvm= -Dgroups=latency test >"$log" 2>&1; then
    cat "$log"
    exit 1
fi
grep 'Tests run:.* in ' "$log"
awk -F '\t' '
    BEGIN { printf "%5s %8s %8s\n", "ratio", "ms", "limit" }
    $1 == "timing" { printf "%5s %8s %8s  %s%s\n", $2, $3, $4, $5, ($2 > 1 ? ": MISSED" : ""); count++; missed += ($2 > 1) }
    END { exit (count == 0 || missed > 0) }
' "$log"
