#!/usr/bin/env bash
# Compares the agent with jmx_exporter in a Kafka broker with 1,000 partitions: CPU for a scrape, idle CPU, time added to the start, and RSS.
# The part "floor" compares a scrape with only reading the same attributes.
# README.md describes the method. Needs Linux, JDK 25, Maven and curl.
#
# Exits with status 1 if a figure exceeds its limit. AGENT names another jar of the agent, such as that of an earlier release.
# BUILD=no uses the jars of the previous run.
#
#   PARTS="floor scrapes idle starts" ROUNDS=3 WARM_UPS=20 SCRAPES=30 IDLE_SECONDS=180 STARTS=5 examples/benchmarks/agent.sh
set -euo pipefail
cd "$(dirname "$0")/../.."
export LC_ALL=C.UTF-8

parts=${PARTS:-floor scrapes idle starts}
rounds=${ROUNDS:-3}
starts=${STARTS:-5}
warm_ups=${WARM_UPS:-20}
scrapes=${SCRAPES:-30}
idle_seconds=${IDLE_SECONDS:-180}
partitions=1000
pause_seconds=5
# The heap and the collector of Kafka's start script.
jvm=(-Xms1g -Xmx1g -XX:+UseG1GC -XX:MaxGCPauseMillis=20)
metrics_port=18093
broker_address=127.0.0.1:18094
controller_address=127.0.0.1:18095
code=0

work=$(mktemp -d)
broker=
trap 'if [[ -n $broker ]]; then kill -KILL "$broker" && wait; fi 2>/dev/null || true; rm -rf "$work"' EXIT

now_ms() { echo $((${EPOCHREALTIME/./} / 1000)); }

cpu_ms() { awk -v tick="$(getconf CLK_TCK)" '{ printf "%d\n", ($14 + $15) * 1000 / tick }' "/proc/$broker/stat"; }

# The kernel counts this in nanoseconds, so it also sees threads that wake only briefly.
agent_cpu_us() {
    local task total=0 ns
    for task in "/proc/$broker/task/"*; do
        if [[ $(cat "$task/comm" 2>/dev/null) == outrigger-* ]] && read -r ns _ <"$task/schedstat"; then total=$((total + ns / 1000)); fi
    done
    echo $total
}

rss_mib() { awk '/^VmRSS/ { print int($2 / 1024) }' "/proc/$broker/status"; }

median() { sort -n "$work/$1" | awk '{ value[NR] = $1 } END { print value[int((NR + 1) / 2)] }'; }

range() { sort -n "$work/$1" | awk 'NR == 1 { least = $1 } { most = $1 } END { print least " to " most }'; }

tool() { java -cp "$class_path" "$@" >/dev/null; }

# logged_at TEXT: prints the time at which the broker first logged this text.
logged_at() { awk -v text="$1" '/^[0-9]+ / && index($0, text) { print $1; exit }' "$work/log"; }

# start VARIANT: starts the broker, and waits until it serves. Sets "began".
start() {
    local option=() end=$((SECONDS + 120))
    case $1 in
        floor) option=("-javaagent:$work/floor.jar=$metrics_port:$work/patterns" -Dsun.net.httpserver.nodelay=true) ;;
        preset) option=("-javaagent:$agent=preset=kafka,port=$metrics_port") ;;
        agent*) option=("-javaagent:$agent=127.0.0.1:$metrics_port:$work/rules${1#agent}.yml") ;;
        exporter*) option=("-javaagent:$exporter=127.0.0.1:$metrics_port:$work/rules${1#exporter}.yml") ;;
    esac
    : >"$work/log"
    began=$(now_ms)
    java "${jvm[@]}" "${option[@]}" "-Dlog4j2.configurationFile=$work/log4j2.properties" -cp "$class_path" \
        kafka.Kafka "$work/server.properties" >>"$work/log" 2>&1 &
    broker=$!
    until grep -qF 'Kafka Server started' "$work/log"; do
        if [[ $SECONDS -ge $end || ! -d /proc/$broker ]]; then tail -n 50 "$work/log" >&2 && exit 2; fi
        sleep 0.2
    done
}

stop() {
    kill "$broker"
    wait "$broker" || true
    broker=
}

# scrape COUNT: scrapes over one connection and with gzip, as Prometheus does. Keeps the last answer.
scrape() { curl --silent --show-error --fail --fail-early --compressed --output "$work/metrics" "http://127.0.0.1:$metrics_port/metrics?[1-$1]"; }

# Writes to all partitions, so that the histograms of requests have samples.
produce() {
    seq 20000 | sed 's/$/\tvalue/' | tool org.apache.kafka.tools.ConsoleProducer --bootstrap-server $broker_address --topic orders \
        --reader-property parse.key=true --request-timeout-ms 60000
}

configure() {
    cat >"$work/server.properties" <<EOF
node.id=1
process.roles=broker,controller
listeners=PLAINTEXT://$broker_address,CONTROLLER://$controller_address
controller.listener.names=CONTROLLER
controller.quorum.voters=1@$controller_address
log.dirs=$work/data
num.partitions=$partitions
EOF
    cat >"$work/log4j2.properties" <<EOF
appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.pattern=%d{UNIX_MILLIS} %m%n
rootLogger=INFO, out
EOF
    cp examples/benchmarks/jmx-exporter-kafka.yml "$work/rules.yml"
    sed 's/cache: false/cache: true/' "$work/rules.yml" >"$work/rules-cached.yml"
    tool kafka.tools.StorageTool format --cluster-id b3V0cmlnZ2VyLWFnZW50cw --config "$work/server.properties"
}

measure_start() {
    start "$1"
    echo $(($(logged_at ' ') - began)) >>"$work/$1.first-line"
    echo $(($(logged_at 'Kafka Server started') - began)) >>"$work/$1.started"
    rss_mib >>"$work/$1.rss"
    stop
}

measure_scrapes() {
    local cpu time first idle size
    start "$1"
    produce
    first=$(now_ms)
    scrape 1
    first=$(($(now_ms) - first))
    scrape "$warm_ups"
    cpu=$(cpu_ms) time=$(now_ms)
    scrape "$scrapes"
    cpu=$(($(cpu_ms) - cpu)) time=$(($(now_ms) - time))
    if grep -E '^(outrigger_scrape_errors_total.*|jmx_scrape_error) [1-9]' "$work/metrics" >&2; then exit 2; fi
    sleep 2 # The JIT compiler finishes what the scrapes gave it.
    idle=$(cpu_ms)
    sleep $pause_seconds
    idle=$((($(cpu_ms) - idle) / pause_seconds))
    cpu=$(((cpu - idle * time / 1000) / scrapes))
    echo $cpu >>"$work/$1.cpu"
    if [[ $1 == floor ]]; then size="$(<"$work/metrics") attributes"; else size="$(grep -c '^kafka_' "$work/metrics") series"; fi
    echo "  $1: $size of Kafka, CPU $cpu ms and time $((time / scrapes)) ms for each scrape," \
        "$first ms for the first, RSS $(rss_mib) MiB"
    stop
}

# judge WHAT EXPRESSION LIMIT: prints the value of an expression, and checks it.
judge() { awk "BEGIN { printf \"%s: %.2f (expected: %s)\n\", \"$1\", $2, \"$3\"; exit !($2 $3) }" || code=1; }

part_floor() {
    local round
    rm -f "$work"/*.cpu
    javac -d "$work/floor" examples/benchmarks/src/main/java/dev/outrigger/example/bench/metrics/AttributeReader.java
    echo 'Premain-Class: dev.outrigger.example.bench.metrics.AttributeReader' >"$work/manifest"
    jar --create --file "$work/floor.jar" --manifest "$work/manifest" -C "$work/floor" .
    sed -n "s/^ *- pattern: '\(.*\)'$/\1/p" "$work/rules.yml" >"$work/patterns"
    echo "$rounds rounds of $scrapes scrapes after $warm_ups"
    for ((round = 0; round < rounds; round++)); do
        measure_scrapes floor
        measure_scrapes agent
    done
    judge "CPU for a scrape, against only reading the same attributes" "$(median agent.cpu) / $(median floor.cpu)" '<= 6.5'
}

part_scrapes() {
    local variant
    rm -f "$work"/*.cpu
    echo "$scrapes scrapes after $warm_ups"
    for variant in agent exporter agent-cached exporter-cached preset; do measure_scrapes $variant; done
    judge "CPU for a scrape, against jmx_exporter without its cache" "$(median agent.cpu) / $(median exporter.cpu)" '<= 0.08'
    judge "CPU for a scrape, against jmx_exporter with its cache" "$(median agent-cached.cpu) / $(median exporter-cached.cpu)" '<= 0.12'
}

part_idle() {
    local cpu
    start preset
    sleep 30 # The broker registers the MBeans of its partitions.
    cpu=$(agent_cpu_us)
    sleep "$idle_seconds"
    judge "CPU of the agent's threads in the idle broker, in ms for each second" "$(($(agent_cpu_us) - cpu)) / 1000 / $idle_seconds" '<= 4'
    stop
}

part_starts() {
    local variants=(plain preset agent exporter) round turn variant
    echo "medians of $starts starts"
    for ((round = 0; round < starts; round++)); do
        # Each start makes the metadata log longer, so each round begins with another variant.
        for turn in "${!variants[@]}"; do measure_start "${variants[(round + turn) % ${#variants[@]}]}"; done
    done
    for variant in "${variants[@]}"; do
        echo "  $variant: first line of the log after $(median "$variant.first-line") ms," \
            "started after $(median "$variant.started") ms ($(range "$variant.started")), RSS $(median "$variant.rss") MiB ($(range "$variant.rss"))"
    done
    judge "seconds that the preset adds to the start" "($(median preset.started) - $(median plain.started)) / 1000" '<= 1'
}

if [[ ${BUILD:-yes} != no ]]; then mvn -q -DskipTests -Phosts -pl netty-http/agent,examples/hosts/agent-kafka -am package; fi
class_path=$(<examples/hosts/agent-kafka/target/class-path.txt)
agent=${AGENT:-netty-http/agent/target/outrigger-agent.jar}
exporter=examples/hosts/agent-check/target/jmx_prometheus_javaagent.jar
echo "$(grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'), $(nproc) cores, load $(cut -d ' ' -f 1 /proc/loadavg);" \
    "$(java -version 2>&1 | sed -n 2p); ${jvm[*]}"

configure
start plain
produce
stop

for part in $parts; do
    case $part in
        floor) part_floor ;;
        scrapes) part_scrapes ;;
        idle) part_idle ;;
        starts) part_starts ;;
        *) echo "part: '$part' (expected: floor, scrapes, idle or starts)" >&2 && exit 2 ;;
    esac
done
exit $code
