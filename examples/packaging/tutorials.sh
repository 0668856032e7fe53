#!/usr/bin/env bash
# Follows the tutorials in docs/tutorials as they are printed. Their first step installs the library, here into a temporary repository.
set -euo pipefail
cd "$(dirname "$0")/../.."

source examples/packaging/outside.sh

link_repository
maven -DskipTests -Djapicmp.skip '-P!strict' -pl netty-http,backup -am install
mvn --batch-mode -Pdeploy -pl examples/deploy -am '-Dtest=*TutorialTest' "-Dtutorial.repository=$repository" test
