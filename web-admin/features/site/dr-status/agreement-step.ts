/** The last step of every operation that changes the site or vouches for it (docs/adr/0127). */
import type { StoreMember } from '#cluster/contracts/node-service.js';
import type { Step } from '#ops/runner/plan.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { retryFor } from '../drills/drill-site.js';
import { replicaErrors } from './errors.js';
import { findDisagreement, findLeaderId, listLive } from './model/decide-agreement.js';
import type { ReplicaChecker } from './replica-checker.js';

type Parts = Pick<RouteParts, 'commands' | 'clock'>;

export const AGREED_KINDS = [
  'admit',
  'removeHost',
  'readdress',
  'healthCheck',
  'nodeFailover',
  'shadow',
  'fullSite',
  'promotion',
  'automaticPromotion',
  'failback',
  'upgrade',
  'restore',
  'rebuild',
  'keyRotation',
  'repairStore',
];

const PATIENCE_MS = 30_000;
/** A table that is known to differ is compared in full. */
const DEADLINE_MS = 1_800_000;
const ATTEMPTS = 3;
const RETRY_MS = 2000;

const listed = (nodeIds: readonly string[]): string => [...new Set(nodeIds)].join(', ').toUpperCase();

async function readAgreedMembers({ commands }: Parts): Promise<readonly StoreMember[]> {
  const members = await commands.ask('node', 'storeMembers');
  const found = findDisagreement(members);
  if (found?.code === 'storeSplit') throw replicaErrors.REPLICAS_SPLIT({ nodes: listed(found.nodeIds) });
  // A node that is cut off from all others has no member to disagree with.
  const isAlone = found === undefined && listLive(members).length === 1;
  if (findLeaderId(members) === undefined && !isAlone) throw replicaErrors.REPLICAS_WITHOUT_LEADER();
  return members;
}

/** Fails the operation if live members disagree on the leader, the voters or the data. That undoes none of its steps. */
export function agreementStep(parts: Parts, checker: Pick<ReplicaChecker, 'runQuick'>): Step {
  return {
    id: 'checkAgreement',
    deadlineMs: DEADLINE_MS,
    continuesOnFailure: true,
    async run({ signal }) {
      for (let attempt = 1; ; attempt++) {
        const members = await retryFor(parts.clock, PATIENCE_MS, signal, () => readAgreedMembers(parts));
        const { differences, skippedNodeIds, problem } = await checker.runQuick(members, signal);
        if (differences.length > 0)
          throw replicaErrors.REPLICAS_DIFFER({
            nodes: listed(differences.map(({ nodeId }) => nodeId)),
            tables: [...new Set(differences.map(({ table }) => table))].join(', '),
          });
        const agreeing = listLive(members).filter((id) => !skippedNodeIds.includes(id));
        // An election interrupts a comparison. A replica that keeps failing counts as unreachable.
        if (problem === null || attempt === ATTEMPTS)
          return {
            ...(agreeing.length > 0 && { agreeingNodes: listed(agreeing) }),
            ...(skippedNodeIds.length > 0 && { uncomparedNodes: listed(skippedNodeIds) }),
          };
        await parts.clock.sleep(RETRY_MS, signal);
      }
    },
  };
}
