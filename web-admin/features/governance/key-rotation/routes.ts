/**
 * The route, the approval and the alarm for rotating the site's keys. The host service generates and distributes them.
 * A rotation is requested as an approval of the kind `keyRotation`.
 */
import { X509Certificate } from 'node:crypto';
import { createClient } from '#cluster/base/contract.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { Keyring } from '#ops/backup/keyring.js';
import { membershipErrors } from '#ops/membership/errors.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { ROTATION_ROLES } from './model/roles.js';
import { probeReplicas, rotationPlan } from './rotation-plan.js';
import { SiteKeysView } from './schemas.js';

const KIND = 'keyRotation';

function nodeIdsOf({ live }: Parts): readonly string[] {
  return live.siteSnapshot().nodes.map(({ nodeId }) => nodeId);
}

async function findRunningId({ operations }: Parts): Promise<string | undefined> {
  return (await operations.findUnfinished()).find(({ kind }) => kind === KIND)?.operationId;
}

/**
 * Starts or continues the rotation that two people have approved.
 * @throws SITE_NOT_MANAGED, ROTATION_OUT_OF_ORDER, ROTATION_HOST_NOT_READY, OPERATION_IN_PROGRESS
 */
export async function startRotation(
  parts: Parts,
  rotation: string,
  requesterId: string,
  actor: string,
): Promise<void> {
  const { commands, operations, identity } = parts;
  const { hostIds, rotation: next } = await commands.ask('host', 'rotationStatus');
  if (hostIds.length === 0) throw membershipErrors.SITE_NOT_MANAGED();
  if (rotation !== String(next)) throw membershipErrors.ROTATION_OUT_OF_ORDER({ rotation });
  // The plan would wait for a missing machine instead of telling the approver.
  await commands.ask('host', 'checkRotation');
  await probeReplicas(nodeIdsOf(parts), parts.replicaOf);
  await operations.start({
    kind: KIND,
    params: { rotation, rotationHosts: hostIds.join(' ') },
    participants: [requesterId, actor].map((id) => identity.options.cache.findAccount(id)?.name ?? id),
    actor,
  });
}

async function readSiteKeys(parts: Parts, keyring: Keyring): Promise<SiteKeysView> {
  const { commands, operations, credentials, dataKey } = parts;
  const status = await commands.ask('host', 'rotationStatus');
  const { ca } = await credentials();
  const runningId = await findRunningId(parts);
  // The store restarts during a rotation, and the page must keep showing the progress.
  const [latest] = await operations.list({ kind: KIND, limit: 1 }).catch(() => []);
  const backupKey = await keyring.findOwnState().catch(() => undefined);
  const isManaged = status.hostIds.length > 0;
  return {
    ...status,
    isManaged,
    hostIds: isManaged ? status.hostIds : nodeIdsOf(parts),
    dataKeyId: dataKey.ids[0] ?? null,
    ca,
    caFingerprint: new X509Certificate(ca).fingerprint256,
    isRunning: runningId !== undefined,
    needsKit: backupKey?.kitWallMs === null,
    operationId: runningId ?? latest?.operationId ?? null,
  };
}

function watchForStoppedRotation(parts: Parts): void {
  const { commands, schedule, live } = parts;
  let isStopped = false;
  const run = async (): Promise<void> => {
    try {
      isStopped =
        (await findRunningId(parts)) === undefined &&
        (await commands.ask('host', 'rotationStatus')).isUnfinished;
    } catch (error) {
      // A host service that is down has its own alarm.
      if (!isOperatingError(error)) throw error;
    }
  };
  schedule({ name: 'key-rotation', cron: '* * * * *', run });
  live.addAlarms(() => (isStopped ? [{ code: 'rotationStopped', severity: 'warning' }] : []));
}

export function setUp(parts: Parts) {
  const { backupHost, seals, operations, commands, replicaOf, store, dataKey, clock } = parts;
  const keyring = new Keyring({ host: backupHost, seals });
  operations.register(
    KIND,
    rotationPlan({
      host: createClient((method, params) => commands.forward('host', method, params)),
      checkReplicas: () => probeReplicas(nodeIdsOf(parts), replicaOf),
      keyring,
      seals,
      store,
      dataKey,
      clock,
    }),
  );
  watchForStoppedRotation(parts);
  return { keyring };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/site-keys': route({
    summary: "Identify the site's data key and cluster CA, and show the state of their rotation",
    access: ROTATION_ROLES,
    response: SiteKeysView,
    handle: ({ parts, keyring }) => readSiteKeys(parts, keyring),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
