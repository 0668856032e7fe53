# The incremental case of backup.sh, which reads this file: a series of backups beside full backups and restic. README.md describes the method.
#
#   PARTS=workloads WORKLOADS="log files pages kv-node" MEBIBYTES=1024 TURNS=4 PAIRS=2 ENCRYPT=no examples/benchmarks/backup.sh --incremental
#
# Exits with status 1 if a ratio exceeds its limit, and with 2 if restored data differs. Also needs GNU time.
#
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

resp_port=18085

is_kv() { [[ $workload == kv-node ]]; }

in_kv() { in_java -XX:+UseSerialGC "$package.ChangingKeys" "$1" "$resp_port" "$load_bytes" "$2"; }

start_kv() {
    local options=()
    if ((${#keys[@]})); then
        echo "the key of a benchmark" >"$work/signing-key"
        options=(--backup-signing-key-file "$work/signing-key" --backup-recipient "${keys[0]}" --backup-identity-file "${keys[1]}")
    fi
    "$java" "${jvm[@]}" -Djava.io.tmpdir="$work" -cp "examples/kv-node/target/classes:$(<examples/kv-node/target/class-path)" \
        dev.outrigger.example.kv.KvNode --ops-port "$port" --port "$resp_port" --data "$work/kv" --backup-root "$work/backups" \
        --backup-minutes 1d --backup-keep 200 --backup-incremental 100 "${options[@]}" >"$work/node.log" 2>&1 &
    node=$!
    await_node
}

# Waits until RocksDB has no compaction left, which would take CPU time from the next measurement, and files from restic.
await_compactions() {
    if ! is_kv || [[ $mode == --smoke ]]; then return; fi
    local before now
    now=$(cpu_ms)
    until before=$now && sleep 0.25 && now=$(cpu_ms) && ((now - before <= 30)); do
        kill -0 "$node" 2>/dev/null || fail "the node has ended: $(<"$work/node.log")"
    done
}

# Writes the data of turn $1. That of turn 0 is everything.
change() {
    if is_kv; then
        in_kv write "$1"
    else
        in_java "$package.ChangingFiles" "$workload" "$work/data" "$load_bytes" "$shard_count" "$1"
    fi
}

# Waits until the immutable files are two seconds old, as they are in a nightly backup. The node would read a younger file again next time.
await_age() {
    local suffix=sst
    if [[ ${workload:-} == log ]]; then suffix=log; fi
    while [[ -n $(find -H "$work/data" -name "*.$suffix" -newermt '2.1 seconds ago' -print -quit 2>/dev/null) ]]; do sleep 0.1; done
}

remove_workload() { rm -rf "$work"/{data,kv,backups,restored,ops,restic,restic-cache}; }

start_changing() { if [[ $workload == directories ]]; then start_node directories; else start_node changing; fi; }

# Starts a node that has the data of turn 0, and has done nothing yet.
start_workload() {
    remove_workload
    mkdir "$work/backups"
    if is_kv; then
        start_kv
        change 0
        await_compactions
        if [[ $mode != --smoke ]]; then
            end_node
            start_kv
            await_compactions
        fi
        idle_kib=$(memory_kib VmRSS)
        echo 5 >"/proc/$node/clear_refs" # The peak of the recovery does not count.
        ln -s "$work/kv/rocksdb" "$work/data"
    else
        change 0
        start_changing
    fi
    if [[ -n $restic ]]; then in_restic init; fi
}

bytes_below() { find "$1" -type f -printf '%s\n' | awk '{ sum += $1 } END { printf "%.0f", sum }'; }

# Runs a backup of the process $3 into the directory $2. Prints "$1 milliseconds milliseconds-of-CPU added-bytes read-bytes" without ending
# the line.
measure_backup() {
    local before read
    before=$(bytes_below "$2")
    await_compactions
    settle
    read=$(read_bytes "$3")
    "${@:4}" >"$work/measured"
    read=$(($(read_bytes "$3") - read))
    printf '%s %s %s %s' "$1" "$(<"$work/measured")" $(($(bytes_below "$2") - before)) "$read"
}

# Prints the times of the backup alone. The sweep that follows must not take CPU time from the next measurement.
backup_and_sweep() {
    timed order_backup
    await_sweep
}

# Makes the backup $2, and prints a line that begins with $1. Only a backup with the rule of the policy is incremental.
node_backup() {
    local backup_id=$2 more_fields=',"rule":"default"'
    if [[ $1 == whole ]]; then more_fields=; fi
    await_age
    measure_backup "$1" "$work/backups" "$node" backup_and_sweep
    echo
}

# Prints a line that begins with $1, and ends with the peak RSS in KiB.
restic_turn() {
    if [[ -z $restic ]]; then return; fi
    local restic_meter=(/usr/bin/time --format %M --output "$work/restic-memory")
    # The hard links of the node's snapshots change the ctime of each table file, so restic would read them all.
    if is_kv; then local restic_backup_options=(--ignore-ctime); fi
    measure_backup "$1" "$work/restic" "$BASHPID" timed_command restic_pack
    echo " $(<"$work/restic-memory")"
}

# Restores the backup $2 in place of nothing, and prints a line that begins with $1.
node_restore() {
    local backup_id=$2 more_fields=',"restore_mode":"overwrite"'
    if is_kv; then in_kv clear 0; else rm -rf "$work"/restored/*; fi
    await_compactions
    settle
    printf '%s ' "$1"
    timed order_restore
    if ! is_kv; then
        diff -r "$work/data" "$work/restored/table" >&2 || fail "backup $2: other files"
    elif [[ $1 == restore-later ]]; then
        in_kv compare "$turns" || fail "backup $2: other values"
    fi
}

measure_series() {
    local turn
    node_backup cold turn-0
    compgen -G "$work/backups/pieces/*.zst${keys[0]:+.age}" >/dev/null || fail "the node has written no pieces"
    restic_turn restic-first
    for ((turn = 1; turn <= turns; turn++)); do
        change "$turn"
        node_backup later "turn-$turn"
        restic_turn restic-later
    done
    echo "memory $(($(memory_kib VmHWM) - idle_kib)) $idle_kib"
}

# Restores the last backup of the series and a whole one alternately. The first restore of a JVM is slow.
measure_restores() {
    local pair
    node_backup whole whole
    if [[ $mode != --smoke ]]; then
        node_restore warm-up "turn-$turns" >/dev/null
        node_restore warm-up whole >/dev/null
    fi
    for ((pair = 1; pair <= pairs; pair++)); do
        node_restore restore-later "turn-$turns"
        node_restore restore-whole whole
    done
}

# At an empty location, a backup with the rule is the first of a series. The first whole backup is that of measure_restores.
measure_first_backups() {
    local pair
    for ((pair = 1; pair <= pairs; pair++)); do
        rm -rf "$work"/backups/*
        if ((pair > 1)); then node_backup whole "whole-$pair"; fi
        node_backup first "first-$pair"
    done
}

# Functions of awk, for measurements in cell[what, number, column].
statistics='
    function median(what, column,   i, j, n, list, value) {
        n = count[what]
        for (i = 1; i <= n; i++) {
            value = cell[what, i, column]
            for (j = i - 1; j > 0 && list[j] > value; j--) list[j + 1] = list[j]
            list[j + 1] = value
        }
        return n % 2 ? list[(n + 1) / 2] : (list[n / 2] + list[n / 2 + 1]) / 2
    }
    function mean(what, column,   i, sum) {
        for (i = 1; i <= count[what]; i++) sum += cell[what, i, column]
        return sum / count[what]
    }
    function most(what, column,   i, found) {
        for (i = 1; i <= count[what]; i++) if (cell[what, i, column] > found) found = cell[what, i, column]
        return found
    }
    function ratio(title, value, limit) {
        printf "  %-52s %6.3f%s\n", title, value, (limit ? " (limit: " limit (value > limit ? ", EXCEEDED)" : ")") : "")
        if (limit && value > limit) missed = 1
    }'

judge_series() {
    awk -v mib="$mib" -v bytes="$load_bytes" -v skips_files="$1" -v verdict="$work/verdict" "$statistics"'
        function row(title, what, peak) {
            if (!count[what]) return
            printf "  %-30s %9s %8s %8.0f %8.0f %8s\n", title, (what ~ /restore/ ? "" : sprintf("%.1f", mean(what, BYTES) / mib)),
                (what ~ /restore/ ? "" : sprintf("%.1f", 100 * median(what, READ) / bytes)), median(what, TIME), median(what, CPU), peak
        }
        BEGIN { TIME = 2; CPU = 3; BYTES = 4; READ = 5; PEAK = 6 }
        $1 == "memory" { growth = $2; idle = $3; next }
        { count[$1]++; for (i = 2; i <= NF; i++) cell[$1, count[$1], i] = $i + 0 }
        END {
            for (t = 1; t <= count["later"]; t++) {
                printf "    turn %d: %.1f MiB, %d ms, CPU %d ms", t, cell["later", t, BYTES] / mib, cell["later", t, TIME], cell["later", t, CPU]
                if (count["restic-later"]) printf "; restic %.1f MiB, %d ms", cell["restic-later", t, BYTES] / mib, cell["restic-later", t, TIME]
                print ""
            }
            printf "  %-30s %9s %8s %8s %8s %8s\n", "", "MiB added", "% read", "ms", "CPU ms", "RSS MiB"
            row("whole backup", "whole")
            row("first of a series", "first")
            row("the same in a cold JVM", "cold")
            row("later backup", "later", sprintf("%.0f+%.0f", idle / 1024, growth / 1024))
            row("restic, first backup", "restic-first", sprintf("%.0f", most("restic-first", PEAK) / 1024))
            row("restic, later backup", "restic-later", sprintf("%.0f", most("restic-later", PEAK) / 1024))
            row("restore of a whole backup", "restore-whole")
            row("restore of the last backup", "restore-later")
            ratio("bytes, later : whole", mean("later", BYTES) / mean("whole", BYTES), skips_files ? 0.03 : 0)
            ratio("time, later : whole", median("later", TIME) / median("whole", TIME), skips_files ? 0.2 : 0)
            ratio("time of a restore, last : whole", median("restore-later", TIME) / median("restore-whole", TIME), 1.8)
            ratio("bytes, first : whole", mean("first", BYTES) / mean("whole", BYTES))
            ratio("time, first : whole", median("first", TIME) / median("whole", TIME), 1.6)
            if (count["restic-later"]) {
                ratio("bytes, later : restic", mean("later", BYTES) / mean("restic-later", BYTES), 1.5)
                ratio("time, later : restic", median("later", TIME) / median("restic-later", TIME), skips_files ? 0.5 : 1.3)
                ratio("RSS above the idle node : restic, later backups", growth / most("restic-later", PEAK), 1.7)
                ratio("RSS above the idle node : restic, first backup", growth / most("restic-first", PEAK))
            }
            print missed + 0 >verdict
        }' "$work/turns"
    if [[ $mode != --smoke && $(<"$work/verdict") == 1 ]]; then code=1; fi
}

# Measures each workload with $1 bytes. The functions of backup.sh see the local variables.
measure_workloads() {
    local workload workloads skips pairs began turns=${TURNS:-4} restic=''
    read -ra workloads <<<"${WORKLOADS:-log files pages kv-node}"
    for workload in "${workloads[@]}"; do
        [[ $workload =~ ^(log|files|pages|kv-node)$ ]] || fail "WORKLOADS: $workload (expected: log, files, pages or kv-node)"
    done
    ((${PAIRS:-1} >= 1)) || fail "PAIRS: $PAIRS (expected: >= 1)"
    if (exec 3<>"/dev/tcp/127.0.0.1/$resp_port") 2>/dev/null; then fail "port $resp_port is taken"; fi
    if command -v restic >/dev/null && [[ -x /usr/bin/time ]]; then restic=yes; else echo "restic or GNU time is missing, so restic is left out"; fi
    for workload in "${workloads[@]}"; do
        case $workload in
            log | files) skips=1 pairs=${PAIRS:-2} && describe_load 4 $(($1 / 4)) 4 ;;
            pages) skips=0 pairs=${PAIRS:-2} && describe_load 1 "$1" 1 ;;
            kv-node) skips=0 pairs=${PAIRS:-1} && describe_load 1 "$1" 1 ;;
        esac
        echo "incremental${keys[0]:+, encrypted}, $workload: $((load_bytes / mib)) MiB, of which 1 % changes in each of $turns turns"
        began=$SECONDS
        start_workload
        {
            measure_series
            measure_restores
            measure_first_backups
        } >"$work/turns"
        end_node
        judge_series "$skips"
        echo "  this took $((SECONDS - began)) s"
        if [[ $mode == --smoke ]]; then restic=; fi # It takes half a second to derive its key.
    done
}

# Measures each part with $1 bytes.
incremental() {
    local part parts recipient keys=()
    read -ra parts <<<"${PARTS:-workloads files log files-bucket directory bucket}"
    for part in "${parts[@]}"; do
        [[ $part =~ ^(workloads|files|log|files-bucket|directory|bucket)$ ]] ||
            fail "PARTS: $part (expected: workloads, files, log, files-bucket, directory or bucket)"
        if [[ $part == *bucket ]]; then require_bucket; fi
        if [[ $part == files || $part == log ]]; then command -v restic >/dev/null || fail "restic: missing (expected: in the PATH, or PARTS without files and log)"; fi
    done
    require_cases
    (($1 >= 16 * mib)) || fail "MEBIBYTES: $(($1 / mib)) (expected: >= 16)"
    ((${TURNS:-1} >= 1 && ${TURNS:-1} < 100)) || fail "TURNS: $TURNS (expected: 1 to 99)"
    ((${ROUNDS:-1} >= 1)) || fail "ROUNDS: $ROUNDS (expected: >= 1)"
    [[ ${DATA:-log} =~ ^(log|files)$ ]] || fail "DATA: $DATA (expected: log or files)"
    if [[ ${ENCRYPT:-no} == yes ]]; then create_keys; fi
    for part in "${parts[@]}"; do "measure_${part/-/_}" "$1"; done
    remove_workload
}
