# docs/developer/ci.md explains the container and its options.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    needs: test
    environment: release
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
      - name: Compare the tag with package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      # This step also runs all install scripts, before the key is present.
      - name: Build a lab-only package
        run: npm run package
      - name: Replace it with a production package, if there is a signing key
        env:
          SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
        run: |
          if [ -z "$SIGNING_KEY" ]; then
            echo '::warning::RELEASE_SIGNING_KEY is not set, so this release is lab-only.'
            exit
          fi
          key=$(mktemp)
          trap 'rm "$key"' EXIT
          printenv SIGNING_KEY >"$key"
          unset SIGNING_KEY
          rm artefacts/package/*.deb
          npm run package -- --production --sign "$key"
      - run: npm run image -- --package artefacts/package/*.deb
      # A step of its own, because the build of the images runs the scripts of several hundred packages.
      - name: Sign the images, if there is a signing key
        env:
          SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
        run: |
          [ -n "$SIGNING_KEY" ] || exit 0
          for sums in artefacts/image/*/SHA256SUMS; do
            printenv SIGNING_KEY | openssl pkeyutl -sign -rawin -inkey /dev/stdin -in "$sums" -out "$sums.sig"
          done
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: |
            artefacts/package/*.deb
            artefacts/image/*/*
          compression-level: 0
          if-no-files-found: error

  # The only job that may write to the repository runs none of its code.
  draft:
    needs: build
    permissions:
      contents: write
    timeout-minutes: 30
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes 'See CHANGELOG.md.' package/*.deb image/*/*
