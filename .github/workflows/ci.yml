name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # .ci/run installs its clients from Debian 12, and its linters need Node.js. Tests kill processes, which somebody must reap.
    # The tests of full disks mount a tmpfs, and are skipped where that is refused, as Docker does by default.
    container:
      image: node:26-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/tools
      - run: .ci/run
