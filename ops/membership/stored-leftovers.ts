/** Finds the grants from release 1.0 that have one signature. Release 1.1 still honours them, and this one does not. */
import type { Clock } from '#cluster/base/clock.js';
import { openStoreNode } from '#cluster/store/open-store.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { getHost, type Site } from '#firmware-config/derive/site-nodes.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';

const DEADLINE_MS = 10_000;

/** Each query, with the step to take if it finds a row. */
const LEFTOVERS = [
  [
    `SELECT 1 FROM voicemail_grants
      WHERE approved_by IS NULL AND revoked_wall_ms IS NULL AND expires_wall_ms > ?`,
    'renew or revoke the voicemail grants with one signature',
  ],
  [
    `SELECT 1 FROM approvals WHERE json ->> 'kind' = 'recordingAccess' AND json ->> 'state' = 'approved'
      AND json ->> 'expiresWallMs' > ? AND json ->> '$.details.approval' ->> 'cosignature' IS NULL`,
    'have requesters sign their approved recording requests, or revoke these',
  ],
] as const;

/** @throws STORE_... */
export async function readLeftovers(store: StorePort, nowWallMs: number): Promise<readonly string[]> {
  const steps: string[] = [];
  for (const [sql, step] of LEFTOVERS)
    if ((await store.query([sql, Math.floor(nowWallMs)], 'none', DEADLINE_MS)).length > 0) steps.push(step);
  return steps;
}

/** A replica that cannot be read does not stop the upgrade, which may be its remedy. Every other full node checks too. */
export async function findStoredLeftovers(
  site: Site,
  node: NodeConfig,
  clock: Clock,
): Promise<readonly string[]> {
  const own = getHost(site, node.nodeId);
  if (own.role !== 'full') return [];
  const store = openStoreNode(own, { site, login: storeLogin(node, 'operator'), clock });
  return readLeftovers(store, clock.wallMs()).catch(() => []);
}
