/**
 * An agent's command is executed by the node that dispatches the seat or has its call. Either may be moving here after
 * a partner failure, so both nodes are retried until one succeeds or the timeout rules out a takeover.
 */
import type { Clock } from '#cluster/base/clock.js';

/** A takeover completes in a fraction of this time. */
const COMMAND_TIMEOUT_MS = 2000;
const RETRY_MS = 100;
/** Outcomes after which the other node may still be able to execute the command. */
const NOT_HERE = ['notNow', 'noCall'];

export interface CommandTargets {
  /**
   * Executes the command locally.
   * @returns The prompt to play to the agent.
   */
  readonly here: () => Promise<string>;
  /**
   * Executes the command on the partner.
   * @returns The prompt, or undefined if the partner does not respond.
   */
  readonly atPartner: () => Promise<string | undefined>;
  /** Asks the partner first, because this node might apply the command to a less important call of the seat. */
  readonly isPartnerFirst?: boolean;
  readonly clock: Clock;
}

/**
 * Executes a command on whichever node can. Retrying is safe, except that a wrong PIN counts twice. Rejects if `here`
 * or `atPartner` does.
 * @returns The prompt to play to the agent.
 */
export async function executeCommand(targets: CommandTargets): Promise<string> {
  const { here, atPartner, isPartnerFirst = false, clock } = targets;
  const first = isPartnerFirst ? await atPartner() : undefined;
  if (first !== undefined && !NOT_HERE.includes(first)) return first;
  const untilMs = clock.monotonicMs() + COMMAND_TIMEOUT_MS;
  for (;;) {
    const outcome = await here();
    if (!NOT_HERE.includes(outcome)) return outcome;
    const elsewhere = await atPartner();
    // If a responsive partner also finds no call, there is none.
    if (elsewhere !== undefined && elsewhere !== 'notNow') return elsewhere;
    if (clock.monotonicMs() >= untilMs) return outcome;
    await clock.sleep(RETRY_MS);
  }
}
