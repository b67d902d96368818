/**
 * Registers the plans for promotion, failback and the full-site drill, starts them on the DR node, and reports the
 * evidence for them. Both are started by approvals (auth/model/approval-actions.ts).
 */
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { createClient } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { sum } from '#cluster/base/lists.js';
import type { DrStatus } from '#cluster/contracts/node-service.js';
import {
  assertMayFailBack,
  assertMayPromote,
  decideClockErrorMs,
  decideRejoinState,
  automaticPromotionPrefix,
} from '#cluster/dr/preconditions.js';
import { DR_CONTRACT, type DrAction } from '#ops/dr/contract.js';
import { failbackPlan } from '#ops/dr/failback-plan.js';
import { fullSitePlan, type FullSiteServices } from '#ops/dr/full-site-plan.js';
import { automaticPromotionPlan, promotionPlan } from '#ops/dr/promotion-plan.js';
import { routeWith } from '#web-admin/http/route.js';
import { overrideAtConsole } from '../../platform/accounts/console-overrides.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { assertHealthy } from '../drills/drill-site.js';
import { checkForwarded } from './check-forwarded.js';
import { assertPhonesHaveReturned } from './check-phones.js';
import { countCdrs } from './count-cdrs.js';
import type { Parts } from './feature.js';
import { heldRoutes, setUpHeldWork } from './held-routes.js';
import { PromotionView } from './schemas.js';

const KINDS = {
  promote: 'promotion',
  promoteOverride: 'promotion',
  failback: 'failback',
  fullSite: 'fullSite',
} as const;
const COMMANDS: Readonly<Record<DrAction, string>> = {
  promote: 'promote',
  promoteOverride: 'promote --override',
  failback: 'failback',
  fullSite: 'full-site-drill',
};
const AUTOMATIC_KIND = 'automaticPromotion';
const ALL_KINDS: readonly string[] = [...new Set(Object.values(KINDS)), AUTOMATIC_KIND];

/** Returns the DR node that runs an operation: this one, or else the first that responds. */
function findDrNodeId({ live, settings }: Parts): string {
  const nodes = live.siteSnapshot().nodes.filter(({ location }) => location === 'dr');
  const own = nodes.find(({ nodeId }) => nodeId === settings.node);
  return (own ?? nodes.find(({ state }) => state === 'fresh') ?? nodes[0])?.nodeId ?? settings.node;
}

function assertMayStart({ live }: Parts, action: DrAction, status: DrStatus): void {
  if (action === 'failback') {
    assertMayFailBack(status, 'replica');
    // A failback that has begun must be able to finish.
    if (status.own.phase === 'serving') assertPhonesHaveReturned(live.siteSnapshot().nodes);
  } else assertMayPromote(status, action !== 'promote');
}

async function startHere(
  parts: Parts,
  action: DrAction,
  participants: readonly string[],
  actor: string,
): Promise<{ readonly operationId: string }> {
  const { commands, operations } = parts;
  assertMayStart(parts, action, await commands.ask('node', 'drStatus'));
  const params = action === 'promoteOverride' ? { isOverride: 'true' } : {};
  const { operationId } = await operations.start({ kind: KINDS[action], params, participants, actor });
  return { operationId };
}

/**
 * Starts an approved operation. The panel's host name may lead to any node, so the approval may be given there.
 * @throws A DR_... error if a precondition fails; OPERATION_IN_PROGRESS, PANEL_NODE_UNAVAILABLE.
 */
export function startDrOperation(
  parts: Parts,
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

function findRefusal(parts: Parts, action: DrAction, status: DrStatus): PromotionView['refusal'] {
  try {
    assertMayStart(parts, action, status);
    return null;
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    return { code: error.code, message: error.message, action: error.action };
  }
}

function decideAction(parts: Parts, status: DrStatus): PromotionView['action'] {
  const code = findRefusal(parts, 'promote', status)?.code;
  if (code === 'DR_ALREADY_PROMOTED') return 'failback';
  if (code === 'DR_SITE_ANSWERS' || code === 'DR_REPLICA_INCOMPLETE') return 'promoteOverride';
  return 'promote';
}

async function findLatestOperationId({ operations }: Parts, { own }: DrStatus): Promise<string | null> {
  const known = await Promise.all([
    operations.findUnfinished(),
    ...ALL_KINDS.map((kind) => operations.list({ kind, limit: 1 }).catch(() => [])),
  ]);
  const [latest] = known
    .flat()
    .filter(({ kind }) => ALL_KINDS.includes(kind))
    .toSorted((a, b) => b.startedWallMs - a.startedWallMs);
  // The ID of an automatic promotion, which has no epoch, is not that of an operation.
  return latest?.operationId ?? (own.epoch === 0 ? null : (own.promotionId ?? null));
}

async function readPromotion(parts: Parts): Promise<PromotionView> {
  const { commands, peers, settings } = parts;
  const drNodeId = findDrNodeId(parts);
  const [status, directory] = await Promise.all([
    drNodeId === settings.node
      ? commands.ask('node', 'drStatus')
      : peers.command(drNodeId, 'node', 'drStatus'),
    commands.ask('calls', 'directory').catch(() => undefined),
  ]);
  const { epoch, phase } = status.own;
  const action = decideAction(parts, status);
  return {
    drNodeId,
    isAutomatic: status.layout === 'two-two-one',
    epoch,
    phase,
    nodes: status.peers.map((peer) => ({
      nodeId: peer.nodeId,
      state: decideRejoinState(peer, epoch),
      silentMs: peer.silentMs,
      problem: peer.report?.problem ?? null,
      mergedRows: peer.report?.salvage?.mergedRows ?? 0,
      unmerged: peer.report?.salvage?.unmerged.map((rows) => ({ ...rows, keys: [...rows.keys] })) ?? [],
    })),
    hasQuorum: status.hasLeader,
    storeProblem: status.storeProblem ?? null,
    outOfSyncMs: status.outOfSyncMs,
    newestCallWallMs: status.newestCallWallMs,
    clockErrorMs: decideClockErrorMs(status),
    trunks: directory?.trunks.map(({ id, drWay }) => ({ id, drWay })) ?? null,
    action,
    refusal: findRefusal(parts, action, status),
    operationId: await findLatestOperationId(parts, status),
  };
}

function servicesOf({ commands, peers, live, store, settings, clock }: Parts): FullSiteServices {
  const countOpened = async (nodeId: string): Promise<number> => {
    const status =
      nodeId === settings.node
        ? commands.ask('calls', 'drStatus')
        : peers.command(nodeId, 'calls', 'drStatus');
    return (await status).opened;
  };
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
          takesCalls: node.state === 'fresh' && !node.isFenced,
          backlog: node.backlog,
        })),
    isAutomatic: settings.layout === 'two-two-one',
    assertHealthy: () => {
      assertHealthy(live.siteSnapshot().nodes);
    },
    readStaffedExtensions: () =>
      live
        .siteSnapshot()
        .seats.flatMap(({ extension, state, isReachable }) =>
          state === 'loggedOut' || !isReachable ? [] : extension,
        ),
    countCalls: async () => {
      const nodes = live.siteSnapshot().nodes.filter(({ role }) => role === 'full');
      const counts = await Promise.all(nodes.map(({ nodeId }) => countOpened(nodeId)));
      return sum(counts);
    },
    countCdrs: (sinceWallMs) => countCdrs(store, sinceWallMs),
    clock,
  };
}

/** Starts the operation that tests and reports an automatic promotion, once, on the node that made it. */
async function reportAutomaticPromotion({ commands, operations, live, settings, log }: Parts): Promise<void> {
  const { nodes } = live.siteSnapshot();
  if (!nodes.some(({ nodeId, isDrServing }) => nodeId === settings.node && isDrServing)) return;
  try {
    const { phase, promotionId = '' } = (await commands.ask('node', 'drStatus')).own;
    if (phase !== 'serving' || !promotionId.startsWith(automaticPromotionPrefix(settings.node))) return;
    const [latest] = await operations.list({ kind: AUTOMATIC_KIND, limit: 1 });
    if (latest?.params['promotionId'] === promotionId) return;
    await operations.start({ kind: AUTOMATIC_KIND, params: { promotionId }, participants: [], actor: '' });
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    log.debug({ err: error }, 'cannot report an automatic promotion yet');
  }
}

export function setUp(parts: Parts) {
  const { operations, schedule, identity } = parts;
  const services = servicesOf(parts);
  operations.register(KINDS.promote, promotionPlan(services));
  operations.register(KINDS.failback, failbackPlan(services));
  operations.register(KINDS.fullSite, fullSitePlan(services));
  operations.register(AUTOMATIC_KIND, automaticPromotionPlan(services));
  if (services.isAutomatic === true)
    schedule({
      name: 'automatic-promotion',
      cron: '*/2 * * * * *',
      run: () => reportAutomaticPromotion(parts),
    });
  operations.addCommands(DR_CONTRACT, {
    startDrOperation: async ({ action, participants, actor = CONSOLE_ACTOR }) => {
      if (actor !== CONSOLE_ACTOR) {
        await checkForwarded(identity, { action, participants, actor });
        return startHere(parts, action, participants, actor);
      }
      const act = { command: COMMANDS[action], names: participants };
      return overrideAtConsole(identity, act, (by) => startHere(parts, action, [by], actor));
    },
  });
  return setUpHeldWork(parts);
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/promotion': route({
    summary: "Get the DR node's evidence for a promotion, or the progress towards a failback",
    access: OPERATION_READERS,
    priority: 'essential',
    response: PromotionView,
    handle: ({ parts }) => readPromotion(parts),
  }),
  ...heldRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
