#!/bin/sh
# Builds the offline bundle: an apt repository with Wardline and the Debian packages that it depends on.
#
#     bundle.sh TARGET NAME SBOM SPEECH_PACK DEB...
#
# SPEECH_PACK may be empty.
set -eu
target=$1 name=$2 sbom=$3 pack=$4
shift 4
definition=$(dirname "$0")/..
scratch=$(mktemp -d "$target.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
files=$scratch/$name

mkdir -p "$files/packages"
# apt escapes the colon of an epoch in its file names, and would unescape it again when it reads this repository.
for deb; do cp "$deb" "$files/packages/$(basename "$deb" | sed 's/_[0-9]*%3a/_/')"; done
(cd "$files/packages" && dpkg-scanpackages --hash sha256 . >Packages)
install -m 755 "$definition/install-bundle.sh" "$files/install.sh"
[ -z "$pack" ] || cp "$pack" "$files/speech.pack"
cp "$sbom" "$files/sbom.cdx.json"
(cd "$files" && find . -type f -print0 | sort -z | xargs -0 sha256sum) >"$scratch/SHA256SUMS"
mv "$scratch/SHA256SUMS" "$files"
tar -C "$scratch" --owner=0 --group=0 --mode=go=u,go-w -cf "$target" "$name"
