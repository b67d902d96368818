/** "What would happen if this node died now", from what is known of it. Pure. */
import type { LivePicture, PictureNode } from '../site-snapshot.js';

export interface LossLine {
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
    | 'partnerIsland'
    | 'quorumKept'
    | 'quorumLost';
  readonly params: Readonly<Record<string, string | number>>;
}

function isInState({ daemons }: PictureNode, daemon: string, wanted: string): boolean {
  return daemons.some(({ name, state }) => name === daemon && state === wanted);
}

/** What would become of the calls of a node there. */
function decideCalls(partner: PictureNode): LossLine['code'] {
  if (!isInState(partner, 'redis-partner', 'up')) return 'callsLost';
  if (isInState(partner, 'sip-engine', 'down')) return 'callsUnanswered';
  return partner.isMediaReachable && !isInState(partner, 'rtpengine', 'down') ? 'callsMove' : 'callsSilent';
}

/** Why those who call after that would not all be served there. */
function limitsOf({ nodeId, isOverloaded, isDraining, islandSinceWallMs }: PictureNode): readonly LossLine[] {
  const limits = [
    ...(isOverloaded ? (['partnerBusy'] as const) : []),
    ...(isDraining ? (['partnerDraining'] as const) : []),
    ...(islandSinceWallMs === null ? [] : (['partnerIsland'] as const)),
  ];
  return limits.map((code) => ({ code, params: { node: nodeId.toUpperCase() } }));
}

/** A voter that cannot be seen counts as gone: better a warning too many. */
function votersLeft(
  node: PictureNode,
  picture: LivePicture,
): { readonly left: number; readonly all: number } {
  const all = picture.nodes.length;
  const isVoting = (one: PictureNode): boolean => one.state === 'voter' || isInState(one, 'rqlited', 'up');
  const left = picture.nodes.filter((one) => one.nodeId !== node.nodeId && isVoting(one)).length;
  return { left, all };
}

function ofPair(node: PictureNode, picture: LivePicture): readonly LossLine[] {
  const partner = picture.nodes.find(
    ({ place, nodeId, role }) => place === node.place && nodeId !== node.nodeId && role === 'full',
  );
  const isThere = partner !== undefined && partner.state === 'fresh' && partner.isControlReachable;
  const held = picture.addresses.filter(({ holder }) => holder === node.nodeId).map(({ address }) => address);
  if (!isThere) return [{ code: 'noPartner', params: { count: node.calls } }];
  const other = partner.nodeId.toUpperCase();
  const addresses: LossLine =
    held.length === 0
      ? { code: 'noAddress', params: {} }
      : { code: 'addresses', params: { addresses: held.join(', '), node: other } };
  const calls: LossLine = { code: decideCalls(partner), params: { count: node.calls, node: other } };
  return [addresses, calls, ...limitsOf(partner)];
}

export function decideLoss(node: PictureNode, picture: LivePicture): readonly LossLine[] {
  if (node.state === 'silent') return [{ code: 'already', params: {} }];
  const { left, all } = votersLeft(node, picture);
  const quorum: LossLine = { code: left * 2 > all ? 'quorumKept' : 'quorumLost', params: { left, all } };
  return [...(node.place === 'site' ? ofPair(node, picture) : []), quorum];
}
