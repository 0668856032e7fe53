#!/usr/bin/env bash
# Rehearses a release: deploys with the profile "release" into a directory, signed with a key that is thrown away, and checks each artifact for what
# Maven Central demands. Then a node outside this project resolves the library from there through the BOM and makes a backup, which the published
# tool verifies. Needs gpg, unzip and xmllint.
set -euo pipefail
cd "$(dirname "$0")/../../.."

source examples/testing/packaging/outside.sh

snapshot=$version
version=${version%-SNAPSHOT}
published=$work/published
# Names that are reserved for examples. The real ones are known only to the owner of the project.
url=https://example.org/outrigger
owner=("-Drelease.url=$url" "-Drelease.git=$url.git" "-Drelease.developer=Release rehearsal" -Drelease.email=rehearsal@example.org)

with_key() { gpg --homedir "$work/keys" --batch --quiet --pinentry-mode loopback --passphrase "$MAVEN_GPG_PASSPHRASE" "$@"; }

create_key() {
    mkdir --mode 700 "$work/keys"
    export MAVEN_GPG_KEY MAVEN_GPG_PASSPHRASE=rehearsal
    with_key --quick-generate-key rehearsal@example.org rsa3072 sign 1d
    MAVEN_GPG_KEY=$(with_key --armor --export-secret-keys)
    gpgconf --homedir "$work/keys" --kill gpg-agent
}

# In a copy, since the jars of another version would stay in the directories "target".
deploy() (
    mkdir "$work/sources"
    git ls-files -z --cached --others --exclude-standard | tar --create --null --ignore-failed-read --files-from - | tar --extract --directory "$work/sources"
    cd "$work/sources"
    if maven -Prelease validate >"$work/refusal" 2>&1 || ! grep -q 'release.url: not set' "$work/refusal"; then
        fail "the profile does not ask for what the owner knows: $(cat "$work/refusal")"
    fi
    maven -DskipTests -Prelease "-Drevision=$version" "${owner[@]}" "-DaltDeploymentRepository=rehearsal::file://$published" deploy
)

# element POM PATH: prints the text of an element, such as scm/url.
element() { sed '/<project /,/>/s/ xmlns="[^"]*"//' "$1" | xmllint --xpath "string(/project/$2)" -; }

check_pom() {
    local path
    for path in groupId name description licenses/license/{name,url} developers/developer/{name,email} scm/{connection,developerConnection}; do
        [[ -n $(element "$1" "$path") ]] || fail "$1: no $path"
    done
    [[ $(element "$1" version) == "$version" ]] || fail "$1: not the version $version"
    [[ $(element "$1" url) == "$url" && $(element "$1" scm/url) == "$url" ]] || fail "$1: not the URL $url"
    # shellcheck disable=SC2016
    if grep -E '\$\{|<parent>|SNAPSHOT' "$1"; then fail "$1: refers to what is not published"; fi
}

check_signed() {
    with_key --no-autostart --verify "$1.asc" "$1" 2>"$work/gpg.log" || fail "$1: no valid signature: $(cat "$work/gpg.log")"
    [[ $(sha1sum <"$1") == "$(cat "$1.sha1")  -" && -s $1.md5 ]] || fail "$1: no valid checksums"
}

check_jars() {
    local jar
    for jar in "$1"{,-sources,-javadoc}.jar; do
        [[ -f $jar ]] || fail "$jar: missing"
    done
    for jar in "$1"*.jar; do
        [[ $(unzip -p "$jar" META-INF/MANIFEST.MF) == *"Implementation-Version: $version"$'\r'* ]] || fail "$jar: no version in its manifest"
    done
    diff <(unzip -Z1 "$1.jar" | sed -n '\#/shaded/#d; /[$-]/!s/\.class$//p' | sort) <(unzip -Z1 "$1-sources.jar" | sed -n '/-/!s/\.java$//p' | sort) ||
        fail "$1-sources.jar: not the sources of all classes"
    diff <(jar --describe-module --file "$1.jar" | sed -n 's/^exports //p' | sort) \
        <(unzip -Z1 "$1-javadoc.jar" | sed -n 's#^[^/]*/\(.*\)/package-summary.html#\1#p' | tr / . | sort) ||
        fail "$1-javadoc.jar: not the exported packages"
}

check_artifacts() {
    local artifacts=(outrigger-{agent,backup,backup-tool,bom,core,netty-http,netty-libraries}) artifact base file
    diff <(printf '%s\n' "${artifacts[@]}") <(cd "$published/dev/outrigger" && printf '%s\n' *) || fail "other artifacts were published"
    for artifact in "${artifacts[@]}"; do
        base=$published/dev/outrigger/$artifact/$version/$artifact-$version
        check_pom "$base.pom"
        if [[ $artifact != outrigger-bom ]]; then
            check_jars "$base"
            grep -qF "pkg:maven/dev.outrigger/$artifact@$version" "$base-cyclonedx.json" || fail "$artifact: no SBOM"
        fi
        for file in "$base"*; do
            if [[ $file =~ \.(pom|jar|json)$ ]]; then check_signed "$file"; fi
        done
        echo "[${SECONDS}s] $artifact: complete and signed"
    done
}

check_bom() {
    local others
    others=$(sed -n 's#.*<groupId>\(.*\)</groupId>#\1#p' "$published/dev/outrigger/outrigger-bom/$version"/*.pom | sort --unique)
    [[ $others == dev.outrigger ]] || fail "the BOM decides the versions of other libraries: $others"
}

build_node() {
    rm -rf "$repository/dev/outrigger"
    write_project <<END
<repositories><repository><id>rehearsal</id><url>file://$published</url></repository></repositories>
$(snippet docs/reference/packaging.md xml | sed "s/$snapshot/$version/")
END
    (cd "$project" && maven compile dependency:copy-dependencies dependency:copy "-Dartifact=dev.outrigger:outrigger-backup-tool:$version:jar:executable" \
        -DoutputDirectory=target/jars)
    mv "$project/target/jars/outrigger-backup-tool-$version-executable.jar" "$work/tool.jar"
    [[ $(javap -v -cp "$project/target/jars/*" dev.outrigger.shard.ShardVisitor) == *MethodParameters* ]] || fail "the jars have no names of parameters"
}

link_repository
create_key
deploy
check_artifacts
check_bom
build_node
run published epoll java --class-path "$project/target/classes:$project/target/jars/*" com.example.node.LogStore
java -jar "$work/tool.jar" verify "$work/data/published/backups" monday
[[ $(java -jar "$work/tool.jar" --version) == "outrigger-backup-tool $version" ]] || fail "the tool does not tell the version $version"
agent=$published/dev/outrigger/outrigger-agent/$version/outrigger-agent-$version.jar
[[ $(java "-javaagent:$agent=port=0" -jar "$agent" --version) == "outrigger-agent $version" ]] || fail "the published agent does not run"
