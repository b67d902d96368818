/** The codec in which each retention class is recorded (ADR 50). The recorders follow it in the store. */
import { nowOf } from '#cluster/base/clock.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { codecsOf, planCodec, SELECT_CODECS, type RecordingCodecs } from '#cluster/store/recording-codecs.js';
import { CLASSES } from '../keys/model/retention-classes.js';
import type { CodecsView } from './schemas.js';
import type { Parts } from './feature.js';

export async function describeCodecs(parts: Parts): Promise<CodecsView> {
  const { store, archives } = parts;
  const codecs = codecsOf(
    await store.readOnce(SELECT_CODECS, 'weak').catch(() => store.readOnce(SELECT_CODECS, 'none')),
  );
  return {
    codecs,
    revision: revisionOf(codecs),
    nodes: archives.all
      .flatMap(({ id, status }) => (status?.compression ? { nodeId: id, ...status.compression } : []))
      .toSorted((one, other) => one.nodeId.localeCompare(other.nodeId)),
  };
}

/** @throws STORE_... */
export async function changeCodecs(
  parts: Parts,
  by: string,
  codecs: RecordingCodecs,
  reason: string,
): Promise<void> {
  const { store, identity, clock } = parts;
  const before = codecsOf(await store.readOnce(SELECT_CODECS, 'weak'));
  const changed = CLASSES.filter((name) => codecs[name] !== before[name]);
  if (changed.length === 0) return;
  const audit = (outcome: 'done' | 'failed'): void => {
    const subject = changed.map((name) => `${name} ${codecs[name]}`).join(', ');
    identity.audit(by, 'recordingCodecsChanged', subject, outcome, { reason });
  };
  try {
    await store.writeOnce(changed.map((name) => planCodec(name, codecs[name], nowOf(clock))));
  } catch (error) {
    // The write may have been committed nevertheless.
    audit('failed');
    throw error;
  }
  audit('done');
}
