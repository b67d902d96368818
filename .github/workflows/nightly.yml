# docs/developer/ci.md explains the container and its options.
name: Nightly

on:
  schedule:
    - cron: '17 18 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency: nightly

jobs:
  test:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          # CI runs only some page tests, and the features' SQL not on rqlited.
          - npm run test:features -- test/contract/ test/browser/
          # A hosted job is stopped after six hours, so the long run is split by folder.
          - npm run test:long -- test/faults/
          - npm run test:long -- test/integration/
          - npm run test:long -- test/package/site/
          - npm run test:long -- test/package/image/
          - npm run test:long -- test/package/tooling/
          # A production build runs the qualification, the contract tests and the stories with the makers' rqlited.
          - openssl genpkey -algorithm ed25519 -out /tmp/key.pem && npm run package -- --production --sign /tmp/key.pem
          - npm run test:interop
          - npm run test:mutation
          - npm run soak -- hospital --quick
          - npm run soak -- hospital-faults --quick
    runs-on: ubuntu-24.04
    container:
      image: node:26-bookworm
      options: --privileged --init
      volumes: ['/dev:/dev', /var/tmp, /var/cache]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The upgrade tests build past releases.
          fetch-depth: 0
      - run: git config --system safe.directory '*'
      - if: contains(matrix.command, 'interop')
        run: |
          apt-get update
          apt-get install -y --no-install-recommends default-jdk-headless maven python3-pip python3-venv
      - if: contains(matrix.command, 'interop')
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ${{ matrix.command }}
        # Leaves time to upload the logs.
        timeout-minutes: 345
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            artefacts/setup
            artefacts/test-logs
            artefacts/soak-logs

  demo-container:
    timeout-minutes: 30
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: docker build -t wardline-demo -f Containerfile .
      - run: >-
          docker run -d --name demo --privileged -v /dev:/dev
          -p 127.0.0.1:8088:8088 -p 127.0.0.1:8443:8443 -p 127.0.0.1:8080:8080 wardline-demo --published
      - run: >-
          curl --fail --fail-early --insecure --retry 60 --retry-delay 3 --retry-all-errors
          http://127.0.0.1:8088/ https://127.0.0.1:8443/ http://127.0.0.1:8080/
      - if: failure()
        run: docker logs demo
