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
    # The ffmpeg for Windows is built from Debian's sources.
    container: buildpack-deps:bookworm
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends zip nsis gcc-mingw-w64-x86-64-win32 pkg-config
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - name: Check that lookups send a contact address
        run: |
          if ! node -p 'require("./package.json").homepage' | grep -E '^https?://.'; then
            echo "::error::Set homepage in package.json to the project's address. MusicBrainz asks for a contact."
            exit 1
          fi
      - run: npm ci
      - run: npm run build
      - name: Build each download with official Node
        run: |
          targets=$(node -p 'require("./scripts/package/targets.ts").TARGETS.map((one) => one.name).join(" ")')
          version=$(node -p 'require("./scripts/package/targets.ts").NODE_VERSION')
          cd "$RUNNER_TEMP"
          curl -fsSLO "https://nodejs.org/dist/v$version/SHASUMS256.txt"
          for target in $targets; do
            system=${target/macos/darwin}
            name=node-v$version-${system/windows/win}
            if [ "$target" = windows-x64 ]; then file=$name.zip; else file=$name.tar.gz; fi
            curl -fsSLO "https://nodejs.org/dist/v$version/$file"
            grep " $file\$" SHASUMS256.txt | sha256sum --check
            if [ "$target" = windows-x64 ]; then unzip -q "$file"; else tar -xf "$file"; fi
            (cd "$GITHUB_WORKSPACE" && node scripts/package.ts --runtime "$RUNNER_TEMP/$name" "$target")
          done
      - name: Pack it for npm
        run: |
          npm pack --pack-destination dist
          cd dist && sha256sum spotify-peer-*.tgz >> SHA256SUMS
      - uses: actions/upload-artifact@v7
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
          - { os: windows-latest, file: setup.exe }
          - { os: macos-latest, file: macos-arm64.tar.gz }
          - { os: macos-15-intel, file: macos-x64.tar.gz }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: downloads
      - name: Install it, start it and fetch the sample song
        env:
          ENDING: ${{ matrix.file }}
        run: |
          file=$(echo ./*"$ENDING")
          case $file in
            *.deb) sudo apt-get install --yes --no-install-recommends "$file"; program=spotify-peer ;;
            *.exe) "$file" //S; program=$(cygpath "$LOCALAPPDATA")/Programs/spotify-peer/spotify-peer.cmd; "$program" stop ;;
            *.zip) unzip -q "$file"; program=${file%.zip}/spotify-peer.cmd ;;
            *) tar -xf "$file"; program=${file%.tar.gz}/spotify-peer ;;
          esac
          mkdir music
          "$program" start music --data data &
          curl --fail --retry 30 --retry-all-errors --retry-delay 2 --output sample http://127.0.0.1:7700/api/sample
          "$program" stop --data data

  image:
    needs: [checks, start]
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, arch: amd64 }
          - { os: ubuntu-24.04-arm, arch: arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: docker build --tag "spotify-peer:${{ matrix.arch }}" --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
      - name: Start it as an unknown user with read-only music, and fetch the sample song
        run: |
          mkdir music
          docker run --detach --name spotify-peer --network host --user 1026:100 --volume "$PWD/music:/music:ro" "spotify-peer:${{ matrix.arch }}"
          curl --fail --retry 30 --retry-all-errors --retry-delay 2 --output sample http://127.0.0.1:7700/api/sample
          docker exec spotify-peer spotify-peer folders
      - run: docker save --output "${{ matrix.arch }}.tar" "spotify-peer:${{ matrix.arch }}"
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.arch }}
          path: ${{ matrix.arch }}.tar
          retention-days: 1

  publish-image:
    if: github.ref_type == 'tag'
    needs: image
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      packages: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: image-*
          merge-multiple: true
      - name: Publish both architectures under one name
        env:
          TOKEN: ${{ github.token }}
        run: |
          # Image names must be in lower case.
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          docker login "${image%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          for arch in amd64 arm64; do
            docker load --input "$arch.tar"
            docker tag "spotify-peer:$arch" "$image:$version-$arch"
            docker push "$image:$version-$arch"
          done
          docker buildx imagetools create --tag "$image:$version" --tag "$image:latest" "$image:$version-"{amd64,arm64}

  draft:
    if: github.ref_type == 'tag'
    needs: [checks, start]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: downloads
      - run: gh release create "$GITHUB_REF_NAME" ./* --draft --notes 'CHANGELOG.md has the upgrade notes and changes.'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
