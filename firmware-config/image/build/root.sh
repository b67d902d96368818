#!/bin/sh
# Builds the root file system from which every image is made.
#
#     root.sh TARGET BASE PACKAGE [SPEECH_PACK]
set -eu
target=$1 base=$2 package=$3 pack=${4:-}
definition=$(dirname "$0")/..

cp -a --reflink=auto "$base" "$target"
cp "$package" "$target/tmp/wardline.deb"
chroot "$target" dpkg --install /tmp/wardline.deb
# The site gives this file to a spare. The package cannot keep it by itself here, because there is no /proc.
chroot "$target" install -m 644 /tmp/wardline.deb /opt/wardline/package.deb
[ -z "$pack" ] || install -D -m 644 "$pack" "$target/usr/share/wardline-speech/speech.pack"
tar -C "$definition/root" --owner=0 --group=0 --mode=go=u,go-w -c . | tar -C "$target" --keep-directory-symlink -xp

systemctl --root="$target" enable systemd-networkd.service wardline-tpm-counter.service
systemctl --root="$target" disable nut.target nut-driver.target nut-monitor.service nut-server.service \
  nut-driver-enumerator.service nut-driver-enumerator.path apt-daily.timer apt-daily-upgrade.timer
# Debian's unit answers to the community "public". Wardline starts its own once SNMP has been set up.
systemctl --root="$target" disable snmpd.service
systemctl --root="$target" mask snmpd.service

cd "$target"
esp=usr/share/wardline-appliance/esp/EFI/BOOT
install -D -m 644 usr/lib/shim/shimx64.efi.signed $esp/BOOTX64.EFI
install -m 644 usr/lib/shim/mmx64.efi.signed $esp/mmx64.efi
install -m 644 usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed $esp/grubx64.efi

# Each machine creates its own identity when it first starts.
: >etc/machine-id
rm -f etc/ssh/ssh_host_* var/lib/dbus/machine-id var/lib/systemd/random-seed var/lib/systemd/credential.secret

# Nothing of the build machine stays: its mirrors, its name servers, its RAID arrays and the logs of the build.
rm -rf etc/apt/sources.list etc/apt/sources.list.d/* etc/apt/apt.conf.d/*mmdebstrap etc/dpkg/dpkg.cfg.d/*mmdebstrap \
  var/lib/apt/lists/* var/cache/apt/*.bin var/cache/apt/archives/*.deb var/cache/debconf/*-old var/lib/dpkg/*-old tmp/*
find var/log -type f -delete
: >etc/resolv.conf
sed -i '/^ARRAY/d' etc/mdadm/mdadm.conf
