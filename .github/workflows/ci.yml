# docs/developer/ci.md explains the container and its options.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    timeout-minutes: 90
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      options: --privileged --init
      volumes: ['/dev:/dev', /var/tmp, /var/cache]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: git config --system safe.directory '*'
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs
          path: |
            artefacts/setup
            artefacts/test-logs
