#!/usr/bin/env bash
# Follows the tutorials in docs/tutorials as they are printed. Their first step installs the library, here into a temporary repository.
# An argument selects other tests of examples/deploy that build a tutorial's program.
set -euo pipefail
cd "$(dirname "$0")/../../.."

source examples/testing/packaging/outside.sh

link_repository
maven -DskipTests -pl netty-http,backup/tool -am install
mvn --batch-mode -Pdeploy -pl examples/deploy -am "-Dtest=${1:-*TutorialTest}" "-Dtutorial.repository=$repository" test
