# The parts "files", "log" and "files-bucket" of "backup.sh --incremental", which reads this file: later backups of immutable files beside restic.
# README.md describes the method.
#
#   PARTS="files log files-bucket" MEBIBYTES=1024 TURNS=9 RESTARTS=3 DELAY_MS=20 examples/benchmarks/backup.sh --incremental
#   PARTS=files-bucket CASES="files log" EARLIER=../earlier EARLIER_TURNS=3 examples/benchmarks/backup.sh --incremental
#
# EARLIER is a built checkout of an earlier release. Each case then runs with its library too.
# Needs free space for 3.5 times the data. Prints its figures before it restores and compares the last backup, unless RESTORE=no.
#
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

earlier_jar=${EARLIER:+$EARLIER/examples/benchmarks/target/benchmarks.jar}
# The node is that of this checkout. The manifest of the earlier jar names the library.
earlier_class_path=examples/benchmarks/target/classes:$earlier_jar
cases=${CASES:-files}

# Checks that the earlier release, if there is one, has these files.
require_earlier() {
    local file
    for file in "$@"; do
        [[ -z $earlier_jar || -f $file ]] || fail "EARLIER: $file is missing (expected: a checkout after 'mvn -DskipTests package')"
    done
}

require_cases() {
    local name
    for name in $cases; do
        [[ $name =~ ^(files|log)$ ]] || fail "CASES: $name (expected: files or log)"
    done
    require_earlier "$earlier_jar"
    ((${TURNS:-9} + ${RESTARTS:-3} < 100)) || fail "TURNS and RESTARTS: ${TURNS:-9} and ${RESTARTS:-3} (expected: at most 99 together)"
    ((${EARLIER_TURNS:-1} >= 1 && ${EARLIER_TURNS:-1} < 100)) || fail "EARLIER_TURNS: $EARLIER_TURNS (expected: 1 to 99)"
}

# Runs a command that prints two times. Prints $1, these times, the bytes that the process $2 has read, and the requests to the bucket.
count_reading() {
    local before requests=0
    settle
    if [[ -n $location ]]; then forget_requests; fi
    before=$(read_bytes "$2")
    "${@:3}" >"$work/measured"
    printf '%s %s %s' "$1" "$(<"$work/measured")" $(($(read_bytes "$2") - before))
    if [[ -n $location ]]; then requests=$(count_requests); fi
    echo " ${requests%% *}"
}

# restic goes first, while the new files age.
files_turn() {
    local backup_id=turn-$2 more_fields=',"rule":"default"'
    if [[ $1 != earlier-* ]]; then count_reading "restic-$1" "$BASHPID" timed_command restic_pack; fi
    await_age
    count_reading "$1" "$node" backup_and_sweep
}

judge_files() {
    awk -v bytes="$load_bytes" -v bucket="$location" -v workload="$workload" -v verdict="$work/verdict" "$statistics"'
        function row(title, what) {
            printf "  %-22s %8.0f %8.0f %8.2f %10.2f %10.2f %9s\n", title, median(what, TIME), median(what, CPU), 100 * median(what, READ) / bytes,
                100 * mean(what, READ) / bytes, 100 * most(what, READ) / bytes, (bucket ? median(what, REQUESTS) : "")
        }
        BEGIN { TIME = 2; CPU = 3; READ = 4; REQUESTS = 5 }
        { count[$1]++; for (i = 2; i <= NF; i++) cell[$1, count[$1], i] = $i + 0 }
        END {
            for (t = 1; t <= count["later"]; t++) {
                printf "    turn %d: %d ms, read %.2f %%; restic %d ms, read %.2f %%\n", t, cell["later", t, TIME],
                    100 * cell["later", t, READ] / bytes, cell["restic-later", t, TIME], 100 * cell["restic-later", t, READ] / bytes
            }
            printf "  %-22s %8s %8s %8s %10s %10s %9s\n", "medians", "ms", "CPU ms", "% read", "(the mean)", "(the most)", (bucket ? "requests" : "")
            row("first backup", "first")
            row("restic, first backup", "restic-first")
            row("later backup", "later")
            row("restic, later backup", "restic-later")
            if (count["restarted"]) row("first after a restart", "restarted")
            if (count["earlier-later"]) row("earlier release, later", "earlier-later")
            ratio("bytes read by a later backup : the data", median("later", READ) / bytes, bucket || workload != "files" ? 0 : 0.06)
            ratio("time, later : restic", median("later", TIME) / median("restic-later", TIME), bucket ? 1.6 : 0.8)
            if (count["restarted"]) {
                ratio("time, first after a restart : restic", median("restarted", TIME) / median("restic-later", TIME), bucket ? 3.3 : 1.9)
            }
            if (count["earlier-later"]) {
                ratio("time, later : earlier release", median("later", TIME) / median("earlier-later", TIME))
            }
            if (bucket) print "  the first backups ran without the delay"
            print missed + 0 >verdict
        }' "$work/turns"
    if [[ $mode != --smoke && $(<"$work/verdict") == 1 ]]; then code=1; fi
}

# Runs a command whose time is not compared, so that its thousands of requests need not wait.
without_delay() {
    if [[ -n $location ]]; then set_delay 0; fi
    "$@"
    if [[ -n $location ]]; then set_delay "$delay_ms"; fi
}

# Makes a first backup and $2 later ones, whose lines begin with $1. One process makes them all.
files_series() {
    local turn
    if [[ -n $location ]]; then remove_prefix node; fi
    start_workload
    if [[ -z $location ]]; then in_restic init; fi
    without_delay files_turn "${1}first" 0
    for ((turn = 1; turn <= $2; turn++)); do
        change "$turn"
        files_turn "${1}later" "$turn"
    done
}

# Kills the node before each further backup.
restarted_series() {
    local turn
    for ((turn = turns + 1; turn <= turns + restarts; turn++)); do
        end_node
        change "$turn"
        start_changing
        files_turn restarted "$turn"
    done
}

earlier_series() {
    local class_path=$earlier_class_path
    files_series earlier- "${EARLIER_TURNS:-$turns}"
    end_node
}

# Measures the workload $1 with $2 bytes in a directory, or in the bucket if that is the location.
measure_case() {
    local workload=$1 turns=${TURNS:-9} restarts=${RESTARTS:-3} restic='' began=$SECONDS restic_cache=(--cache-dir "$work/restic-cache")
    describe_load 4 $(($2 / 4)) 4
    remove_workload
    require_space $((load_bytes * 7 / 2))
    echo "incremental${keys[0]:+, encrypted}, $1 in a $([[ -n $location ]] && echo bucket || echo directory):" \
        "$((load_bytes / mib)) MiB in $shard_count directories, of which 1 % changes in each of $turns turns"
    {
        if [[ -n $earlier_jar ]]; then earlier_series; fi
        files_series '' "$turns"
        restarted_series
    } >"$work/turns"
    judge_files
    echo "  this took $((SECONDS - began)) s"
    if [[ ${RESTORE:-yes} != no ]]; then
        without_delay node_restore restore "turn-$((turns + restarts))" >/dev/null
        echo "  the last backup restores the same files ($((SECONDS - began)) s in all)"
    fi
    end_node TERM # A profiler writes its file when the JVM exits.
}

measure_files() { measure_case files "$1"; }

measure_log() { measure_case log "$1"; }

measure_cases() {
    local name used=''
    for name in $cases; do
        # restic would load the index of the earlier cases.
        if [[ -n $used && $mode != --smoke ]]; then
            remove_prefix restic
            in_restic init
        fi
        used=yes
        measure_case "$name" "$1"
    done
}

measure_files_bucket() { with_bucket measure_cases "$1"; }
