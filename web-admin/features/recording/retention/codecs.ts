/** The codec in which each retention class is recorded (ADR 101). The recorders follow it in the store. */
import { nowOf } from '#cluster/base/clock.js';
import { codecsOf, planCodec, SELECT_CODECS, type RecordingCodecs } from '#cluster/store/recording-codecs.js';
import { CLASSES } from '../keys/model/retention-classes.js';
import type { CodecsView } from './schemas.js';
import { retentionErrors } from './errors.js';
import type { Parts } from './feature.js';

type Obstacle = CodecsView['obstacles'][number];

/**
 * Neither the panel nor the vault of release 1.1 can read an Opus segment, and a failed upgrade returns to that release.
 * Each recorder answers for the release of its node.
 */
async function findObstacles({ archives, vaults, operations }: Parts): Promise<readonly Obstacle[]> {
  const isUpgrading = (await operations.findUnfinished()).some(({ kind }) => kind === 'upgrade');
  const nodes = archives.all.flatMap(({ id, status }): Obstacle[] => {
    if (status === undefined) return [{ code: 'nodeSilent', id }];
    return status.compression === undefined ? [{ code: 'nodeTooOld', id }] : [];
  });
  const vaultHosts = vaults.all.flatMap(({ id, status }): Obstacle[] => {
    if (status === undefined) return [{ code: 'vaultSilent', id }];
    return status.readsOpus === true ? [] : [{ code: 'vaultTooOld', id }];
  });
  return [...(isUpgrading ? [{ code: 'upgrading', id: '' } as const] : []), ...nodes, ...vaultHosts];
}

export async function describeCodecs(parts: Parts): Promise<CodecsView> {
  const { store, archives } = parts;
  const codecs = codecsOf(
    await store.readOnce(SELECT_CODECS, 'weak').catch(() => store.readOnce(SELECT_CODECS, 'none')),
  );
  return {
    codecs,
    nodes: archives.all
      .flatMap(({ id, status }) => (status?.compression ? { nodeId: id, ...status.compression } : []))
      .toSorted((one, other) => one.nodeId.localeCompare(other.nodeId)),
    obstacles: Object.values(codecs).includes('g711') ? await findObstacles(parts) : [],
  };
}

/**
 * A change to G.711 is always possible. A change to Opus needs a site on which everything can read it.
 * @throws RETENTION_OPUS_NOT_READY, STORE_...
 */
export async function changeCodecs(
  parts: Parts,
  by: string,
  codecs: RecordingCodecs,
  reason: string,
): Promise<void> {
  const { store, archives, vaults, identity, clock } = parts;
  const before = codecsOf(await store.readOnce(SELECT_CODECS, 'weak'));
  const changed = CLASSES.filter((name) => codecs[name] !== before[name]);
  if (changed.length === 0) return;
  const audit = (outcome: 'done' | 'refused' | 'failed'): void => {
    const subject = changed.map((name) => `${name} ${codecs[name]}`).join(', ');
    identity.audit(by, 'recordingCodecsChanged', subject, outcome, { reason });
  };
  if (changed.some((name) => codecs[name] === 'opus')) {
    await Promise.all([archives.refresh(), vaults.refresh()]);
    const obstacles = (await findObstacles(parts)).map(({ code, id }) => `${code} ${id}`.trim());
    if (obstacles.length > 0) {
      audit('refused');
      throw retentionErrors.RETENTION_OPUS_NOT_READY({ obstacles: obstacles.join(', ') });
    }
  }
  try {
    await store.writeOnce(changed.map((name) => planCodec(name, codecs[name], nowOf(clock))));
  } catch (error) {
    // The write may have been committed nevertheless.
    audit('failed');
    throw error;
  }
  audit('done');
}
