#!/usr/bin/env bash
# Makes the build guard the commit that is checked out: adds its directory to the releases, and replaces the
# released-api.jar of each module. docs/design/development.md has the other steps of a release.
set -euo pipefail
cd "$(dirname "$0")/../../.."
export LC_ALL=C.UTF-8

release=examples/testing/guards/src/test/resources/releases/$(git rev-parse --short=8 HEAD)
if [[ -e $release || -n $(git status --porcelain) ]]; then
    echo "$release exists, or the checkout has changes (expected: a clean checkout of a new release)" >&2
    exit 2
fi

# verify compares the API with the old jars, so that nothing is lost when they are replaced.
rm -rf target/next-release
mvn -q clean verify -Dtest='Released*Test,LogStoreTest,*SampleWriter'

mkdir "$release"
for path in target/next-release/*; do
    if [[ -d $path ]]; then
        (cd "$path" && tar --create --gzip --sort=name --owner=0 --group=0 --numeric-owner -- *) \
            > "$release/${path##*/}.tar.gz"
    else
        cp "$path" "$release"
    fi
done

echo "Added $release"
