#!/bin/sh
# Builds Debian without Wardline. The packages come from the Debian mirrors in this machine's apt sources.
#
#     base.sh TARGET RELEASE PACKAGE,... DOWNLOADS
set -eu
target=$1 release=$2 packages=$3 downloads=$4
definition=$(dirname "$0")/..

sources=$(apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) main non-free-firmware' 'Origin: Debian' |
  grep -E " $release(-updates|-security)? " | sort -u)
if [ -z "$sources" ]; then
  echo "apt knows no mirror of Debian $release. Build on that release, after apt-get update." >&2
  exit 1
fi

# A stand-in for dracut keeps several packages from each building an initrd.
mkdir -p "$downloads"
echo "$sources" | unshare --mount mmdebstrap --mode=root --variant=apt --include="$packages" \
  --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
  --dpkgopt='path-exclude=/lib/firmware/i915/*' --dpkgopt='path-exclude=/lib/firmware/nvidia/*' \
  --skip=download/empty --skip=essential/unlink \
  --setup-hook='mkdir -p "$1/var/cache/apt/archives" && echo "link_in_boot = yes" >"$1/etc/kernel-img.conf"' \
  --setup-hook="sync-in '$downloads' /var/cache/apt/archives" \
  --essential-hook='ln -s /bin/true "$1/usr/sbin/dracut"' \
  --customize-hook='rm "$1/usr/sbin/dracut"' \
  --customize-hook="upload '$definition/dracut.conf' /etc/dracut.conf.d/wardline.conf" \
  --customize-hook="upload '$definition/live-tmpfiles.conf' /usr/lib/tmpfiles.d/wardline-live.conf" \
  --customize-hook="cp -r '$definition/tang' \"\$1/usr/lib/dracut/modules.d/70wardline-tang\"" \
  --customize-hook='chroot "$1" dracut --force --regenerate-all' \
  --customize-hook="sync-out /var/cache/apt/archives '$downloads'" \
  "$release" "$target" -
