#!/usr/bin/env bash
# Compares /metrics with the exporters of Prometheus: JmxSource with the agent jmx_exporter, PrometheusSource with the writer of client_java,
# and SimpleclientSource with the HTTP server of simpleclient. README.md describes the method. Needs JDK 25, Maven and curl 7.84.
#
# Exits with status 1 if a limit is missed.
#
#   SCRAPES=30 WARM_UPS=500 TABLES="33 333 3333" examples/benchmarks/metrics.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

scrapes=${SCRAPES:-30}
warm_ups=${WARM_UPS:-500}
mbean_scrapes=60
read -ra tables <<<"${TABLES:-33 333 3333}"
# The first use of each page of the heap is slow. Without AlwaysPreTouch, the side that allocates less would pay for it in most scrapes.
jvm=(-Xms512m -Xmx512m -XX:+UseSerialGC -XX:+AlwaysPreTouch)
our_port=18091
their_port=18092
package=dev.outrigger.example.bench.metrics
code=0

work=$(mktemp -d)
ours=
theirs=

end_nodes() {
    if [[ -n $ours$theirs ]]; then kill -KILL $ours $theirs 2>/dev/null || true; fi
    wait 2>/dev/null
    ours=
    theirs=
}
trap 'end_nodes; rm -rf "$work"' EXIT

await() {
    local end=$((SECONDS + 60))
    until curl --silent --fail --output /dev/null "http://127.0.0.1:$1/metrics"; do
        if [[ $SECONDS -ge $end ]]; then cat "$work"/*.log >&2 && exit 2; fi
        sleep 0.2
    done
}

# Scrapes a port $2 times over one connection, and prints the milliseconds of each scrape. More options of curl may follow.
scrape() {
    local port=$1 count=$2
    shift 2
    curl --silent --fail --output /dev/null --write-out '%{time_total}\n' "$@" "http://127.0.0.1:$port/metrics?[1-$count]" |
        awk '{ print $1 * 1000 }'
}

cpu_ms() { awk -v tick="$(getconf CLK_TCK)" '{ print ($14 + $15) * 1000 / tick }' "/proc/$1/stat"; }

# Prints the milliseconds of CPU that process $1 uses for each scrape of port $2.
cpu_per_scrape() {
    local before
    before=$(cpu_ms "$1")
    scrape "$2" $mbean_scrapes >/dev/null
    awk -v cpu="$(($(cpu_ms "$1") - before))" -v scrapes=$mbean_scrapes 'BEGIN { print cpu / scrapes }'
}

median() { sort -n "$1" | awk '{ value[NR] = $1 } END { print value[int((NR + 1) / 2)] }'; }

# Prints "ours : theirs = ratio", and checks the ratio.
judge() {
    awk -v what="$1" -v a="$2" -v b="$3" -v limit="$4" 'BEGIN {
        printf "  %s: %.1f ms : %.1f ms = %.3f (expected: <= %s)\n", what, a, b, a / b, limit
        exit a / b > limit
    }' || code=1
}

mvn -q -DskipTests -pl examples/benchmarks -am package
# Its manifest names the libraries. The directory lib may also hold those of an earlier version.
class_path=examples/benchmarks/target/benchmarks.jar
agent=examples/benchmarks/target/agent/jmx_prometheus_javaagent.jar
echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores, load $(cut -d ' ' -f 1 /proc/loadavg);" \
    "$(java -version 2>&1 | sed -n 2p); ${jvm[*]}"

echo "PrometheusSource : client_java, 100,000 lines"
java "${jvm[@]}" -cp "$class_path" "$package.RegistryWriters" || code=1

echo "JmxSource : jmx_exporter, 10,000 numbers, after $mbean_scrapes scrapes each"
java "${jvm[@]}" -cp "$class_path" "$package.MBeanNode" $our_port >"$work/ours.log" 2>&1 &
ours=$!
java "${jvm[@]}" "-javaagent:$agent=127.0.0.1:$their_port:examples/benchmarks/jmx-exporter.yml" \
    -cp "$class_path" "$package.MBeanNode" >"$work/theirs.log" 2>&1 &
theirs=$!
await $our_port
await $their_port
scrape $our_port $mbean_scrapes >/dev/null
scrape $their_port $mbean_scrapes >/dev/null
judge "CPU per scrape" "$(cpu_per_scrape "$ours" $our_port)" "$(cpu_per_scrape "$theirs" $their_port)" 0.07
end_nodes

for count in "${tables[@]}"; do
    echo "SimpleclientSource : simpleclient_httpserver, $((count * 30)) lines, one scrape per second after $warm_ups scrapes each"
    java "${jvm[@]}" -cp "$class_path" "$package.SimpleclientNode" sidecar $our_port "$count" >"$work/ours.log" 2>&1 &
    ours=$!
    java "${jvm[@]}" -cp "$class_path" "$package.SimpleclientNode" httpserver $their_port "$count" >"$work/theirs.log" 2>&1 &
    theirs=$!
    await $our_port
    await $their_port
    scrape $our_port "$warm_ups" >/dev/null
    scrape $their_port "$warm_ups" >/dev/null
    scrape $our_port "$scrapes" --rate 60/m >"$work/ours" &
    client=$!
    sleep 0.5 # The two servers are scraped in turn.
    scrape $their_port "$scrapes" --rate 60/m >"$work/theirs"
    wait "$client"
    # In a small scrape, the request and the collection take most of the time on both sides.
    limit=$(if ((count < 100)); then echo 1.6; elif ((count < 1000)); then echo 0.75; else echo 0.45; fi)
    judge "time to the last byte" "$(median "$work/ours")" "$(median "$work/theirs")" "$limit"
    end_nodes
done
exit $code
