#!/bin/bash
# Answers systemd's question for the disks' passphrase, half of which comes from the TPM and half from a Tang server.
# It never gives up, and the question stays on the console meanwhile. ops/tang/header.ts describes the two tokens.
shopt -s nullglob
used_ports=/run/wardline-tang-ports

# field JSON NAME
field() { jose fmt -j- -Og "$2" -Su- <<<"$1"; }

# The kernel's log reaches both the monitor and the serial line. A repeated message would bury the question.
tell() {
  [ "$1" = "$told" ] || echo "<2>wardline: $1" >/dev/kmsg
  told=$1
}

# Finds NAME=MAC by its address, wherever the card now is. A new card is found by the name of its slot.
find_port() {
  local port file
  for port in /sys/class/net/*; do
    file=$port/bonding_slave/perm_hwaddr
    [ -e "$file" ] || file=$port/address
    if [ -e "$port/device" ] && [ "$(cat "$file")" = "${1#*=}" ]; then
      echo "${port##*/}"
      return
    fi
  done
  [ ! -e "/sys/class/net/${1%=*}" ] || echo "${1%=*}"
}

disconnect() {
  local port
  [ -e $used_ports ] || return 0
  ip link delete tangvlan 2>/dev/null
  ip link delete tangbond 2>/dev/null
  for port in $(<$used_ports); do
    ip address flush dev "$port"
    ip link set dev "$port" down
  done
  rm $used_ports
}

connect() {
  local route=$1 ports port device mode vlan hop
  # udev cannot rename a port that is up.
  udevadm settle --timeout=30
  ports=$(for port in $(field "$route" ports); do find_port "$port"; done)
  [ -n "$ports" ] || return 1
  # Spanning tree may block a port for 50 s after its link has come up, so the link stays up between attempts.
  [ "$ports" != "$connected" ] || return 0
  connected=
  disconnect
  echo "$ports" >$used_ports
  device=$ports
  mode=$(field "$route" bondMode)
  if [ -n "$mode" ]; then
    device=tangbond
    modprobe bonding max_bonds=0
    ip link add $device type bond mode "$mode" miimon 100 || return
    for port in $ports; do ip link set dev "$port" master $device; done
  fi
  ip link set dev "$device" up || return
  vlan=$(field "$route" vlan)
  if [ -n "$vlan" ]; then
    ip link add link "$device" name tangvlan up type vlan id "$vlan" || return
    device=tangvlan
  fi
  ip address add "$(field "$route" address)" dev "$device" || return
  for hop in $(field "$route" gateways); do ip route replace "${hop%=*}" via "${hop#*=}" dev "$device" || return; done
  connected=$ports
}

# Clevis would wait forever for a server that accepts the connection and then hangs.
decrypt() { printf %s "$1" | timeout 60 clevis decrypt; }

answer() {
  local volume=$1 socket=$2 token sealed tang_half
  token=$(cryptsetup token export --token-id=20 "$volume" 2>/dev/null) || return
  if [ -z "$tpm_half" ] && ! tpm_half=$(decrypt "$(field "$token" tpm)"); then
    tell 'The TPM does not unlock the disks. Type the recovery key.'
    return
  fi
  if ! connect "$(cryptsetup token export --token-id=21 "$volume")"; then
    tell 'Waiting for the network port that leads to Tang. The recovery key also works.'
    return
  fi
  tell "Waiting for a Tang server: $(field "$token" servers). The recovery key also works."
  for sealed in $(field "$token" tang); do
    tang_half=$(decrypt "$sealed") || continue
    printf %s "$tpm_half$tang_half" | /lib/systemd/systemd-reply-password 1 "$socket"
    # If the key slot is damaged, each answer would interrupt the person who types the recovery key.
    sleep 300
    return
  done
}

if [ "$1" = disconnect ]; then
  disconnect
  exit
fi

while sleep 3; do
  for question in /run/systemd/ask-password/ask.*; do
    answer "$(sed -n 's/^Id=cryptsetup://p' "$question")" "$(sed -n 's/^Socket=//p' "$question")"
  done
done
