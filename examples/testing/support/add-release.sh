#!/usr/bin/env bash
# Makes the build guard the commit that is checked out: adds a directory with its programs, lists and samples to the releases.
# docs/design/development.md has the other steps of a release.
set -euo pipefail
cd "$(dirname "$0")/../../.."
export LC_ALL=C.UTF-8

release=examples/testing/guards/src/test/resources/releases/$(git rev-parse --short=8 HEAD)
if [[ -e $release || -n $(git status --porcelain) ]]; then
    echo "$release exists, or the checkout has changes (expected: a clean checkout of a new release)" >&2
    exit 2
fi

rm -rf target/next-release
mvn -q clean verify -Dtest='Released*Test,LogStoreTest,*SampleWriter'

mkdir "$release"
for path in target/next-release/*; do
    if [[ -d $path && $path != */programs ]]; then
        (cd "$path" && tar --create --gzip --sort=name --owner=0 --group=0 --numeric-owner -- *) \
            > "$release/${path##*/}.tar.gz"
    else
        cp -R "$path" "$release"
    fi
done

echo "Added $release"
