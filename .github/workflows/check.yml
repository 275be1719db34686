name: Check

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  complete:
    runs-on: ubuntu-latest
    # The script installs Debian's packages. Ubuntu offers Chromium only as a snap.
    container:
      image: node:24-bookworm
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: bash .ci/run

  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm ci && npm start
      - run: npm ci && npm test
