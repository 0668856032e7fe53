#!/usr/bin/env bash
# Builds log-store as a user would: outside this project, from the dependency in the README. Then runs it as one jar and as a module, each time with
# probes, a scrape, a backup and a restore. docs/reference/packaging.md describes these setups. Where Gradle is installed, it builds the node too.
set -euo pipefail
cd "$(dirname "$0")/../../.."

source examples/testing/packaging/outside.sh

link_repository
maven -DskipTests -pl netty-http,backup -am install
for artifact in outrigger-{core,netty-http,backup}; do
    [[ -f $repository/dev/outrigger/$artifact/$version/$artifact-$version-sources.jar ]] || fail "$artifact: no sources were installed"
done

write_project <<END
<dependencies>
$(snippet README.md xml)
$(snippet README.md xml | sed s/outrigger-netty-http/outrigger-backup/)
</dependencies>
END
(cd "$project" && maven package)
if find "$project/target/dependency" -type f ! -name '*.jar' | grep .; then fail "a dependency is no jar: Gradle cannot shade it or put it on the module path"; fi

# With the options for native access that the manual gives.
native=--enable-native-access=ALL-UNNAMED
run plain epoll java "$native" -jar "$project/target/plain.jar"
run minimized epoll java "$native" -jar "$project/target/minimized.jar"
run partial epoll java "$native" --class-path "$project/target/partial.jar:$project/target/dependency/*" com.example.node.LogStore
run relocated NIO java "$native" -jar "$project/target/relocated.jar"

module=("--enable-native-access=io.netty.common,com.github.luben.zstd_jni"
    --module-path "$project/target/node-1.0.jar:$project/target/dependency" --module com.example.node/com.example.node.LogStore)
run module NIO java "${module[@]}"
run all-modules epoll java --add-modules ALL-MODULE-PATH "${module[@]}"

# The AWS SDK and its HTTP client have no descriptors, so ours must require what they need of the JDK. Netty works without jdk.unsupported.
java --show-module-resolution --dry-run "${module[@]}" >"$work/resolved"
needed=$(jdeps --print-module-deps --ignore-missing-deps --multi-release 25 "$project/target/plain.jar")
for name in ${needed//,/ }; do
    if [[ $name != java.base && $name != jdk.unsupported ]] && ! grep -qF " $name jrt:" "$work/resolved"; then fail "no module requires $name"; fi
done

if command -v gradle >/dev/null; then
    echo 'rootProject.name = "node"' >"$project/settings.gradle.kts"
    { echo 'plugins { application }' && snippet docs/reference/packaging.md kotlin 1 && snippet docs/reference/packaging.md kotlin 2; } >"$project/build.gradle.kts"
    echo 'application { mainClass = "com.example.node.LogStore" }' >>"$project/build.gradle.kts"
    gradle --quiet --no-daemon --project-dir "$project" "-Dmaven.repo.local=$repository" installDist
    run gradle epoll "$project/build/install/node/bin/node"
    run gradle-module NIO java --module-path "$project/build/install/node/lib" --module com.example.node/com.example.node.LogStore
else
    echo "gradle: not installed, so not checked"
fi
