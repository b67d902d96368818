/**
 * The plan that makes every copy of the store equal to that of one node (docs/adr/0127). It needs no quorum. A node that
 * has received its command finishes by itself, so there is nothing to undo.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import type { StoreMember } from '#cluster/contracts/node-service.js';
import { drErrors } from '#cluster/dr/errors.js';
import type { Findings, Params, Plan, Step } from '#ops/runner/plan.js';
import type { DrillSite } from '../drills/drill-site.js';
import { settleStoreStep } from '../membership/site-change.js';
import { replicaErrors } from './errors.js';
import type { StoreCopy } from './read-copies.js';

const COMMAND_MS = 120_000;
const MERGE_MS = 3_600_000;
/** How long a copy may fail to open or to merge before it is set aside as it is. A large one takes minutes to open. */
const UNREADABLE_MS = { wasRunning: 600_000, wasStopped: 15_000 };
const POLL_INTERVAL_MS = 1000;

export const REFUSALS = {
  incomplete: drErrors.STORE_COPY_INCOMPLETE,
  onlyCopy: replicaErrors.REPAIR_DISCARDS_ONLY,
  newestCopy: replicaErrors.REPAIR_DISCARDS_NEWEST,
  silent: drErrors.STORE_NODE_SILENT,
  noMajority: drErrors.STORE_NEEDS_MAJORITY,
  outvoted: replicaErrors.REPAIR_OUTVOTED,
  witness: replicaErrors.REPAIR_OF_WITNESS,
  needless: replicaErrors.REPAIR_NEEDLESS,
};

/**
 * Returns the parameters of the plan, which are also the details of its audit entry.
 * @throws One of `REFUSALS`, or REPAIR_PANEL_UNREACHABLE.
 */
export async function prepareRepair(
  site: DrillSite,
  copies: readonly StoreCopy[],
  keptId: string,
): Promise<Params> {
  const kept = copies.find(({ nodeId }) => nodeId === keptId);
  if (kept === undefined) throw REFUSALS.incomplete({ node: keptId.toUpperCase() });
  const { repair, epoch } = kept;
  if ('refusal' in repair) throw REFUSALS[repair.refusal]({ node: repair.nodeId.toUpperCase() });
  // Panels learn each other's keys from the store, so those of a split store may not trust each other.
  for (const nodeId of repair.method === 'takeOver' ? [keptId] : repair.replacedIds)
    await site.command(nodeId, 'node', 'drStatus').catch((error: unknown) => {
      throw replicaErrors.REPAIR_PANEL_UNREACHABLE({ node: nodeId.toUpperCase() }, error);
    });
  const stoppedNodes = copies.flatMap(({ nodeId, state }) => (state === 'stopped' ? nodeId : [])).join(' ');
  return {
    node: keptId,
    ...(stoppedNodes !== '' && { stoppedNodes }),
    replacedNodes: repair.replacedIds.join(' '),
    ...(repair.method === 'takeOver' && { endedEpoch: String(epoch) }),
  };
}

/** Repeats `attempt` with the current state of a node until it returns findings. A refusal ends the step at once. */
function pollingStep(
  site: DrillSite,
  {
    name,
    nodeId,
    patienceMs,
  }: { readonly name: string; readonly nodeId: string; readonly patienceMs: number },
  attempt: (member: StoreMember) => Promise<Findings | undefined>,
): Step {
  const { clock } = site;
  return {
    id: `${name}:${nodeId}`,
    deadlineMs: patienceMs + 30_000,
    async run({ signal }) {
      const endMs = clock.monotonicMs() + patienceMs;
      for (;;) {
        try {
          const members = await site.command(site.snapshot().node, 'node', 'storeMembers');
          const member = members.find((one) => one.nodeId === nodeId);
          signal.throwIfAborted();
          const findings = member && (await attempt(member));
          if (findings !== undefined) return findings;
        } catch (error) {
          if (!isOperatingError(error) || !error.retryable || clock.monotonicMs() >= endMs) throw error;
        }
        await clock.sleep(POLL_INTERVAL_MS, signal);
      }
    },
  };
}

function rebuildStep(site: DrillSite, nodeId: string): Step {
  let orderedFor: string | undefined;
  return pollingStep(
    site,
    { name: 'setCopyAside', nodeId, patienceMs: COMMAND_MS },
    async ({ state, raftId }) => {
      if (state === 'learner') return {};
      if (orderedFor !== undefined) return raftId === '' || raftId === orderedFor ? undefined : {};
      await site.command(nodeId, 'node', 'rebuildReplica');
      orderedFor = raftId;
      return undefined;
    },
  );
}

function takeOverStep(site: DrillSite, nodeId: string, epoch: number): Step {
  let isOrdered = false;
  // The recovery of a large store takes long, whereas a node that does not take the command should fail the step soon.
  return {
    ...pollingStep(site, { name: 'keepCopy', nodeId, patienceMs: COMMAND_MS }, async (member) => {
      if (!isOrdered) await site.command(nodeId, 'node', 'takeOverStore', { epoch });
      isOrdered = true;
      return member.epoch > epoch && member.state === 'member' && member.leaderId !== '' ? {} : undefined;
    }),
    deadlineMs: MERGE_MS,
  };
}

/** After a takeover, each other node merges its records and rejoins by itself, unless its copy is unreadable. */
function mergeStep(site: DrillSite, nodeId: string, wasStopped: boolean): Step {
  const unreadableMs = wasStopped ? UNREADABLE_MS.wasStopped : UNREADABLE_MS.wasRunning;
  let failingSinceMs: number | undefined;
  return pollingStep(
    site,
    { name: 'mergeCopy', nodeId, patienceMs: MERGE_MS },
    async ({ state, isMergeFailing }) => {
      if (state === 'member' || state === 'learner') return {};
      const nowMs = site.clock.monotonicMs();
      failingSinceMs = isMergeFailing ? (failingSinceMs ?? nowMs) : undefined;
      if (nowMs - (failingSinceMs ?? nowMs) < unreadableMs) return undefined;
      await site.command(nodeId, 'node', 'rebuildReplica');
      return { unmergedCopy: nodeId.toUpperCase() };
    },
  );
}

export function repairPlan(site: DrillSite): Plan {
  return {
    isLocal: true,
    isPreemptible: true,
    steps: ({ node = '', replacedNodes = '', stoppedNodes = '', endedEpoch }) => {
      const replacedIds = replacedNodes.split(' ').filter((id) => id !== '');
      const steps =
        endedEpoch === undefined
          ? replacedIds.map((id) => rebuildStep(site, id))
          : [
              takeOverStep(site, node, Number(endedEpoch)),
              ...replacedIds.map((id) => mergeStep(site, id, stoppedNodes.split(' ').includes(id))),
            ];
      return [...steps, settleStoreStep(site, replacedIds[0])];
    },
  };
}
