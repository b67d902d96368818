/**
 * The plan that replaces the site's keys (docs/adr/0072). The site works in every phase, so nothing is undone: after a
 * failure or an abort, the next operation continues the same rotation. Each phase restarts the panel that runs the plan.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import type { MembershipContract, RotationPhase } from '#cluster/contracts/membership.js';
import { RELOAD_INTERVAL_MS } from '#cluster/pki/credentials.js';
import { planReencryption, startReencryption, type FieldProgress } from '#cluster/store/reencrypt-fields.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { reseal } from '#cluster/store/seals/seal-upkeep.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { Store } from '#cluster/store/store.js';
import type { Keyring } from '#ops/backup/keyring.js';
import { membershipErrors } from '#ops/membership/errors.js';
import type { Findings, Plan, Step, StepContext } from '#ops/runner/plan.js';
import { findSetting } from '../crypto-profile/setting.js';
import { retryFor } from '../../site/drills/drill-site.js';

export interface RotationServices {
  /** This node's host service. */
  readonly host: Client<MembershipContract>;
  /** Rejects unless every replica of the store works, so that one of them may restart. */
  readonly checkReplicas: () => Promise<void>;
  readonly keyring: Pick<Keyring, 'rotate'>;
  readonly seals: Seals;
  readonly store: Store;
  readonly dataKey: DataKeyPort;
  readonly clock: Clock;
}

/** A server that has lost power can spend ten minutes in its firmware. */
const PATIENCE_MS = 20 * 60_000;
/** The steps have shorter limits of their own, with more helpful errors. */
const STEP_MS = 3 * PATIENCE_MS;
const REENCRYPTION_MS = 7 * 86_400_000;
const RELOAD_MS = 1.5 * RELOAD_INTERVAL_MS;
/** Leaves the store to other writers. */
const WRITE_PAUSE_MS = 200;
const SAVE_INTERVAL_MS = 2000;

/** @throws ROTATION_HOST_NOT_READY */
export async function probeReplicas(hostIds: readonly string[], replicaOf: (hostId: string) => Store) {
  for (const hostId of hostIds)
    await replicaOf(hostId)
      .readOnce(['SELECT 1'], 'strong')
      .catch((error: unknown) => {
        throw membershipErrors.ROTATION_HOST_NOT_READY({ hostId }, error);
      });
}

async function advance(
  { host, clock }: RotationServices,
  phase: RotationPhase,
  hostId: string,
  { params, signal }: StepContext,
): Promise<void> {
  await retryFor(clock, PATIENCE_MS, signal, async () => {
    const { isCurrent, problem } = await host('advanceRotation', {
      rotation: Number(params['rotation']),
      phase,
      hostId,
    });
    if (problem !== undefined) throw membershipErrors.SITE_APPLY_FAILED({ hostId, problem });
    if (!isCurrent) throw membershipErrors.ROTATION_HOST_NOT_READY({ hostId });
  });
}

function phaseSteps(services: RotationServices, phase: RotationPhase, hostIds: readonly string[]): Step[] {
  const { checkReplicas, clock } = services;
  return hostIds.map((hostId) => ({
    id: `${phase}Keys:${hostId}`,
    deadlineMs: STEP_MS,
    run: async (context) => {
      await retryFor(clock, PATIENCE_MS, context.signal, checkReplicas);
      await advance(services, phase, hostId, context);
      // Call control, the recorders and the vaults keep running, and read their new files by themselves.
      if (hostId === hostIds.at(-1)) await clock.sleep(RELOAD_MS, context.signal);
      return {};
    },
  }));
}

function describe({
  tables,
  rows,
  examinedRows,
  convertedValues,
  unreadableValues,
}: FieldProgress): Findings {
  return {
    examinedPercent: tables.length === 0 ? 100 : Math.min(99, Math.floor((100 * examinedRows) / rows)),
    convertedValues,
    ...(unreadableValues > 0 && { unreadableValues }),
  };
}

async function reencrypt(services: RotationServices, context: StepContext): Promise<Findings> {
  const { store, dataKey, clock } = services;
  const { signal, checkpoint, saveProgress } = context;
  let progress = checkpoint === undefined ? undefined : (JSON.parse(checkpoint) as FieldProgress);
  let savedMs = clock.monotonicMs();
  const convertBatch = async (): Promise<FieldProgress> => {
    // A panel that has just started may not know the profile yet.
    const profile = (await findSetting(services, 'weak'))?.profile ?? 'international';
    const options = { store: store.port, dataKey, profile, isRotation: true };
    const batch = await planReencryption(options, progress ?? (await startReencryption(options)));
    if (batch.statements.length > 0) {
      await store.writeOnce(batch.statements);
      await clock.sleep(WRITE_PAUSE_MS, signal);
    }
    return batch.progress;
  };
  for (;;) {
    progress = await retryFor(clock, PATIENCE_MS, signal, convertBatch);
    if (progress.tables.length === 0) return describe(progress);
    if (clock.monotonicMs() - savedMs < SAVE_INTERVAL_MS) continue;
    await saveProgress?.(describe(progress), JSON.stringify(progress));
    savedMs = clock.monotonicMs();
  }
}

/** Its parameters are also the details of the audit entry; routes.ts sets them. */
export function rotationPlan(services: RotationServices): Plan {
  const { keyring, seals, clock } = services;
  const patiently = (id: string, work: () => Promise<Findings>): Step => ({
    id,
    deadlineMs: STEP_MS,
    run: ({ signal }) => retryFor(clock, PATIENCE_MS, signal, work),
  });
  return {
    steps: ({ rotationHosts = '' }) => {
      const hostIds = rotationHosts.split(' ');
      return [
        ...phaseSteps(services, 'trust', hostIds),
        ...phaseSteps(services, 'use', hostIds),
        // Not earlier, because the backup key is stored under the data key.
        patiently('rotateBackupKey', async () => ({ backupKeyId: await keyring.rotate() })),
        patiently('resealRows', () => reseal(seals).then(() => ({}))),
        // The old CA is refused before the re-encryption, which can take hours.
        ...phaseSteps(services, 'retire', hostIds),
        { id: 'reencryptStore', deadlineMs: REENCRYPTION_MS, run: (context) => reencrypt(services, context) },
        {
          id: 'finishRotation',
          deadlineMs: STEP_MS,
          run: async (context) => {
            for (const hostId of hostIds) await advance(services, 'done', hostId, context);
            return { dataKeyId: services.dataKey.ids[0] ?? '' };
          },
        },
      ];
    },
  };
}
