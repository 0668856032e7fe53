# Uploads the version of a tag to Maven Central. docs/design/development.md has the steps of a release.
#
# The GitHub environment "release" needs these variables and secrets:
#
#   RELEASE_DEVELOPER     variable  the publisher's name, for -Drelease.developer
#   RELEASE_EMAIL         variable  the publisher's address, for -Drelease.email
#   MAVEN_GPG_KEY         secret    an ASCII-armored private key whose public key is on a key server
#   MAVEN_GPG_PASSPHRASE  secret    the passphrase of that key
#   CENTRAL_USERNAME      secret    a user token for the namespace dev.outrigger, for the server "central" in settings.xml
#   CENTRAL_PASSWORD      secret    the password of that token
#
# Maven also needs the project's web and clone URLs in -Drelease.url and -Drelease.git. The workflow derives them from
# the repository.
#
# The profile "release" adds Javadoc, an SBOM and signatures. To publish to another repository, replace the profile
# "central" with -DaltDeploymentRepository=ID::URL.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  upload:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    environment: release
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          # Writes a settings.xml that reads these two variables.
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      # With the version of the tag, so that VersionTest fails if the commit has another.
      - run: >
          mvn --batch-mode -Prelease,central deploy "-Drevision=${GITHUB_REF_NAME#v}"
          "-Drelease.url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "-Drelease.git=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          "-Drelease.developer=$RELEASE_DEVELOPER" "-Drelease.email=$RELEASE_EMAIL"
        env:
          RELEASE_DEVELOPER: ${{ vars.RELEASE_DEVELOPER }}
          RELEASE_EMAIL: ${{ vars.RELEASE_EMAIL }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
