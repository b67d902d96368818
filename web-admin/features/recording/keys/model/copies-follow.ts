/** Decides whether every copy of the recordings has their present key packets. Pure. */
import type { RecorderStatus } from '#cluster/contracts/recorder.js';
import type { TargetStatus } from '#ops/backup/target/target-status.js';

export interface CopyFacts {
  /** Undefined for a recorder that does not respond. */
  readonly recorders: readonly (Pick<RecorderStatus, 'alarms' | 'backlog'> | undefined)[];
  /** Undefined without a backup target. */
  readonly target: Pick<TargetStatus, 'checkedWallMs' | 'failure' | 'kinds'> | undefined;
  /** No key packet has been replaced since then. A backlog that began later has only new recordings. */
  readonly sinceWallMs: number;
  readonly nowWallMs: number;
}

export function haveCopiesFollowed({ recorders, target, sinceWallMs, nowWallMs }: CopyFacts): boolean {
  const areReplicated = recorders.every(
    (status) =>
      status !== undefined &&
      !status.alarms.some(({ code }) => code === 'recordingIndexBehind') &&
      status.backlog.every(({ parts, oldestAgeMs }) => parts === 0 || nowWallMs - oldestAgeMs > sinceWallMs),
  );
  if (!areReplicated || target === undefined) return areReplicated;
  return (
    target.failure === null &&
    target.checkedWallMs > sinceWallMs &&
    target.kinds.every(({ oldestWallMs }) => (oldestWallMs ?? Infinity) > sinceWallMs)
  );
}
