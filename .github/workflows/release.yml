# Uploads the version of a tag to Maven Central. docs/design/development.md lists the variables and secrets.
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
          java-version: '17'
          # Writes a settings.xml that reads these two variables.
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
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
