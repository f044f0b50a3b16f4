name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  checks:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - name: Build each download with official Node
        run: |
          version=$(node -p 'require("./scripts/package/targets.mjs").NODE_VERSION')
          cd "$RUNNER_TEMP"
          curl -fsSLO "https://nodejs.org/dist/v$version/SHASUMS256.txt"
          for target in linux-x64 linux-arm64 windows-x64 macos-arm64 macos-x64; do
            system=${target/macos/darwin}
            name=node-v$version-${system/windows/win}
            if [ "$target" = windows-x64 ]; then file=$name.zip; else file=$name.tar.gz; fi
            curl -fsSLO "https://nodejs.org/dist/v$version/$file"
            grep " $file\$" SHASUMS256.txt | sha256sum --check
            if [ "$target" = windows-x64 ]; then unzip -q "$file"; else tar -xf "$file"; fi
            (cd "$GITHUB_WORKSPACE" && node scripts/package.mjs --runtime "$RUNNER_TEMP/$name" "$target")
          done
      - name: Pack it for npm
        run: |
          npm pack --pack-destination dist
          cd dist && sha256sum spotify-peer-*.tgz >> SHA256SUMS
      - uses: actions/upload-artifact@v5
        with:
          name: downloads
          path: dist

  start:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, file: linux-x64.tar.gz }
          - { os: ubuntu-24.04, file: amd64.deb }
          - { os: ubuntu-24.04-arm, file: linux-arm64.tar.gz }
          - { os: ubuntu-24.04-arm, file: arm64.deb }
          - { os: windows-latest, file: windows-x64.zip }
          - { os: macos-latest, file: macos-arm64.tar.gz }
          - { os: macos-15-intel, file: macos-x64.tar.gz }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: downloads
      - name: Install it, start it and fetch the sample song
        env:
          ENDING: ${{ matrix.file }}
        run: |
          file=$(echo ./*"$ENDING")
          case $file in
            *.deb) sudo apt-get install --yes --no-install-recommends "$file"; program=spotify-peer ;;
            *.zip) unzip -q "$file"; program=${file%.zip}/spotify-peer.cmd ;;
            *) tar -xf "$file"; program=${file%.tar.gz}/spotify-peer ;;
          esac
          mkdir music
          "$program" start music --data data &
          curl --fail --retry 30 --retry-all-errors --retry-delay 2 --output sample http://127.0.0.1:7700/api/sample
          "$program" stop --data data

  draft:
    if: github.ref_type == 'tag'
    needs: [checks, start]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: downloads
      - run: gh release create "$GITHUB_REF_NAME" ./* --draft --notes 'CHANGELOG.md has the upgrade notes and changes.'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
