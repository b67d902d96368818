/** Predicts what would happen if a node failed now, from the current site snapshot. Pure. */
import { layoutOf, votersOf } from '#cluster/base/site-layout.js';
import type { SiteSnapshot, SnapshotNode } from '../site-snapshot.js';
import { servingNodesOf } from './serving-site.js';

export interface FailureImpact {
  readonly code:
    | 'already'
    | 'addresses'
    | 'noAddress'
    | 'callsMove'
    | 'callsLost'
    | 'callsSilent'
    | 'callsUnanswered'
    | 'noPartner'
    | 'partnerBusy'
    | 'partnerDraining'
    | 'partnerIsolated'
    | 'quorumKept'
    | 'quorumLost';
  readonly params: Readonly<Record<string, string | number>>;
}

function isInState({ daemons }: SnapshotNode, daemon: string, wanted: string): boolean {
  return daemons.some(({ name, state }) => name === daemon && state === wanted);
}

/** Predicts the outcome for the calls that `partner` would take over. */
function decideCalls(partner: SnapshotNode): FailureImpact['code'] {
  if (!isInState(partner, 'redis-partner', 'up')) return 'callsLost';
  if (isInState(partner, 'sip-engine', 'down')) return 'callsUnanswered';
  return partner.isMediaReachable && !isInState(partner, 'rtpengine', 'down') ? 'callsMove' : 'callsSilent';
}

/** Lists the reasons why the partner would not serve all new calls. */
function limitsOf({
  nodeId,
  isOverloaded,
  isDraining,
  isolatedSinceWallMs,
}: SnapshotNode): readonly FailureImpact[] {
  const limits = [
    ...(isOverloaded ? (['partnerBusy'] as const) : []),
    ...(isDraining ? (['partnerDraining'] as const) : []),
    ...(isolatedSinceWallMs === null ? [] : (['partnerIsolated'] as const)),
  ];
  return limits.map((code) => ({ code, params: { node: nodeId.toUpperCase() } }));
}

/** Counts the voters that would remain. An unreachable voter counts as lost, to err on the side of warning. */
function votersLeft(
  node: SnapshotNode,
  snapshot: SiteSnapshot,
): { readonly left: number; readonly all: number } {
  const { nodes } = snapshot;
  // A promotion makes the DR node the only voter until the failback, except in `two-two-one`.
  const isSoleVoter = nodes.some(({ isDrServing }) => isDrServing) && layoutOf(nodes) !== 'two-two-one';
  const voters = isSoleVoter ? servingNodesOf(nodes) : votersOf(nodes);
  const isVoting = (one: SnapshotNode): boolean => one.state === 'voter' || isInState(one, 'rqlited', 'up');
  const left = voters.filter((one) => one.nodeId !== node.nodeId && isVoting(one)).length;
  return { left, all: voters.length };
}

export function findPartner(
  node: SnapshotNode,
  { nodes }: Pick<SiteSnapshot, 'nodes'>,
): SnapshotNode | undefined {
  return nodes.find(
    ({ location, nodeId, role }) => location === node.location && nodeId !== node.nodeId && role === 'full',
  );
}

function pairImpact(node: SnapshotNode, snapshot: SiteSnapshot): readonly FailureImpact[] {
  const partner = findPartner(node, snapshot);
  const isPartnerUp = partner !== undefined && partner.state === 'fresh' && partner.isControlReachable;
  const held = snapshot.addresses
    .filter(({ holder }) => holder === node.nodeId)
    .map(({ address }) => address);
  if (!isPartnerUp) return [{ code: 'noPartner', params: { count: node.calls } }];
  const other = partner.nodeId.toUpperCase();
  const addresses: FailureImpact =
    held.length === 0
      ? { code: 'noAddress', params: {} }
      : { code: 'addresses', params: { addresses: held.join(', '), node: other } };
  const calls: FailureImpact = { code: decideCalls(partner), params: { count: node.calls, node: other } };
  return [addresses, calls, ...limitsOf(partner)];
}

export function decideFailureImpact(node: SnapshotNode, snapshot: SiteSnapshot): readonly FailureImpact[] {
  if (node.state === 'silent') return [{ code: 'already', params: {} }];
  const { left, all } = votersLeft(node, snapshot);
  const quorum: FailureImpact = { code: left * 2 > all ? 'quorumKept' : 'quorumLost', params: { left, all } };
  // Without its only voter the site is down, so the quorum is beside the point.
  return [
    ...(node.location === 'site' || node.isDrServing ? pairImpact(node, snapshot) : []),
    ...(all === 1 && left === 0 ? [] : [quorum]),
  ];
}
