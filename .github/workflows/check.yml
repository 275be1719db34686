name: Check

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    strategy:
      fail-fast: false
      matrix:
        # Together they run all of `.ci/run full`.
        half: [1/2, 2/2]
    runs-on: ubuntu-latest
    # The script installs Debian's packages. Ubuntu offers Chromium only as a snap.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: bash .ci/run ${{ matrix.half }}

  native:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      # This is the manual's command. It downloads TensorFlow's C library.
      - run: npm install --save-dev @tensorflow/tfjs-node@4.22.0
      - run: npm run test:native

  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci && npm start
      - run: npm ci && npm test
