/**
 * What root does at a console in place of two people. Each act is stored as a pending approval, so it reaches every
 * panel without a quorum, and raises an alarm until another person has reviewed it.
 */
import { requestErrors } from '#cluster/base/request-errors.js';
import { OVERRIDE_ID_PREFIX, type ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { planRequest, saveApproval } from '#web-admin/auth/approvals.js';
import { listConfirmers } from '#web-admin/auth/confirmations.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';

/** A review does not expire in practice. */
const OPEN_HOURS = 100 * 365 * 24;

interface Override {
  /** The words after `wardline`. */
  readonly command: string;
  /** As typed, and unverified: the person who acts, then any witnesses. */
  readonly names: readonly string[];
  /** The account that the act confirms. */
  readonly accountId?: string;
}

/** Runs `work` as one person's act. If it succeeds, audits the act and raises the alarm. */
export async function overrideAtConsole<T>(
  identity: Identity,
  { command, names, accountId = '' }: Override,
  work: (by: string) => Promise<T>,
): Promise<T> {
  const [by = '', ...witnesses] = names.map((name) => name.trim());
  if (by === '') throw requestErrors.PANEL_BAD_REQUEST({ problem: '--by must be your username or name' });
  const result = await work(by);
  const flags = [`--by "${by}"`, ...witnesses.map((name) => `--confirmed-by "${name}"`)];
  const request = { kind: 'consoleOverride', subject: `wardline ${command} ${flags.join(' ')}` } as const;
  const record = planRequest(identity, CONSOLE_ACTOR, { ...request, reason: '', hours: OPEN_HOURS });
  const { cache } = identity.options;
  const actor =
    cache.findByName(by) ??
    cache.accounts.find(({ displayName }) => displayName.toLowerCase() === by.toLowerCase());
  const approvalId = `${OVERRIDE_ID_PREFIX}${record.approvalId}`;
  const details = { ...record.details, actorId: actor?.accountId ?? '', accountId };
  saveApproval(identity, { ...record, approvalId, details });
  identity.audit(CONSOLE_ACTOR, 'consoleOverride', approvalId, 'done', request);
  return result;
}

export function listOpenOverrides({ options }: Identity): readonly ApprovalRecord[] {
  return options.cache.approvals.filter(
    ({ kind, state }) => kind === 'consoleOverride' && state === 'pending',
  );
}

/**
 * Returns the accounts that cannot review an act: the actor's, and those whose confirmation at the console is itself
 * unreviewed. The latter may if no other reviewer exists, as in a two-person clinic.
 */
export function listInterested(identity: Identity, { details }: ApprovalRecord): readonly string[] {
  const { actorId = '' } = details;
  const all = [actorId, ...listOpenOverrides(identity).map((one) => one.details['accountId'] ?? '')];
  return listConfirmers(identity).some(({ accountId }) => !all.includes(accountId)) ? all : [actorId];
}
