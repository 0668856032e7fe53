name: Tools
description: Gives a Debian container the two JDKs and Maven. .ci/run installs the rest.

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      id: newest
      with:
        distribution: temurin
        java-version: '25'
    # The last one is the default.
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: '17'
    - shell: bash
      env:
        NEWEST: ${{ steps.newest.outputs.path }}
      run: |
        echo "NEWEST_JAVA_HOME=$NEWEST" >>"$GITHUB_ENV"
        # The checkout belongs to another user than that of the container.
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        apt-get -q update
        apt-get -q -y --no-install-recommends install maven
