# The parts "directory" and "bucket" of "backup.sh --incremental", which reads this file. README.md describes the method.
#
#   PARTS="directory bucket" MEBIBYTES=1024 ROUNDS=3 WARM_UPS=1 SHARDS="1 4" DATA=log DELAY_MS=20 examples/benchmarks/backup.sh --incremental
#
# The bucket uses the ports 18086 to 18094 of loopback. The nodes exit normally, so a profiler in JAVA_OPTIONS can write its file.
#
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

has_sweep() { [[ $(curl --silent --fail "$base/api/v1/jobs?limit=20") =~ \"type\":\"gc\",\"state\":\"(pending|running)\" ]]; }

await_sweep() {
    local end=$((SECONDS + 900))
    while sleep 0.2 && has_sweep; do
        ((SECONDS < end)) || fail "the sweep has not ended within 900 s: $(<"$work/node.log")"
    done
}

directory_round() {
    local kind kinds=(whole first)
    if (($1 % 2)); then kinds=(first whole); fi
    for kind in "${kinds[@]}"; do
        rm -rf "$work"/backups/*
        node_backup "$kind" "$kind-$1"
    done
}

# Runs a command that prints two times. Prints $1, these times, the CPU milliseconds of SeaweedFS and of the proxy, and the requests.
in_bucket() {
    local store proxy
    settle
    forget_requests
    store=$(cpu_ms "${servers[0]}")
    proxy=$(cpu_ms "${servers[1]}")
    "${@:2}" >"$work/measured"
    await_sweep
    echo "$1 $(<"$work/measured") $(($(cpu_ms "${servers[0]}") - store)) $(($(cpu_ms "${servers[1]}") - proxy)) $(count_requests)"
}

bucket_backup() {
    local backup_id=$1-$2 more_fields=',"rule":"default"'
    await_age
    in_bucket "$1" timed order_backup
}

bucket_restore() {
    local backup_id=first-$1
    rm -rf "$work"/restored/*
    in_bucket restore timed order_restore
    diff -r "$work/data" "$work/restored/table" >&2 || fail "backup $backup_id: other files"
}

restic_first_and_restore() {
    remove_prefix restic
    in_restic init
    in_bucket restic-first timed_command restic_pack
    in_bucket restic-restore timed_command restic_unpack
    diff -r "$work/data" "$work/unrestic" >&2 || fail "restic has restored other files"
    rm -rf "$work/unrestic"
}

# restic needs no warm-up, so it takes part only in the rounds that count.
bucket_round() {
    remove_prefix node
    set_delay "$delay_ms"
    bucket_backup first "$1"
    echo "pieces $(count_pieces)"
    bucket_restore "$1"
    if (($1 > warm_ups)); then restic_first_and_restore; fi
    bucket_backup unchanged "$1"
    change $((2 * $1 - 1))
    bucket_backup later "$1"
    if (($1 > warm_ups)); then in_bucket restic-later timed_command restic_pack; fi
    change $((2 * $1))
    set_delay 0
    bucket_backup undelayed "$1"
}

judge_store() {
    awk -v part="$1" -v small=$((shard_count == 1 && load_bytes <= 1024 * mib)) -v verdict="$work/verdict" "$statistics"'
        function row(title, what,   i) {
            printf "  %-28s", title
            for (i = TIME; i <= (part == "bucket" ? PUT : CPU); i++) printf " %9.0f", median(what, i)
            printf "  "
            for (i = 1; i <= count[what]; i++) printf " %d", cell[what, i, TIME]
            print ""
        }
        function times(title, ours, theirs, limit) { ratio("time, " title, median(ours, TIME) / median(theirs, TIME), limit) }
        BEGIN { TIME = 2; CPU = 3; REQUESTS = 6; PUT = 9 }
        { count[$1]++; for (i = 2; i <= NF; i++) cell[$1, count[$1], i] = $i + 0 }
        END {
            printf "  %-28s %9s %9s", "", "ms", "CPU ms"
            if (part == "bucket") printf " %9s %9s %9s %9s %9s %9s", "store CPU", "proxy CPU", "requests", "GET", "HEAD", "PUT"
            print "   ms of each round"
            row("first of a series", "first")
            if (part == "directory") {
                row("whole backup", "whole")
                times("first : whole", "first", "whole", 1.6)
            } else {
                row("restic, first backup", "restic-first")
                row("restore of " median("pieces", 2) " pieces", "restore")
                row("restic, restore", "restic-restore")
                row("backup of unchanged data", "unchanged")
                row("later backup", "later")
                row("the same without the delay", "undelayed")
                row("restic, later backup", "restic-later")
                times("first backup : restic", "first", "restic-first", 1)
                times("restore : restic", "restore", "restic-restore", 1)
                times("later backup : the same without the delay", "later", "undelayed", 4)
                times("later backup : restic", "later", "restic-later", 1)
                ratio("requests of a backup of unchanged data", median("unchanged", REQUESTS), small ? 100 : 0)
                ratio("requests of a restore : pieces", median("restore", REQUESTS) / median("pieces", 2), 1.25)
            }
            print missed + 0 >verdict
        }' "$work/turns"
    if [[ $mode != --smoke && $(<"$work/verdict") == 1 ]]; then code=1; fi
}

# Measures the part $1 with $2 bytes, in a new node for each number of shards.
measure_store() {
    local count round workload=${DATA:-log} rounds=${ROUNDS:-3} warm_ups=${WARM_UPS:-1} restic=''
    for count in ${SHARDS:-1 4}; do
        describe_load "$count" $(($2 / count)) "$count"
        echo "incremental${keys[0]:+, encrypted}, $workload in a $1: $(($2 / mib)) MiB, $count shards, $rounds rounds"
        start_workload
        for ((round = 1; round <= warm_ups; round++)); do "$1_round" "$round"; done >/dev/null
        for (( ; round <= warm_ups + rounds; round++)); do "$1_round" "$round"; done >"$work/turns"
        end_node TERM # A profiler writes its file when the JVM exits.
        judge_store "$1"
    done
}

measure_directory() { measure_store directory "$1"; }

measure_bucket() { with_bucket measure_store bucket "$1"; }

# Runs a command while the node and restic write to a new bucket.
with_bucket() {
    local delay_ms=${DELAY_MS:-20} location=s3://benchmark/node restic_repository=s3:$endpoint/benchmark/restic undelayed
    local jvm=("${jvm[@]}" "-Dbucket.endpoint=$endpoint" "-Dbucket.location=$location")
    start_bucket
    local -x AWS_ACCESS_KEY_ID=benchmark AWS_SECRET_ACCESS_KEY=benchmark AWS_SESSION_TOKEN='' AWS_DEFAULT_REGION=us-east-1 \
        AWS_EC2_METADATA_DISABLED=true
    in_restic init # The first write waits until SeaweedFS has volumes.
    forget_requests
    undelayed=$(request_ms)
    set_delay "$delay_ms"
    echo "bucket: a request takes $(request_ms) ms with the delay, and $undelayed ms without; $(restic version | cut -d ' ' -f 1,2)"
    [[ $(count_requests) == '18 0 18 0 ' ]] || fail "the proxy has counted $(count_requests)(expected: 18 0 18 0)"
    "$@"
    end_bucket
}
