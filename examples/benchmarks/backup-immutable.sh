# The parts "files" and "files-bucket" of "backup.sh --incremental", which reads this file: later backups of immutable files beside restic.
# README.md describes the method.
#
#   PARTS="files files-bucket" MEBIBYTES=1024 TURNS=9 DELAY_MS=20 examples/benchmarks/backup.sh --incremental
#
# Needs free space for 3.5 times the data. Prints its figures before it restores and compares the last backup.
#
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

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
    count_reading "restic-$1" "$BASHPID" timed_command restic_pack
    await_age
    count_reading "$1" "$node" backup_and_sweep
}

judge_files() {
    awk -v bytes="$load_bytes" -v has_goal="$1" -v verdict="$work/verdict" "$statistics"'
        function row(title, what) {
            printf "  %-22s %8.0f %8.0f %8.2f %10.2f %10.2f %9s\n", title, median(what, TIME), median(what, CPU), 100 * median(what, READ) / bytes,
                100 * mean(what, READ) / bytes, 100 * most(what, READ) / bytes, (has_goal ? "" : median(what, REQUESTS))
        }
        BEGIN { TIME = 2; CPU = 3; READ = 4; REQUESTS = 5 }
        { count[$1]++; for (i = 2; i <= NF; i++) cell[$1, count[$1], i] = $i + 0 }
        END {
            for (t = 1; t <= count["later"]; t++) {
                printf "    turn %d: %d ms, read %.2f %%; restic %d ms, read %.2f %%\n", t, cell["later", t, TIME],
                    100 * cell["later", t, READ] / bytes, cell["restic-later", t, TIME], 100 * cell["restic-later", t, READ] / bytes
            }
            printf "  %-22s %8s %8s %8s %10s %10s %9s\n", "medians", "ms", "CPU ms", "% read", "(the mean)", "(the most)", (has_goal ? "" : "requests")
            row("first backup", "first")
            row("restic, first backup", "restic-first")
            row("later backup", "later")
            row("restic, later backup", "restic-later")
            ratio("bytes read by a later backup : the data", median("later", READ) / bytes, has_goal ? 0.06 : 0)
            ratio("time, later : restic", median("later", TIME) / median("restic-later", TIME), has_goal)
            print missed + 0 >verdict
        }' "$work/turns"
    if [[ $mode != --smoke && $(<"$work/verdict") == 1 ]]; then code=1; fi
}

# Measures $1 bytes in a directory, or in the bucket if that is the location. One process makes all backups, since it remembers the files.
measure_files() {
    local turn workload=files turns=${TURNS:-9} restic='' began=$SECONDS restic_cache=(--cache-dir "$work/restic-cache")
    describe_load 4 $(($1 / 4)) 4
    remove_workload
    require_space $((load_bytes * 7 / 2))
    echo "incremental${keys[0]:+, encrypted}, files in a $([[ -n $location ]] && echo bucket || echo directory):" \
        "$((load_bytes / mib)) MiB, of which 1 % changes in each of $turns turns"
    start_workload
    if [[ -z $location ]]; then in_restic init; fi
    {
        files_turn first 0
        for ((turn = 1; turn <= turns; turn++)); do
            change "$turn"
            files_turn later "$turn"
        done
    } >"$work/turns"
    judge_files "$([[ -n $location ]] && echo 0 || echo 1)"
    echo "  this took $((SECONDS - began)) s"
    node_restore restore "turn-$turns" >/dev/null
    end_node TERM # A profiler writes its file when the JVM exits.
    echo "  the last backup restores the same files ($((SECONDS - began)) s in all)"
}

measure_files_bucket() { with_bucket measure_files "$1"; }
