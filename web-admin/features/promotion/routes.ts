/** Registers the promotion and failback plans, starts them on the DR node, and reports the evidence for them. */
import { isOperatingError } from '../../../cluster/base/errors.js';
import { createClient } from '../../../cluster/contracts/contract.js';
import type { DrStatus } from '../../../cluster/contracts/node-service.js';
import { drErrors } from '../../../cluster/dr/errors.js';
import { assertMayFailBack, assertMayPromote, decideRejoinState } from '../../../cluster/dr/preconditions.js';
import { DR_CONTRACT, type DrAction } from '../../../ops/dr/contract.js';
import type { DrServices } from '../../../ops/dr/dr-steps.js';
import { failbackPlan } from '../../../ops/dr/failback-plan.js';
import { promotionPlan } from '../../../ops/dr/promotion-plan.js';
import type { RouteParts, RouteRegistry } from '../../http/route-registry.js';
import { CONSOLE_ACTOR } from '../operations/operations.js';
import type { PromotionView } from './api.js';

const KINDS = { promote: 'promotion', promoteOverride: 'promotion', failback: 'failback' } as const;
const CLOCK_TOLERANCE_MS = 30_000;

export function findDrNodeId({ live, settings }: RouteParts): string {
  const nodes = live.siteSnapshot().nodes.filter(({ location }) => location === 'dr');
  return (nodes.find(({ nodeId }) => nodeId === settings.node) ?? nodes[0])?.nodeId ?? settings.node;
}

function assertMayStart(action: DrAction, status: DrStatus): void {
  if (action === 'failback') assertMayFailBack(status, 'replica');
  else assertMayPromote(status, action === 'promoteOverride');
}

async function startHere(
  { commands, operations }: RouteParts,
  action: DrAction,
  participants: readonly string[],
  actor: string,
): Promise<{ readonly operationId: string }> {
  assertMayStart(action, await commands.ask('node', 'drStatus'));
  const params = action === 'promoteOverride' ? { isOverride: 'true' } : {};
  const { operationId } = await operations.start({ kind: KINDS[action], params, participants, actor });
  return { operationId };
}

/**
 * Starts an approved operation. The panel's host name may lead to any node, so the approval may be given there.
 * @throws A DR_... error if a precondition fails; OPERATION_IN_PROGRESS, PANEL_NODE_UNAVAILABLE.
 */
export function startDrOperation(
  parts: RouteParts,
  action: DrAction,
  requesterId: string,
  actor: string,
): Promise<unknown> {
  const { identity, peers, settings } = parts;
  const participants = [requesterId, actor].map((id) => identity.options.cache.findAccount(id)?.name ?? id);
  const nodeId = findDrNodeId(parts);
  return nodeId === settings.node
    ? startHere(parts, action, participants, actor)
    : peers.command(nodeId, 'admin', 'startDrOperation', { action, participants, actor });
}

function findRefusal(action: DrAction, status: DrStatus): PromotionView['refusal'] {
  try {
    assertMayStart(action, status);
    return null;
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    return { code: error.code, message: error.message, action: error.action };
  }
}

function decideAction(status: DrStatus): DrAction {
  const code = findRefusal('promote', status)?.code;
  if (code === 'DR_ALREADY_PROMOTED') return 'failback';
  if (code === 'DR_SITE_ANSWERS') return 'promoteOverride';
  return 'promote';
}

/** Compares the DR node's clock with the last ones that it saw, and with the newest call. */
function decideClockErrorMs({ own, peers, newestCallWallMs }: DrStatus): number {
  const errorMs = Math.max(
    (newestCallWallMs ?? 0) - own.wallMs,
    ...peers.map(({ clockAheadMs }) => Math.abs(clockAheadMs)),
  );
  return errorMs > CLOCK_TOLERANCE_MS ? errorMs : 0;
}

async function findLatestOperationId({ operations }: RouteParts, { own }: DrStatus): Promise<string | null> {
  const known = await Promise.all([
    operations.findUnfinished(),
    operations.list({ kind: KINDS.promote, limit: 1 }).catch(() => []),
    operations.list({ kind: KINDS.failback, limit: 1 }).catch(() => []),
  ]);
  const [latest] = known
    .flat()
    .filter(({ kind }) => kind === KINDS.promote || kind === KINDS.failback)
    .toSorted((a, b) => b.startedWallMs - a.startedWallMs);
  return latest?.operationId ?? own.promotionId ?? null;
}

async function readPromotion(parts: RouteParts): Promise<PromotionView> {
  const { commands, peers, settings } = parts;
  const drNodeId = findDrNodeId(parts);
  const [status, directory] = await Promise.all([
    drNodeId === settings.node
      ? commands.ask('node', 'drStatus')
      : peers.command(drNodeId, 'node', 'drStatus'),
    commands.ask('calls', 'directory').catch(() => undefined),
  ]);
  const { epoch, phase } = status.own;
  const action = decideAction(status);
  return {
    drNodeId,
    epoch,
    phase,
    nodes: status.peers.map((peer) => ({
      nodeId: peer.nodeId,
      // No node reports on its store before the first promotion.
      state: epoch === 0 && peer.report !== null ? 'voter' : decideRejoinState(peer, epoch),
      silentMs: peer.silentMs,
      problem: peer.report?.problem ?? null,
      mergedRows: peer.report?.salvage?.mergedRows ?? 0,
      unmerged: peer.report?.salvage?.unmerged.map((rows) => ({ ...rows, keys: [...rows.keys] })) ?? [],
    })),
    hasQuorum: status.hasLeader,
    outOfSyncMs: status.outOfSyncMs,
    newestCallWallMs: status.newestCallWallMs,
    clockErrorMs: decideClockErrorMs(status),
    trunks: directory?.trunks.map(({ id, drWay }) => ({ id, drWay })) ?? null,
    action,
    refusal: findRefusal(action, status),
    operationId: await findLatestOperationId(parts, status),
  };
}

function servicesOf({ commands, live, clock }: RouteParts): DrServices {
  return {
    node: createClient((method, params) => commands.forward('node', method, params)),
    calls: createClient((method, params) => commands.forward('calls', method, params)),
    readSiteNodes: () =>
      live
        .siteSnapshot()
        .nodes.filter(({ location }) => location === 'site')
        .map((node) => ({
          nodeId: node.nodeId,
          canServe: node.isControlReachable && node.isEngineReachable && node.isMediaReachable,
          isIsolated: node.state !== 'fresh' || node.isolatedSinceWallMs !== null,
          backlog: node.backlog,
        })),
    clock,
  };
}

export function addPromotionRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations } = parts;
  const services = servicesOf(parts);
  operations.register(KINDS.promote, promotionPlan(services));
  operations.register(KINDS.failback, failbackPlan(services));
  operations.addCommands(DR_CONTRACT, {
    startDrOperation: ({ action, participants, actor = CONSOLE_ACTOR }) => {
      const names = new Set(participants.map((name) => name.trim().toLowerCase()).filter(Boolean));
      if (names.size < 2) throw drErrors.DR_TWO_PEOPLE();
      return startHere(parts, action, participants, actor);
    },
  });
  routes.add('GET /api/promotion', () => readPromotion(parts));
}
