#!/bin/sh
# Runs a command on this checkout's HEAD in a Debian container that starts with nothing but git and this machine's Node.
# Node needs libatomic1. The container shares the host's network. ROOT is built with mmdebstrap if it does not exist, and is kept afterwards.
#
#     test/support/containers/clean-debian.sh trixie /var/tmp/trixie npm test
set -eu
if [ $# -lt 3 ]; then
  echo "Usage: $0 bookworm|trixie ROOT COMMAND..." >&2
  exit 2
fi
release=$1
root=$(realpath -m "$2")
shift 2

if [ ! -d "$root" ]; then
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
  unshare --mount mmdebstrap --mode=root --variant=apt --dpkgopt=force-unsafe-io --include=git,ca-certificates,mount,libatomic1 \
    "$release" "$root.$$" "deb ${mirror:?Run apt-get update first} $release main"
  mv "$root.$$" "$root"
fi

# Only Node and npm are taken from /usr. Any other prefix is Node's own, and may hold libraries that it needs.
prefix=$(node -p 'path.resolve(process.execPath, "../..")')
parts=.
case $prefix in /usr | /usr/local) parts='bin/node bin/npm bin/npx include/node lib/node_modules/npm' ;; esac
rm -rf "$root/opt/node"
mkdir -p "$root/opt/node"
(cd "$prefix" && cp -a --parents $parts "$root/opt/node")
echo "registry=$(npm config get registry)" >"$root/root/.npmrc"
cp /etc/hosts /etc/resolv.conf "$root/etc"
cp /etc/ssl/certs/ca-certificates.crt "$root/etc/host-certificates.crt"

git init -q "$root/opt/checkout"
git -C "$root/opt/checkout" fetch -q --depth 1 "$(git -C "$(dirname "$0")" rev-parse --show-toplevel)" HEAD
git -C "$root/opt/checkout" checkout -q --force --detach FETCH_HEAD

# pivot_root, unlike chroot, lets the lab create mount namespaces. The shell remains PID 1 to reap orphans.
exec unshare --mount --pid --uts --ipc --fork --kill-child sh -ec '
  mount --bind "$0" "$0"
  cd "$0"
  mount -t proc proc proc
  mount --rbind /sys sys
  mount --rbind /dev dev
  for folder in run tmp dev/shm; do mount -t tmpfs tmpfs $folder; done
  chmod 755 run
  pivot_root . mnt
  umount -l /mnt
  cd /opt/checkout
  env -i HOME=/root LANG=C.UTF-8 PATH=/opt/node/bin:/usr/sbin:/usr/bin \
    NODE_EXTRA_CA_CERTS=/etc/host-certificates.crt "$@"
  exit' "$root" "$@"
