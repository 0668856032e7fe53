#!/usr/bin/env bash
# Runs the quick start, a backup with its restore, the tool, the agent and some unit tests on a JDK for Windows, under Wine.
# Needs wine, micromamba, curl, unzip and redis-cli, and the ports of the quick start.
set -euo pipefail
cd "$(dirname "$0")/../../.."

source examples/testing/packaging/outside.sh

# Without the overrides, Wine would download Mono and Gecko, and use its own C++ runtime, with which RocksDB hangs in a snapshot.
export WINEPREFIX=$work/wine WINEDLLOVERRIDES='mscoree=;mshtml=;msvcp140,vcruntime140,vcruntime140_1=n,b' WINEDEBUG=-all LC_ALL=C.UTF-8
trap 'wineserver --kill || true; finish' EXIT

# Programs run on C: and P:, because they would find the /proc of Linux on Z:.
drive=$WINEPREFIX/drive_c
clone='My Projects/jürgen'
address=http://127.0.0.1:8080
# Wine cannot tell this JDK the number of processors, and it would warn each time that it asks.
java=(wine "$work/jdk/Library/lib/jvm/bin/java.exe" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ActiveProcessorCount=2 --enable-native-access=ALL-UNNAMED)
# The newest JDK for Windows that this script can install. It is older than the build requires, so everything is compiled for it.
jdk=24
for_this_jdk=("-Djava.release=$jdk" -Denforcer.skip)
tests=(-pl 'netty-http/agent,backup/tool' -am '-Dtest=*OnWindowsTest,ParallelFileSyncTest,KeystoreTest,RunFileTest')

about_maven() { mvn --batch-mode --version 2>&1 | sed -n "s/.*$1\([^ ]*\).*/\1/p"; }

maven_version=$(about_maven 'Apache Maven ')

passed() { echo "[${SECONDS}s] under Wine: $*"; }

# windows_maven DIRECTORY ARGUMENT...: starts Maven as mvn.cmd does, which Wine's cmd cannot run.
# cmd opens the log, so that Maven writes to a stream of Windows, and not to one that Linux has opened.
windows_maven() (
    home=$work/apache-maven-$maven_version
    launcher=("$home"/boot/plexus-classworlds-*.jar)
    cd "$1"
    wine cmd /c "$(winepath --windows "${java[1]}")" "${java[@]:2}" -classpath "Z:${launcher[0]}" \
        "-Dclassworlds.conf=Z:$home/bin/m2.conf" "-Dmaven.home=Z:$home" \
        "-Dmaven.multiModuleProjectDirectory=$(winepath --windows "$1")" org.codehaus.plexus.classworlds.launcher.Launcher \
        --batch-mode --offline "-Dmaven.repo.local=Z:$repository" --global-settings "Z:$(about_maven 'Maven home: ')/conf/settings.xml" \
        "${for_this_jdk[@]}" "${@:2}" ">$(winepath --windows "$work/node.log")" '2>&1' >/dev/null 2>&1
)

# start COMMAND...: starts a program, and waits until its sidecar is ready. Maven may have to compile first.
start() {
    local end=$((SECONDS + 600))
    "$@" >"$work/node.log" 2>&1 </dev/null &
    node=$!
    until request /ready >/dev/null 2>&1; do
        if ! kill -0 "$node" 2>/dev/null; then fail "$*: has ended"; fi
        if [[ $SECONDS -ge $end ]]; then fail "$*: not ready after 600 s"; fi
        sleep 0.5
    done
    await '"status"' request /health
    await OK request /health/quick
    await '<html' request / --header 'Accept: text/html'
}

stop() {
    if grep -qE 'Exception|\bERROR\b|SEVERE' "$work/node.log"; then fail "the program complained"; fi
    wineserver --kill
    wait "$node" || true
    node=
}

prepare() {
    local port
    for port in 6000 8080; do
        if (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then fail "port $port is taken: the quick start needs it"; fi
    done
    micromamba create --quiet --yes --prefix "$work/jdk" --platform win-64 --override-channels --channel conda-forge "openjdk=$jdk"
    cp "$work"/jdk/{msvcp140,vcruntime140,vcruntime140_1}.dll "$work/jdk/Library/lib/jvm/bin"
    # Wine 8 lacks this function, so the JDK would crash when Netty lists the network interfaces. The other has the same signature and a larger result.
    LC_ALL=C sed --in-place s/GetAnycastIpAddressTable/GetUnicastIpAddressTable/ "$work/jdk/Library/lib/jvm/bin/net.dll"
    wineboot --init
    mkdir -p "$drive/$clone"
    git ls-files -z --cached --others --exclude-standard | tar --create --null --ignore-failed-read --files-from - |
        tar --extract --directory "$drive/$clone"
    link_repository
    # The Maven of a Linux distribution may lack the native code for Windows.
    maven --non-recursive dependency:copy "-Dartifact=org.apache.maven:apache-maven:$maven_version:zip:bin" "-DoutputDirectory=$work"
    unzip -q "$work"/apache-maven-*.zip -d "$work"
    # These builds also download all that Maven needs under Wine.
    maven "${for_this_jdk[@]}" -Dexec.skip clean compile exec:java
    maven "${for_this_jdk[@]}" -Dmaven.compiler.useIncrementalCompilation=false "${tests[@]}" package
    cp netty-http/agent/target/outrigger-agent.jar backup/tool/target/outrigger-backup-tool.jar "$drive"
    ln -s "$PWD" "$WINEPREFIX/dosdevices/p:"
}

# post PATH FIELDS: sends a request for the backup "monday".
post() {
    request "/api/v1$1" --header 'Content-Type: application/json' \
        --data "{\"backup_id\":\"monday\",\"location\":\"file:///C:/$clone/kv-data/backups\"${2:+,$2}}"
}

quick_start() {
    local answer
    start windows_maven "$drive/$clone" -q compile exec:java
    await OK redis-cli -p 6000 SET greeting hello
    await 'kv_requests_total{' request /metrics
    passed "the quick start answers"

    answer=$(post /backup) || fail "the backup is refused: $answer"
    [[ $answer == *'"status":"completed"'* ]] || fail "the backup is not completed: $answer"
    await OK redis-cli -p 6000 SET greeting changed
    answer=$(post /restore '"restore_mode":"overwrite"') || fail "the restore is refused: $answer"
    [[ $answer =~ \"job_id\":\"([^\"]+) ]] || fail "the restore has no job: $answer"
    await '"state":"completed"' request "/api/v1/jobs/${BASH_REMATCH[1]}"
    await hello redis-cli -p 6000 GET greeting
    stop
    passed "kv-node backs up and restores"
}

on_drive() (cd "$drive" && exec "$@")

tool() {
    local backups="C:\\${clone//\//\\}\\kv-data\\backups"
    on_drive "${java[@]}" -jar outrigger-backup-tool.jar verify "$backups" monday
    on_drive "${java[@]}" -jar outrigger-backup-tool.jar extract "$backups" monday --to 'C:\extracted'
    java -jar "$drive/outrigger-backup-tool.jar" extract "$drive/$clone/kv-data/backups" monday --to "$work/extracted"
    diff --recursive "$drive/extracted" "$work/extracted" || fail "the tool extracts other files than on Linux"
    passed "the tool verifies and extracts"
}

agent() {
    local options
    echo 'class Idle { public static void main(String[] none) throws Exception { Thread.currentThread().join(); } }' >"$drive/Idle.java"
    javac --release "$jdk" "$drive/Idle.java"
    printf '%s\r\n' 'rules:' '- pattern: java.lang<type=Runtime><>Uptime' '  name: idle_uptime' >"$drive/rules.yml"
    for options in 'port=8080,exporter-config=C:\rules.yml' '127.0.0.1:8080:C:\rules.yml'; do
        start on_drive "${java[@]}" "-javaagent:C:\\outrigger-agent.jar=$options" Idle
        await idle_uptime request /metrics
        stop
        passed "the agent serves with $options"
    done
}

prepare
quick_start
tool
agent
windows_maven "$PWD" "${tests[@]}" -Dmaven.main.skip compile surefire:test || fail "the unit tests have failed"
grep --text 'Tests run:' "$work/node.log"
passed "the unit tests pass"
