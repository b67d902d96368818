/** Decides what a machine does next in an upgrade. Pure. */
import {
  isUnsettled,
  type UpgradeAttempt,
  type UpgradePhase,
  type UpgradeRequest,
} from '#cluster/contracts/upgrade.js';

type Goal = UpgradeRequest['goal'];

/** The phases from which each goal can be reached. */
const STARTS: Readonly<Record<Goal, readonly UpgradePhase[]>> = {
  install: [],
  activate: ['installed'],
  confirm: ['trial'],
  // From `installed` too: the job may be about to switch, so only its answer shows that it will not.
  rollBack: ['installed', 'trial', 'confirmed'],
  finish: ['installed', 'confirmed', 'rolledBack', 'failed'],
};

/** Returns the goal to work on, or undefined if it is reached or cannot be reached. */
export function decideAction(request: UpgradeRequest, attempt: UpgradeAttempt | undefined): Goal | undefined {
  const { goal } = request;
  if (attempt?.attemptId === request.attemptId)
    return STARTS[goal].includes(attempt.phase) ? goal : undefined;
  if (attempt !== undefined && isUnsettled(attempt)) return undefined;
  return goal === 'install' || goal === 'finish' ? goal : undefined;
}
