name: Tools
description: Gives a Debian container the JDK and Maven. .ci/run installs the rest.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: '25'
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    # The checkout belongs to another user than that of the container.
    - shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
