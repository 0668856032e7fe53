# shellcheck shell=bash
# What the scripts in this directory share: they build a node outside this project, with a local repository of its own, and run it.

work=$(mktemp -d)
repository=$work/repository
project=$work/node
node=
version=$(sed -n 's/^-Drevision=//p' .mvn/maven.config)

finish() {
    if [[ -n $node ]]; then kill -KILL "$node" 2>/dev/null || true; fi
    rm -rf "$work"
}
trap finish EXIT

fail() {
    if [[ -f $work/node.log ]]; then cat "$work/node.log" >&2; fi
    printf '%s\n' "$*" >&2
    exit 1
}

# snippet PAGE LANGUAGE [NUMBER]: prints the first block of code in this language, or that with this number.
snippet() { awk -v start="\`\`\`$2" -v left="${3:-1}" '$0 == start && !--left { found = 1; next } found && $0 == "```" { exit } found' "$1"; }

maven() { MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" mvn --batch-mode --quiet "-Dmaven.repo.local=$repository" "$@"; }

# The local repository links to what the user's has, so that little is downloaded. The directory that this project is installed into is its own.
link_repository() {
    local group
    mkdir "$repository"
    for group in ~/.m2/repository/*/; do
        if [[ -d $group && $group != */dev/ ]]; then ln -s "${group%/}" "$repository"; fi
    done
}

# write_project: writes the node's sources, and its POM with the XML of the standard input as dependencies.
write_project() {
    local sources=$project/src/main/java file
    mkdir -p "$sources/com/example/node"
    for file in examples/log-store/src/main/java/dev/outrigger/example/log/Log*.java; do
        sed 's/^package .*/package com.example.node;/' "$file" >"$sources/com/example/node/${file##*/}"
    done
    # A host can use simpleclient without naming it in its POM or its module.
    echo 'package com.example.node; class Registry {
        Object source = dev.outrigger.metrics.SimpleclientSource.of(io.prometheus.client.CollectorRegistry.defaultRegistry);
    }' >"$sources/com/example/node/Registry.java"
    echo 'module com.example.node { requires dev.outrigger.netty; requires dev.outrigger.backup; }' >"$sources/module-info.java"
    sed '/the dependencies of the manual/r /dev/stdin' examples/testing/packaging/pom.xml >"$project/pom.xml"
}

# await TEXT COMMAND...: waits until the output of a command contains a text.
await() {
    local end=$((SECONDS + 60)) output
    until output=$("${@:2}" 2>&1) && [[ $output == *"$1"* ]]; do
        if ! kill -0 "$node" 2>/dev/null; then fail "the node has ended"; fi
        if [[ $SECONDS -ge $end ]]; then fail "${*:2}: '$output' (expected: $1)"; fi
        sleep 0.1
    done
}

# request PATH OPTION...: prints an answer of the node, and fails if that is an error.
request() { curl --silent --show-error --fail-with-body --max-time 60 "${@:2}" "$address$1"; }

# run NAME TRANSPORT COMMAND...: runs the node, which must use this transport of Netty.
run() {
    local data=$work/data/$1 address backup transport=NIO
    mkdir -p "$data"
    mkfifo "$data/commands"
    : >"$work/node.log"
    "${@:3}" "$data" 0 <"$data/commands" >"$work/node.log" 2>&1 &
    node=$!
    exec 3>"$data/commands"
    await 'is open' cat "$work/node.log"
    address=$(sed -n 's/ is open.*//p' "$work/node.log")

    await ready request /ready
    await disk request /health
    await OK request /health/quick
    await "\"outrigger_version\":\"$version\"" request /api/v1/status
    await '<html' request / --header 'Accept: text/html'
    echo 'append audit hello' >&3
    await 'log_records_total 1' request /metrics --compressed

    backup=(--header 'Content-Type: application/json' --data "{\"backup_id\":\"monday\",\"location\":\"file://$data/backups\"}")
    request /api/v1/backup "${backup[@]}" >"$data/answer" || true
    grep -qF '"status":"completed"' "$data/answer" || fail "$1: the backup is not completed: $(cat "$data/answer")"
    echo 'drop audit' >&3
    await dropped cat "$work/node.log"
    request /api/v1/restore "${backup[@]}" >"$data/answer" || fail "$1: the restore is refused: $(cat "$data/answer")"
    await hello cat "$data/logs/audit/00000001.log"

    if grep -q netty_transport_native_epoll "/proc/$node/maps"; then transport=epoll; fi
    if [[ $transport != "$2" ]]; then fail "$1: transport $transport (expected: $2)"; fi
    exec 3>&-
    wait "$node" || fail "$1: the node ended with code $?"
    node=
    echo "[${SECONDS}s] $1: works, with $transport"
}
