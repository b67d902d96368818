/**
 * Applies a network change, waits for its confirmation, and undoes it without one. It runs in wardline-network.service
 * and needs only the local disk. systemd starts it again after a crash and at boot, and it then undoes the change.
 */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { AddressFault } from '#cluster/contracts/addresses.js';
import type { ChangeFiles, ChangeProgress, ChangeRequest, StoredChange } from './change-files.js';
import type { NetworkPort } from './network-port.js';

export interface NetworkJobOptions {
  readonly files: ChangeFiles;
  readonly machine: NetworkPort;
  /** The time since boot, which all processes share. */
  readonly readUptimeMs: () => number;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_MS = 250;
const REQUEST_AGE_MS_MAX = 120_000;

/** Whether a crash or a power loss came between a request and its job, so that its user is no longer waiting. */
export function isAbandoned({ request, progress }: StoredChange, nowWallMs: number): boolean {
  return progress === undefined && nowWallMs - request.startedWallMs > REQUEST_AGE_MS_MAX;
}

function toFault(error: unknown, problem: string): AddressFault {
  if (isOperatingError(error) && error.code === 'NETWORK_NO_GATEWAY')
    return { kind: 'noGateway', subject: String(error.details['gateway']) };
  if (isOperatingError(error) && error.code === 'NETWORK_ADDRESS_IN_USE')
    return { kind: 'inUse', subject: String(error.details['address']) };
  return { kind: 'failed', subject: problem };
}

/** Returns what to restore, and why, in case the verdict is not to keep the change. */
async function runTrial(options: NetworkJobOptions, request: ChangeRequest): Promise<ChangeProgress> {
  const { files, machine, readUptimeMs, clock } = options;
  let before: ChangeProgress['before'];
  try {
    const tried = request.trial && { files: {}, trial: request.trial };
    const plan = tried === undefined ? await machine.plan(request.settings) : { before: tried, after: tried };
    await files.saveProgress({ phase: 'applying', before: plan.before });
    before = plan.before;
    await machine.apply(plan);
    const deadlineUptimeMs = readUptimeMs() + 1000 * request.confirmSeconds;
    await files.saveProgress({ phase: 'waiting', before, deadlineUptimeMs });
    while (readUptimeMs() < deadlineUptimeMs) {
      if ((await files.findCurrent())?.verdict !== undefined)
        return { phase: 'undoing', before, reason: 'requested' };
      await clock.sleep(POLL_MS);
    }
    return { phase: 'undoing', before, reason: 'unconfirmed' };
  } catch (error) {
    const problem = describeErrorChain(error).slice(0, 1000);
    const fault = toFault(error, problem);
    const reason = fault.kind === 'noGateway' ? 'noGateway' : 'failed';
    return { phase: 'undoing', before, reason, problem, fault };
  }
}

/** Ends the current change, if there is one. If it rejects, run it again. */
export async function runNetworkJob(options: NetworkJobOptions): Promise<void> {
  const { files, machine, clock, log } = options;
  const change = await files.findCurrent();
  if (change === undefined) return;
  const { request, progress } = change;
  if (progress?.phase === 'kept' || progress?.phase === 'undone') return files.close();
  const isNew = progress === undefined && !isAbandoned(change, clock.wallMs());
  const undoing: ChangeProgress = isNew
    ? await runTrial(options, request)
    : { reason: 'interrupted', ...progress, phase: 'undoing' };

  // A full disk must not prevent the undo. It prevents a confirmation too.
  await files.proposeVerdict('undo').catch(() => undefined);
  const { changeId } = request;
  if ((await files.findCurrent())?.verdict === 'keep') {
    await files.saveProgress({ phase: 'kept' });
    log.info({ changeId }, 'network change confirmed');
  } else {
    const { before, ...outcome } = undoing;
    await files.saveProgress(undoing).catch(() => undefined);
    if (before !== undefined) await machine.restore(before);
    await files.saveProgress({ ...outcome, phase: 'undone' });
    log.warn({ changeId, reason: outcome.reason, problem: outcome.problem }, 'network change undone');
  }
  await files.close();
}
