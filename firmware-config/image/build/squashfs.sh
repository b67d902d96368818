#!/bin/sh
# Compresses the root file system. The ISO runs from this file, and the installer unpacks it.
#
#     squashfs.sh TARGET ROOT
set -eu
# The ISO has the initrd beside this file, for the boot loader. The installer takes that copy, which saves 70 MB.
mksquashfs "$2" "$1" -comp zstd -Xcompression-level 6 -b 256K -noappend -no-progress -quiet \
  -wildcards -e 'boot/initrd.img-*'
