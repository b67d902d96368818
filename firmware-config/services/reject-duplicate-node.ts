/**
 * Keeps keepalived from starting on a duplicate node. A machine installed with a running node's config receives nothing
 * from the pair, so its keepalived would take and announce the service addresses, and callers would reach a machine
 * without their calls (measured: within two seconds). keepalived therefore starts only if no other machine answers for
 * the node's own address, and only the partner answers for its service address.
 *
 * The check runs once per boot, before any address is taken. A rejected machine stays rejected while any node is
 * serving, so that it cannot interfere with the partner's takeover when the real node fails. If no machine answers for
 * any service address, keepalived starts anyway: the real node may have been rejected because the duplicate was left
 * running.
 */
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import type { NodeConfig } from '../schema/node.js';
import { vrrpFiles } from '../paths/vrrp-files.js';
import type { Command } from './service-spec.js';

/** A partner that fails or starts between two probes looks like an unknown host for one attempt. */
const TRIES = 3;
/** Link negotiation with the switch takes seconds, and no reply can arrive before it ends. */
const LINK_SECONDS = 5;

/**
 * The script is one line, because systemd allows no line breaks. arping probes without a source address (-D). Replies
 * from local MAC addresses are ignored, because a machine with two interfaces on one network may answer itself.
 */
const SCRIPT = [
  'verdict=$1; interface=$2; id=$3; own=$4; service=$5; partner=$6; other=$7; cards=$(cat /sys/class/net/*/address)',
  'ask() { arping -D -c 1 -w 1 -I "$interface" "$1" | ' +
    `sed -n 's/^[^[]* from [^[]*\\[\\([^]]*\\)\\].*/\\1/p' | grep -vixF "$cards"; }`,
  // Probe both addresses in parallel, because an unanswered probe takes a second.
  'look() { ask "$own" >"$verdict.own" & holder=$(ask "$service"); wait; ' +
    '[ -s "$verdict.own" ] && twin=$own && return; ' +
    'twin=; [ -z "$holder" ] || [ "$holder" = "$(ask "$partner")" ] || twin=$service; }',
  `[ -e "$verdict" ] || { for try in $(seq ${String(LINK_SECONDS)}); do ` +
    '[ "$(cat "/sys/class/net/$interface/carrier" 2>/dev/null)" = 1 ] && break; sleep 1; done; ' +
    `for try in $(seq ${String(TRIES)}); do look; [ -z "$twin" ] && break; sleep 0.5; done; ` +
    'why=; [ -z "$twin" ] || why="refused: another machine is node $id, it answers for $twin; ' +
    'switch one of them off, then this one off and on"; ' +
    'printf %s "$why" >"$verdict"; chmod 644 "$verdict"; }',
  '[ ! -s "$verdict" ] || { holder=$(ask "$service"; ask "$other"); [ -n "$holder" ] || : >"$verdict"; }',
  '[ ! -s "$verdict" ] || { cat "$verdict" >&2; exit 1; }',
].join('; ');

/** Returns a command that fails, printing the reason, on a machine that must not take any address. */
export function rejectDuplicateNode(site: Site, node: NodeConfig): Command {
  const { id, address, serviceAddress = '' } = getNode(site, node.nodeId);
  const partner = findPartner(site, id);
  const partners = [partner?.address ?? '', partner?.serviceAddress ?? ''];
  const args = [vrrpFiles(node).verdict, node.interface, id, address, serviceAddress, ...partners];
  return ['sh', '-c', SCRIPT, 'sh', ...args];
}
