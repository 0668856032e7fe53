#!/usr/bin/env bash
# Builds earlier releases from the history of the project. The node and the tool of each must verify and restore a series that today's code has
# written with skipped files, and from which it has removed single pieces. Then both versions continue that series and delete from it.
# Each must also keep and restore a series that is longer than it allows itself. Needs the whole history.
set -euo pipefail
cd "$(dirname "$0")/../../.."

source examples/testing/packaging/outside.sh

home=$work/home
location=file://$home/backups
address=

# build NAME VERSION: builds the jars of a node and the tool from the sources in the standard input.
build() (
    mkdir -p "$work/$1/sources"
    cd "$work/$1/sources"
    tar --extract
    maven -DskipTests '-P!strict' -pl netty-http,backup/tool -am package dependency:copy-dependencies -DincludeScope=runtime
    mkdir ../jars
    for module in netty-http backup; do
        cp "$module"/target/dependency/*.jar "$module/target/outrigger-$module-$2.jar" ../jars
    done
    cp backup/tool/target/outrigger-backup-tool.jar ../tool.jar
)

# start NAME VERSION [LENGTH]: starts the node with the jars of a build, and that length of a series.
start() {
    rm -f "$work/input"
    mkfifo "$work/input"
    : >"$work/node.log"
    java --class-path "$work/$1/jars/*" "$work/$1/SeriesNode.java" "$home" "${3:-100}" <"$work/input" >"$work/node.log" 2>&1 &
    node=$!
    exec 3>"$work/input"
    await 'is open' cat "$work/node.log"
    address=$(sed -n 's/ is open$//p' "$work/node.log")
    await "\"outrigger_version\":\"$2\"" request /api/v1/status
}

stop() {
    exec 3>&-
    wait "$node" || fail "the node ended with code $?"
    node=
}

# expect TEXT PART: fails unless a text has that part.
expect() { [[ $1 == *"$2"* ]] || fail "'$1' (expected: $2)"; }

# field TEXT NAME: prints the first field of that name in a JSON text.
field() { grep -o "\"$2\":[^,}]*" <<<"$1" | sed -n '1{s/^[^:]*://; s/"//g; p}'; }

post() { request "/api/v1$1" --header 'Content-Type: application/json' --data "{\"location\":\"$location\"${2:+,$2}}"; }

# result ANSWER: waits for the job that a request has started, and prints it.
result() {
    local job
    job=/api/v1/jobs/$(field "$1" job_id)
    await '"state":"completed"' request "$job"
    request "$job"
}

# back_up NUMBER: replaces that file, makes the backup bNUMBER, and keeps a copy of the data.
back_up() {
    local answer
    rm "$home/data/$1.sst"
    head --bytes 5000000 /dev/urandom >"$home/data/$1.sst"
    answer=$(post /backup "\"backup_id\":\"b$1\",\"rule\":\"default\"")
    expect "$answer" '"status":"completed"'
    if [[ $1 -gt 1 && $(field "$answer" added_bytes) -gt 6000000 ]]; then fail "b$1 shares too little: $answer"; fi
    cp -R "$home/data" "$home/b$1"
}

delete() { result "$(request "/api/v1/backups/$1?location=$location" --request DELETE)" >/dev/null; }

same_files() { diff --recursive --exclude '.outrigger*' "$1" "$2" || fail "$2: not the files of $1"; }

# check NAME ID...: verifies and restores backups, with the node and with the tool of a build.
check() {
    local id tool=(java -jar "$work/$1/tool.jar") key=(--signing-key-file "$home/key")
    for id in "${@:2}"; do
        expect "$(result "$(post "/backups/$id/verify")")" '"findings":[]'
        rm "$home"/data/*.sst
        expect "$(result "$(post /restore "\"backup_id\":\"$id\",\"restore_mode\":\"overwrite\"")")" '"status":"completed"'
        same_files "$home/$id" "$home/data"
        "${tool[@]}" verify "$home/backups" "$id" "${key[@]}" >/dev/null
        "${tool[@]}" extract "$home/backups" "$id" --to "$home/$1-$id" "${key[@]}" >/dev/null
        same_files "$home/$id" "$home/$1-$id/data/0"
        echo "[${SECONDS}s] $1: verifies and restores $id"
    done
}

stored_pieces() { (cd "$home/backups" && printf '%s\n' pieces/*.zst | sort); }

only_used_pieces_are_left() {
    diff <(cut --delimiter ' ' --fields 1 "$home"/backups/*.pieces | sort --unique) <(stored_pieces) || fail "the lists name other pieces"
}

write_series() {
    local number
    mkdir -p "$home"/{data,backups}
    head --bytes 32 /dev/urandom >"$home/key"
    for number in 1 2 3 4 5 6 7 8; do head --bytes 5000000 /dev/urandom >"$home/data/$number.sst"; done
    sleep 3 # Younger files are read again.
    start today "$version"
    for number in 1 2 3 4; do back_up "$number"; done
    [[ $(skipped_bytes) == [1-9]* ]] || fail "no file was skipped"
    delete b1
    delete b3
    only_used_pieces_are_left
    expect "$(stored_pieces)" '~b1~'
    stop
}

# continue_with_release VERSION
continue_with_release() {
    local before cleanup
    before=$(stored_pieces)
    start "$1" "$1"
    cleanup=$(result "$(post /gc)")
    expect "$cleanup" '"orphans":0'
    [[ $(stored_pieces) == "$before" ]] || fail "the cleanup of $1 has removed pieces: $cleanup"
    check "$1" b2 b4
    back_up 5
    delete b2
    check "$1" b5
    stop
}

skipped_bytes() { request /metrics | sed -n 's/^outrigger_backup_skipped_bytes_total //p'; }

continue_with_today() {
    sleep 3 # The release has restored the files, and younger ones are read again.
    start today "$version"
    back_up 6
    [[ $(skipped_bytes) =~ ^0(\.0)?$ ]] || fail "files were skipped, although the release has made the last backup"
    stop
    start today "$version"
    back_up 7
    [[ $(skipped_bytes) == [1-9]* ]] || fail "no file was skipped after a restart"
    result "$(post /gc)" >/dev/null
    only_used_pieces_are_left
    check today b4 b5 b6 b7
    if compgen -G "$home/backups/pieces/*-damaged"; then fail "the series counts as damaged"; fi
    stop
}

# Each backup adds a file with a piece of its own, so the last one uses more than 100 piece groups.
write_long_series() {
    local number
    mkdir -p "$home"/{data,backups}
    head --bytes 32 /dev/urandom >"$home/key"
    start today "$version" 1000
    for number in {1..105}; do
        echo "$number" >"$home/data/$number.sst"
        truncate --size 1M "$home/data/$number.sst"
        expect "$(post /backup "\"backup_id\":\"b$number\",\"rule\":\"default\"")" '"status":"completed"'
    done
    cp -R "$home/data" "$home/b105"
    expect "$(cat "$home"/backups/*-b105*.pieces)" '~b1~'
    stop
    mv "$home" "$work/long"
}

# keep_long_series VERSION
keep_long_series() {
    local before
    rm -rf "$home"
    cp -R "$work/long" "$home"
    before=$(stored_pieces)
    start "$1" "$1"
    expect "$(result "$(post /gc)")" '"orphans":0'
    [[ $(stored_pieces) == "$before" ]] || fail "the cleanup of $1 has removed pieces of a long series"
    delete b1
    check "$1" b105
    expect "$(post /backup '"backup_id":"next","rule":"default"')" '"status":"completed"'
    stop
}

# downgrade_to VERSION COMMIT: takes the source of the node from the standard input.
downgrade_to() {
    git cat-file -e "$2^{commit}" || fail "commit $2: not found (expected: a clone with the whole history; run git fetch --unshallow)"
    git archive "$2" | build "$1" "$1"
    cat >"$work/$1/SeriesNode.java"
    rm -rf "$home"
    write_series
    continue_with_release "$1"
    continue_with_today
    keep_long_series "$1"
}

link_repository
git ls-files -z --cached --others --exclude-standard | tar --create --null --ignore-failed-read --files-from - | build today "$version"
cp examples/testing/packaging/SeriesNode.java "$work/today"
write_long_series
downgrade_to 0.4.0 959f1246 < <(sed '/\.immutable(/d' examples/testing/packaging/SeriesNode.java)
downgrade_to 0.5.0 2eafda76 <examples/testing/packaging/SeriesNode.java
downgrade_to 0.6.0 1b0aaa00 <examples/testing/packaging/SeriesNode.java
