#!/bin/sh
# Installs Wardline on Debian 12 from this folder, without a mirror. The machine's apt sources are not read or changed.
# Options such as --yes are passed to apt-get.
set -eu
cd "$(dirname "$0")"

refuse() {
  echo "$1 Nothing was changed." >&2
  exit 1
}

sha256sum --check --strict --quiet SHA256SUMS || refuse 'The bundle is damaged. Copy it to this machine again.'
[ "$(id -u)" = 0 ] || refuse 'Run this command as root.'
. /etc/os-release
[ "$ID $VERSION_ID $(dpkg --print-architecture)" = 'debian 12 amd64' ] ||
  refuse "This bundle needs Debian 12 on amd64, and this machine runs $PRETTY_NAME."

state=$(mktemp -d)
trap 'rm -rf "$state"' EXIT
mkdir -p "$state/lists/partial" "$state/sources"
# The link keeps spaces in this folder's path out of the source line.
ln -s "$PWD/packages" "$state/packages"
echo "deb [trusted=yes] file:$state/packages ./" >"$state/sources/wardline.list"

apt_from_bundle() {
  apt-get -o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts="$state/sources" \
    -o Dir::State::Lists="$state/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= \
    -o APT::Sandbox::User=root "$@"
}
apt_from_bundle -qq update
apt_from_bundle install --no-install-recommends "$@" wardline
[ ! -e speech.pack ] || install -D -m 644 speech.pack /usr/share/wardline-speech/speech.pack
