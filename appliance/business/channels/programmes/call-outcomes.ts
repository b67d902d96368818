/** Stores how a call has ended, with what follows from it. */
import { nowOf } from '#cluster/base/clock.js';
import type { Statement } from '#cluster/store/store-port.js';
import { planReport } from '../call-lists/callee-reports.js';
import { planOptOut } from '../sms/opt-outs.js';
import { planEnd, type Contact } from './contact-store.js';
import { decideAfterCall, type CallOutcome } from './model/after-call.js';
import { planNurseTask, type TaskReason } from './nurse-tasks.js';
import type { ProgrammeParts } from './parts.js';

const TASKS = ['unconfirmedFlag', 'doubt', 'wrongNumber', 'died'] as const satisfies readonly TaskReason[];

/** An agent's call. `by` is the account name. */
interface Dialled {
  readonly number: string;
  readonly by: string;
}

/** The HIS may have changed the patient's number since the call began. */
async function findCalledNumber(
  { store, dataKey }: ProgrammeParts,
  contact: Contact,
): Promise<string | undefined> {
  const [row] = await store.read(['SELECT sealed FROM outbound_calls WHERE id = ?', contact.deliveryId]);
  return (
    row && (JSON.parse(dataKey.decrypt('outbound_calls.sealed', row.sealed)) as { number: string }).number
  );
}

async function planEnds(
  parts: ProgrammeParts,
  contact: Contact,
  outcome: CallOutcome,
  dialled: Dialled | undefined,
): Promise<readonly Statement[]> {
  const number = dialled?.number ?? (await findCalledNumber(parts, contact));
  const nowWallMs = nowOf(parts.clock);
  const declined = planEnd(contact.enrolmentId, 'declined', nowWallMs);
  if (outcome === 'declined') return declined;
  if (outcome === 'doNotCall')
    return [...declined, ...(number ? planOptOut(parts, number, true, dialled ?? {}) : [])];
  if (outcome !== 'died' && outcome !== 'wrongNumber') return [];
  const phoneKey = (await parts.patients.load())
    ? parts.his.outreach.keys.findPhoneKey(number ?? '')
    : undefined;
  const id = `${contact.deliveryId ?? contact.id} ${String(contact.agentAttempts)} ${outcome}`;
  return [planReport(id, contact.patientRef, outcome, nowWallMs, phoneKey)];
}

/**
 * Safe to repeat.
 * @param note What was heard, for the nurse.
 * @throws STORE_REFUSED if the contact has changed since it was read.
 */
export async function finishCall(
  parts: ProgrammeParts,
  contact: Contact,
  outcome: CallOutcome,
  note = '',
  dialled?: Dialled,
): Promise<void> {
  const reason = TASKS.find((one) => one === outcome);
  const task = reason && (await planNurseTask(parts, contact, reason, note));
  await parts.store.write([
    parts.contacts.planSave({
      ...contact,
      ...decideAfterCall(contact, outcome, nowOf(parts.clock)),
      // The person who answers the next call is verified again.
      sessionHash: null,
      sessionUntilWallMs: 0,
      ticketId: task?.ticketId ?? contact.ticketId,
    }),
    ...(task?.statements ?? []),
    ...(await planEnds(parts, contact, outcome, dialled)),
  ]);
}
