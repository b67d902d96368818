#!/bin/bash
# The dracut module that unlocks the disks by TPM and Tang. It does nothing until ops/tang has written its LUKS tokens.

check() { return 255; }

depends() { echo bash crypt systemd tpm2-tss; }

installkernel() {
  # The ISO holds the initrd twice, and has no room for every driver. The last two drive the PHYs of tg3 and r8169.
  instmods $(<"$moddir/drivers") bonding 8021q broadcom realtek
}

install() {
  inst_multiple cat clevis clevis-decrypt clevis-decrypt-tang clevis-decrypt-tpm2 cryptsetup curl ip jose mktemp \
    timeout tpm2_flushcontext
  # The drivers now load in the initrd, so it must name the ports as the system does.
  inst_multiple "$systemdutildir/network/99-default.link"
  inst_script "$moddir/unlock.sh" /usr/bin/wardline-tang-unlock
  inst_simple "$moddir/wardline-tang.service" "$systemdsystemunitdir/wardline-tang.service"
  $SYSTEMCTL -q --root "$initdir" add-wants initrd.target wardline-tang.service
}
