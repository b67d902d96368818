/** The Debian release of the appliance. */
export const IMAGE_RELEASE = 'bookworm';

/** The Debian packages that the appliance has in addition to the dependencies of Wardline's own package. */
export const IMAGE_PACKAGES: readonly string[] = [
  // Booting, also with Secure Boot. The same initrd starts the ISO and the installed system.
  'dracut',
  'dracut-live',
  'efibootmgr',
  'grub-efi-amd64-signed',
  'kmod',
  'linux-image-amd64',
  'shim-signed',
  'udev',
  'zstd',
  // Firmware of common server processors and network cards.
  'amd64-microcode',
  'firmware-bnx2',
  'firmware-bnx2x',
  // Intel E810, Broadcom Tigon3 and Chelsio. build/base.sh leaves out its files for graphics cards.
  'firmware-misc-nonfree',
  'firmware-qlogic',
  'firmware-realtek',
  'intel-microcode',
  // Disks.
  'clevis-tpm2',
  'cryptsetup',
  'dosfstools',
  'e2fsprogs',
  'fdisk',
  'mdadm',
  'smartmontools',
  'squashfs-tools',
  'tpm2-tools',
  // Virtual machines.
  'cloud-guest-utils',
  'cloud-init',
  'open-vm-tools',
  'qemu-guest-agent',
  // UPS.
  'nut-client',
  'nut-server',
  'nut-snmp',
  // Monitoring.
  'snmpd',
  // The console and remote login.
  'kbd',
  'libpam-systemd',
  'login',
  'openssh-server',
  'tzdata',
  'whiptail',
  // Troubleshooting on a machine that cannot install anything.
  'curl',
  'ethtool',
  'ipmitool',
  'iputils-ping',
  'less',
  'nano',
  'pciutils',
  'tcpdump',
];
