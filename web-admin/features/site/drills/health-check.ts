/** The health check: independent checks that change nothing and disturb no call. */
import type { Store } from '#cluster/store/store.js';
import type { Findings, Step, StepContext } from '#ops/runner/plan.js';
import type { Vaults } from '#web-admin/site-state/service-group.js';
import { assertHealthy, placeSelfTest, retryFor, type DrillSite } from './drill-site.js';
import { drillErrors } from './errors.js';

const STEP_DEADLINE_MS = 60_000;
/** A check is repeated for this long, so that one slow poll does not fail the drill. */
export const PATIENCE_MS = 8000;
const STORE_LAG_MS_MAX = 10_000;
const STORE_POLL_INTERVAL_MS = 20;
const RECORDING_LAG_MS_MAX = 300_000;

export function checkServices(site: DrillSite, node: string, { signal }: StepContext): Promise<Findings> {
  return retryFor(site.clock, PATIENCE_MS, signal, async () => {
    const found = (await site.poll(signal)).nodes.filter(({ nodeId }) => nodeId === node);
    assertHealthy(found);
    return {
      servicesUp: found.flatMap(({ daemons }) => daemons.filter(({ state }) => state === 'up')).length || 1,
    };
  });
}

export async function checkCertificates(site: DrillSite): Promise<Findings> {
  const { alarms, nodes } = site.snapshot();
  const alarm = alarms.find(({ code }) => /certificate/i.test(code));
  if (alarm !== undefined) throw drillErrors.DRILL_CERTIFICATE_EXPIRING({ node: alarm.params['node'] ?? '' });
  const panels = nodes.filter(({ role }) => role === 'full');
  const cluster = await Promise.all(
    panels.map(({ nodeId }) => site.command(nodeId, 'admin', 'clusterCertificate')),
  );
  const all = [...cluster, ...nodes.flatMap(({ certificates }) => certificates)];
  return { certificates: all.length, firstExpiryWallMs: Math.min(...all.map((one) => one.expiresWallMs)) };
}

/** Returns the marker of `checkStore` as this node's replica has it. */
export async function readMarker(store: Store): Promise<{ marker: string }> {
  const [row] = await store.readReplica(['SELECT marker FROM drill_marker']);
  return row ?? { marker: '' };
}

/** Measures from the start of a write until the node's own replica returns it, which is an upper bound of the lag. */
export async function checkStore(
  site: DrillSite,
  node: string,
  { operationId, signal }: StepContext,
): Promise<Findings> {
  const { store, clock, command } = site;
  const startMs = clock.monotonicMs();
  const marker = `${operationId} ${node} ${String(startMs)}`;
  await store
    .within(STORE_LAG_MS_MAX)
    .writeOnce([['INSERT OR REPLACE INTO drill_marker (id, marker) VALUES (1, ?)', marker]]);
  while ((await command(node, 'admin', 'readMarker')).marker !== marker) {
    if (clock.monotonicMs() - startMs > STORE_LAG_MS_MAX)
      throw drillErrors.DRILL_REPLICA_BEHIND({ node, seconds: STORE_LAG_MS_MAX / 1000 });
    await clock.sleep(STORE_POLL_INTERVAL_MS, signal);
  }
  return { storeLagMs: Math.round(clock.monotonicMs() - startMs) };
}

export async function checkRecordings({ archives }: DrillSite): Promise<Findings> {
  const waiting = (await archives.refresh()).flatMap(({ id: node, status }) => {
    if (status === undefined) throw drillErrors.DRILL_NODE_UNHEALTHY({ node, parts: 'recorder' });
    // Moving old recordings to S3 is not replication.
    const backlog = status.backlog.filter(({ target, parts }) => target !== 's3' && parts > 0);
    for (const { target, oldestAgeMs } of backlog)
      if (oldestAgeMs > RECORDING_LAG_MS_MAX)
        throw drillErrors.DRILL_RECORDINGS_BEHIND({ node, target, seconds: Math.round(oldestAgeMs / 1000) });
    return backlog;
  });
  return {
    partsWaiting: waiting.reduce((sum, { parts }) => sum + parts, 0),
    recordingLagMs: Math.round(Math.max(0, ...waiting.map(({ oldestAgeMs }) => oldestAgeMs))),
  };
}

/** @throws DRILL_VAULT_NOT_READY */
export function assertVaultReady({ id: vault, status }: Vaults['all'][number]): void {
  const alarm = status?.alarms.find(
    ({ code }) => code === 'vaultKeyMissing' || code === 'vaultJournalFailed',
  );
  const state = alarm?.code ?? status?.state ?? 'not responding';
  if (state !== 'unsealed') throw drillErrors.DRILL_VAULT_NOT_READY({ vault, state });
}

/** @param location Default: both sites. */
export async function checkVaults({ vaults }: DrillSite, location?: string): Promise<Findings> {
  const all = (await vaults.refresh()).filter(
    (vault) => location === undefined || vault.location === location,
  );
  for (const vault of all) assertVaultReady(vault);
  return { vaultsUnsealed: all.length };
}

export async function checkCalls(site: DrillSite, node: string, { signal }: StepContext): Promise<Findings> {
  const { command, clock } = site;
  await retryFor(clock, PATIENCE_MS, signal, () => placeSelfTest(site, node));
  const { nodes, addresses } = site.snapshot();
  // The carrier would deliver a test call of the DR site to the primary site, as a real emergency.
  const mayDial =
    nodes.some(({ nodeId, location }) => nodeId === node && location === 'site') &&
    addresses.some(({ holder }) => holder === node);
  const { isOn, tests } = await command(node, 'calls', 'testCalls');
  const [test] = tests;
  if (!mayDial || !isOn || test === undefined) return { hasTwoWayAudio: true, isTrunkTested: false };
  const { number, trunkId: trunk } = test;
  // A scheduled test call may be in progress.
  const { outcome = '', returnedMs = 0 } = await retryFor(clock, PATIENCE_MS, signal, () =>
    command(node, 'calls', 'runTestCall', { number, trunk }),
  );
  if (outcome !== 'ok') throw drillErrors.DRILL_TEST_CALL_FAILED({ node, problem: `${trunk}, ${outcome}` });
  return { hasTwoWayAudio: true, testedTrunk: trunk, testCallMs: Math.round(returnedMs) };
}

export function healthCheckSteps(site: DrillSite): readonly Step[] {
  const { nodes } = site.snapshot();
  const all = nodes.map(({ nodeId }) => nodeId);
  const full = nodes.filter(({ role }) => role === 'full').map(({ nodeId }) => nodeId);
  const step = (id: string, run: Step['run']): Step => ({
    id,
    deadlineMs: STEP_DEADLINE_MS,
    continuesOnFailure: true,
    run,
  });
  return [
    ...all.map((node) => step(`checkServices:${node}`, (context) => checkServices(site, node, context))),
    step('checkCertificates', () => checkCertificates(site)),
    ...full.map((node) => step(`checkStore:${node}`, (context) => checkStore(site, node, context))),
    step('checkRecordings', () => checkRecordings(site)),
    step('checkVaults', () => checkVaults(site)),
    ...full.map((node) => step(`checkCalls:${node}`, (context) => checkCalls(site, node, context))),
  ];
}
