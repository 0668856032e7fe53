# "backup.sh --many", which reads this file: many small shards, many tables and many backups, and one file among many. README.md describes the method.
#
#   PARTS="shards directories tables backups extract" TURNS=5 ROUNDS=3 WARM_UPS=2 SERIES=0 DELAY_MS=20 DIVISOR=1 examples/benchmarks/backup.sh --many
#   EARLIER=../earlier examples/benchmarks/backup.sh --many
#
# EARLIER is a built checkout of an earlier release. Each part then runs with its library and its tool too.
# DIVISOR makes each part smaller, but the limits suit only the full size.
# SERIES is the length of a series in the part "backups", or 0 for full backups.
# Exits with status 1 if a limit is exceeded, and with 2 if restored data differs.
#
# shellcheck shell=bash disable=SC2154,SC2034 # backup.sh sets and reads the variables

tool_jar=backup/tool/target/outrigger-backup-tool.jar

is_earlier() { [[ -n $release ]]; }

# Runs a command for the earlier release, if there is one, and then for this checkout. The lines of the earlier one begin with $release.
for_each_release() {
    if [[ -n $earlier_jar ]]; then
        class_path=$earlier_class_path tool_jar=$EARLIER/$tool_jar release=earlier: "$@"
    fi
    release='' "$@"
}

# Runs the tool. Its messages are shown only if it fails, because timed_command takes stderr.
in_tool() {
    "$java" -jar "$tool_jar" "$@" >"$work/tool.log" 2>&1 || fail "the tool has failed: $(<"$work/tool.log")" 2>&"$messages"
}

same_files() { diff -r --exclude='*.outrigger*' "$work/data" "$1" >&2 || fail "$1: other files"; }

# Runs a command that restores the node's tables in place of nothing, and compares the files.
checked_restore() {
    set_aside "$work"/restored/*
    if [[ $workload == directories ]]; then
        # DirectoryTables restores in place, so the tables make way.
        mkdir -p "$work/restored"
        mv "$work"/data/* "$work/restored"
        "$@"
        same_files "$work/restored"
    else
        "$@"
        same_files "$work/restored/table"
    fi
}

# Runs a command that restores into the directory $1, and compares the files.
restore_into() {
    "${@:2}"
    same_files "$1"
    set_aside "$1"
}

new_bucket_workload() {
    remove_prefix node
    start_workload
    await_sweep
    if ! is_earlier; then remove_prefix restic && in_restic init; fi
}

# Prints the medians of each kind of line, and runs the awk statements $1, which print the ratios. $2 names the columns that are shown.
judge_many() {
    awk -v shown="$2" -v verdict="$work/verdict" "$statistics"'
        function versus(title, ours, theirs, column, limit) {
            if (count[ours] && count[theirs]) ratio(title, median(ours, column) / median(theirs, column), limit)
        }
        BEGIN {
            split("-,ms,CPU ms,store CPU,proxy CPU,requests,GET,HEAD,PUT,KiB", heading, ",")
            TIME = 2; CPU = 3; REQUESTS = 6; KIB = 10
            columns = split(shown, column, " ")
        }
        { if (!count[$1]++) kind[++kinds] = $1; for (i = 2; i <= NF; i++) cell[$1, count[$1], i] = $i + 0 }
        END {
            printf "  %-34s", "medians"
            for (i = 1; i <= columns; i++) printf " %9s", heading[column[i]]
            for (k = 1; k <= kinds; k++) {
                title = kind[k]; gsub(/-/, " ", title); gsub(/:/, ", ", title)
                printf "\n  %-34s", title
                for (i = 1; i <= columns; i++) printf " %9.0f", median(kind[k], column[i])
            }
            print ""
            '"$1"'
            print missed + 0 >verdict
        }' "$work/turns"
    if [[ $mode != --smoke && $(<"$work/verdict") == 1 ]]; then code=1; fi
}

small_series() {
    local turn backup_id more_fields=',"rule":"default"' what=first-backup
    new_bucket_workload
    set_delay "$delay_ms"
    for ((turn = 0; turn <= turns; turn++)); do
        if ((turn)); then change "$turn" && what=later-backup; fi
        backup_id=turn-$turn
        if ! is_earlier; then in_bucket "restic:$what" timed_command restic_pack; fi
        in_bucket "$release$what" timed order_backup
    done
    if ! is_earlier; then restore_into "$work/unrestic" in_bucket restic:restore timed_command restic_unpack; fi
    more_fields='' checked_restore in_bucket "${release}restore" timed order_restore
    end_node TERM # A profiler writes its file when the JVM exits.
}

# measure_small WORKLOAD COUNT TIME_LIMIT LIMIT_OF_REQUESTS_FOR_EACH
measure_small() {
    local workload=$1 restic_cache=(--cache-dir "$work/restic-cache")
    # A snapshot with hard links changes the ctime.
    if [[ $1 == directories ]]; then local restic_backup_options=(--ignore-ctime --exclude '*.outrigger*'); fi
    describe_load "$2" 65536 "$2"
    echo "$2 small $1 in a bucket, of which 1 % change in each of $turns turns"
    for_each_release small_series >"$work/turns"
    judge_many '
        ratio("requests of a later backup", median("later-backup", REQUESTS), 100)
        ratio("requests of the first backup : '"$1"'", median("first-backup", REQUESTS) / '"$2, $4"')
        ratio("requests of the restore : '"$1"'", median("restore", REQUESTS) / '"$2, $4"')
        versus("time, later backup : restic", "later-backup", "restic:later-backup", TIME, '"$3"')
        versus("time, first backup : restic", "first-backup", "restic:first-backup", TIME)
        versus("time, restore : restic", "restore", "restic:restore", TIME)
        versus("time, later backup : earlier release", "later-backup", "earlier:later-backup", TIME)
        versus("time, first backup : earlier release", "first-backup", "earlier:first-backup", TIME)
        versus("time, restore : earlier release", "restore", "earlier:restore", TIME)' "2 3 4 6 7 8 9"
}

many_shards() { measure_small shards $((1024 / divisor)) 1.6 1.3; }

many_directories() { measure_small directories $((256 / divisor)) 2.4 0; }

# Runs a command that prints two times, and prints $1 and these times.
on_disk() {
    settle
    "${@:2}" >"$work/measured"
    echo "$1 $(<"$work/measured")"
}

tables_backup() {
    set_aside "$work"/backups/*
    on_disk "${release}backup-of-$shard_count" backup_and_sweep
}

tables_restore() { checked_restore on_disk "${release}restore-of-$shard_count" timed order_restore; }

restic_tables() {
    set_aside "$work/restic"
    in_restic init
    on_disk "restic:backup-of-$shard_count" timed_command restic_pack
    restore_into "$work/unrestic" on_disk "restic:restore-of-$shard_count" timed_command restic_unpack
}

measure_tables() {
    local round restores=$rounds
    # No limit depends on the restores of the earlier release, and they can take minutes.
    if is_earlier; then restores=1; fi
    for ((round = 1; round <= rounds; round++)); do tables_backup; done
    for ((round = 1; round <= restores; round++)); do
        tables_restore
        restore_into "$work/by-tool" on_disk "${release}tool:restore-of-$shard_count" \
            timed_command in_tool restore "$work/backups" b1 --to "$work/by-tool"
        if ! is_earlier; then restic_tables; fi
    done
}

# One node has $1 tables, and then ten times as many. The warm-up keeps the JIT compiler from making the few tables look expensive.
growing_tables() {
    local warm_up
    describe_load "$1" 65536 "$1"
    set_aside "$work"/{data,backups,restored,ops}
    start_workload
    for ((warm_up = 0; warm_up < ${WARM_UPS:-2}; warm_up++)); do
        tables_backup
        tables_restore
    done >/dev/null
    measure_tables
    set_aside "$work"/data/*
    describe_load $((10 * $1)) 65536 $((10 * $1))
    change 0
    measure_tables
    end_node TERM
}

many_tables() {
    local workload=directories few=$((150 / divisor)) restic_backup_options=(--exclude '*.outrigger*')
    echo "$few and $((10 * few)) tables in a directory, $rounds rounds"
    for_each_release growing_tables "$few" >"$work/turns"
    judge_many '
        few = "-of-'"$few"'"; many = few "0"
        versus("CPU of a backup, many tables : few", "backup" many, "backup" few, CPU, 12)
        versus("CPU of a restore, many tables : few", "restore" many, "restore" few, CPU, 12)
        versus("the same in the tool", "tool:restore" many, "tool:restore" few, CPU, 12)
        versus("the same in the node of the earlier release", "earlier:restore" many, "earlier:restore" few, CPU)
        versus("the same in the tool of the earlier release", "earlier:tool:restore" many, "earlier:tool:restore" few, CPU)
        versus("CPU of a backup of many tables : earlier release", "backup" many, "earlier:backup" many, CPU, 1.2)
        versus("CPU of a backup of many tables : restic", "backup" many, "restic:backup" many, CPU)
        versus("CPU of a restore of many tables : restic", "restore" many, "restic:restore" many, CPU)
        versus("the same in the tool", "tool:restore" many, "restic:restore" many, CPU)' "2 3"
}

order_deletion() { await_job deletion "$(curl --silent --show-error --request DELETE "$base/api/v1/backups/$backup_id?location=$location")"; }

order_cleanup() { await_job cleanup "$(post /gc "{\"location\":\"$location\"}")"; }

# Starts a node whose retention rule keeps $1 backups, and prints two times.
start_keeping() {
    local jvm=("${jvm[@]}" "-Dkeep.last=$1" "-Dseries.length=${SERIES:-0}") start
    start=$(now)
    start_changing
    await_sweep
    echo "$((($(now) - start) / 1000000)) $(cpu_ms)"
}

among_backups() {
    local number backup_id more_fields=',"rule":"default"'
    remove_prefix node
    remove_workload
    change 0
    # Without a retention rule no cleanup follows each backup.
    start_keeping 0 >/dev/null
    for ((number = 1; number <= $1; number++)); do backup_id=b$number order_backup; done
    await_sweep
    end_node TERM
    in_bucket "${release}start" start_keeping $((2 * $1))
    for ((number = 1; number <= rounds; number++)); do
        backup_id=b$number
        in_bucket "${release}deletion" timed order_deletion
        in_bucket "${release}cleanup" timed order_cleanup
    done
    number=$(curl --silent --show-error --fail "$base/api/v1/backups?location=$location&limit=1000" | grep -o '"backup_id":' | wc -l)
    ((number == $1 - rounds)) || fail "the node lists $number backups (expected: $(($1 - rounds)))"
    backup_id=b$((rounds + 1)) more_fields='' checked_restore order_restore
    end_node TERM
}

many_backups() {
    local workload=shards count=$((500 / divisor))
    ((rounds < count)) || fail "ROUNDS: $rounds (expected: fewer than the $count backups)"
    describe_load 1 65536 1
    echo "$count backups${SERIES:+ with SERIES=$SERIES} in a bucket without the delay, $rounds rounds"
    set_delay 0
    for_each_release among_backups "$count" >"$work/turns"
    judge_many '
        ratio("requests of a deletion", median("deletion", REQUESTS), 50)
        ratio("requests of a cleanup", median("cleanup", REQUESTS), 50)' "6 7 8 9"
}

# Runs a command that fetches the file $2 of the shard to the path $3. Prints the line of in_bucket, and the KiB that the bucket has sent.
fetch_file() {
    local before
    before=$(sent_kib)
    in_bucket "$1" timed_command "${@:4}" >"$work/fetched"
    echo "$(<"$work/fetched") $(($(sent_kib) - before))"
    cmp "$work/data/0/$2" "$3" >&2 || fail "$3: other content"
    rm -rf "$work/one"
}

# Fetches the last file, because all headers come before it.
extract_file() {
    local name backup_id=b1 more_fields=',"rule":"default"'
    new_bucket_workload
    backup_and_sweep >/dev/null
    end_node
    name=$(find "$work/data/0" -type f -printf '%f\n' | sort | tail -n 1)
    fetch_file "${release}extract" "$name" "$work/one/$name" \
        in_tool extract "$location" b1 --s3-endpoint "$endpoint" --to "$work/one" --table load --shard 0 --file "$name"
    if is_earlier; then return; fi
    restic_pack
    fetch_file restic:restore "$name" "$work/one/0/$name" in_restic restore latest --include "$name" --target "$work/one"
    compressed_bytes=$(zstd -q -3 -c "$work/data/0/$name" | wc -c)
}

many_extract() {
    local workload=files compressed_bytes
    describe_load 1 $(((4 + 60 / divisor) * mib)) 1
    echo "one file from an incremental shard of $((load_bytes / mib)) MiB in a bucket"
    set_delay "$delay_ms"
    for_each_release extract_file >"$work/turns"
    judge_many '
        ratio("bytes fetched : the compressed file", 1024 * median("extract", KIB) / '"$compressed_bytes"', 1.25)
        versus("bytes fetched : restic", "extract", "restic:restore", KIB)
        versus("bytes fetched : earlier release", "extract", "earlier:extract", KIB)' "2 3 6 10"
}

measure_parts() {
    local part began
    for part in "$@"; do
        began=$SECONDS
        "many_$part"
        remove_workload
        echo "  the restored files are the same; this took $((SECONDS - began)) s"
    done
}

# The functions of backup.sh see the local variables.
many() {
    local part messages on_bucket=() in_directory=() divisor=${DIVISOR:-1} turns=${TURNS:-5} rounds=${ROUNDS:-3} restic=''
    for part in ${PARTS:-shards directories tables backups extract}; do
        case $part in
            shards | directories | backups | extract) on_bucket+=("$part") ;;
            tables) in_directory+=("$part") ;;
            *) fail "PARTS: $part (expected: shards, directories, tables, backups or extract)" ;;
        esac
    done
    ((divisor >= 1 && divisor <= 100)) || fail "DIVISOR: $divisor (expected: 1 to 100)"
    ((turns >= 1 && turns < 100)) || fail "TURNS: $turns (expected: 1 to 99)"
    ((rounds >= 1)) || fail "ROUNDS: $rounds (expected: >= 1)"
    command -v restic >/dev/null || fail "restic: missing"
    if ((${#on_bucket[@]})); then require_bucket; fi
    require_earlier "$earlier_jar" "${EARLIER:-}/$tool_jar"
    exec {messages}>&2
    measure_parts "${in_directory[@]}"
    if ((${#on_bucket[@]})); then with_bucket measure_parts "${on_bucket[@]}"; fi
    rm -rf "$work/away"
}
