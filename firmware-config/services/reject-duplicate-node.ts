/**
 * A machine that was set up with the documents of another one, which lives, hears nothing of the pair: its keepalived would
 * take the service addresses and announce them, and callers would reach a machine without their calls (measured: within two
 * seconds). So keepalived is started only where nobody else is this node: where no other machine answers for the node's own
 * address, and only the partner for its service address.
 *
 * Asked once after each power-on, before anything is taken. Who is refused stays so for as long as somebody serves: when the node
 * that lives dies, it must not step between its address and the partner. Where nobody answers for any service address it starts
 * all the same: the real node may have been refused, because somebody forgot to switch the other one off.
 */
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import type { NodeDocument } from '../schema/node.js';
import { vrrpFiles } from '../paths/vrrp-files.js';
import type { Command } from './service-spec.js';

/** A partner that dies or comes up between two questions looks like a stranger, once. */
const TRIES = 3;
/** Cards agree with their switch for seconds, and an answer cannot come before. */
const LINK_SECONDS = 5;

/**
 * systemd takes no line breaks. arping asks without an address of its own (-D). A machine with two cards in one network may
 * answer itself.
 */
const SCRIPT = [
  'verdict=$1; interface=$2; id=$3; own=$4; service=$5; partner=$6; other=$7; cards=$(cat /sys/class/net/*/address)',
  'ask() { arping -D -c 1 -w 1 -I "$interface" "$1" | ' +
    `sed -n 's/^[^[]* from [^[]*\\[\\([^]]*\\)\\].*/\\1/p' | grep -vixF "$cards"; }`,
  // Both at the same time: where nobody answers, that takes a second.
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

/** Fails, with the reason, on a machine that must take no address. */
export function refuseTwin(site: Site, node: NodeDocument): Command {
  const { id, address, serviceAddress = '' } = getNode(site, node.nodeId);
  const partner = findPartner(site, id);
  const partners = [partner?.address ?? '', partner?.serviceAddress ?? ''];
  const words = [vrrpFiles(node).verdict, node.interface, id, address, serviceAddress, ...partners];
  return ['sh', '-c', SCRIPT, 'sh', ...words];
}
