/** The exceptions of a programme. Each is a ticket, which puts it on the task list of the responsible department. */
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { progressOf, type Progress } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { AnswerLevel } from '#cluster/schema/questionnaire-codes.js';
import type { Statement } from '#cluster/store/store-port.js';
import { readClinicMap } from '../../patients/access/clinic-map.js';
import { TEXT_LENGTH_MAX } from '../../patients/tickets/model/ticket-rules.js';
import { planOpenTicket, type NewTicket } from '../../patients/tickets/open-ticket.js';
import { loadParties } from '../../patients/tickets/parties.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { findTicket, planEvent } from '../../patients/tickets/ticket-store.js';
import type { Respondent } from './model/step.js';
import type { Contact } from './contact-store.js';
import { findConfidant, isRated, listRated } from './model/anonymity.js';
import { isClinical } from './model/plan.js';
import { CAUTION, LOW_SCORE, TASKS, TO_REVIEW, WITHHELD } from './model/ticket-texts.js';
import type { ProgrammeParts } from './parts.js';

export interface PlannedTask {
  readonly ticketId: string;
  readonly statements: readonly Statement[];
}

const MARKS: Readonly<Record<AnswerLevel, string>> = { normal: '', worrying: '⚠ ', emergency: '‼ ' };
export type TaskReason = keyof typeof TASKS;

/** Violates NOT NULL if staff have edited the description meanwhile. */
const REDESCRIBE = `UPDATE tickets SET description = iif(description = ?4, ?1, NULL), changed_wall_ms = MAX(?2, changed_wall_ms + 1)
  WHERE ticket_id = ?3`;

const headOf = ({ timeZone }: ProgrammeParts, { plan, opensWallMs }: Contact): string =>
  `${plan.name} · ${dayOf(opensWallMs, timeZone)}`;

/** @param showsOpinion The ticket has something that the patient has said about the service. */
async function planTicket(
  parts: ProgrammeParts,
  contact: Contact,
  ticket: Pick<NewTicket, 'ticketId' | 'type' | 'priority' | 'subject' | 'description'>,
  showsOpinion: boolean,
) {
  const { plan } = contact;
  const [followed, findDueTimes] = await Promise.all([parts.patients.findContacted(contact), loadSla(parts)]);
  // Only a complaint reads the ticket settings, so that an emergency never depends on them.
  const rule = ticket.type === 'complaint' ? await loadParties(parts) : undefined;
  const map = showsOpinion && !isClinical(plan) ? await readClinicMap(parts) : undefined;
  const confidant = map === undefined ? plan.department : findConfidant(map, plan);
  // The complaints office sees every complaint, so it must not be a rated department either.
  const isWithheld = confidant === undefined || (map !== undefined && isRated(map, plan, rule?.office ?? ''));
  const department = confidant ?? plan.department;
  const statement = planOpenTicket(parts.dataKey, findDueTimes, {
    ...ticket,
    department,
    ...rule?.partiesOf({ ...ticket, department }),
    ...(isWithheld
      ? { phone: '', description: WITHHELD }
      : {
          patientRef: followed?.ref,
          phone: followed?.number ?? '',
          ratedDepartments: map === undefined ? [] : listRated(map, plan),
        }),
    channel: 'followUp',
    createdBy: '',
    createdWallMs: nowOf(parts.clock),
  });
  return { statement, followed };
}

export async function planNurseTask(
  parts: ProgrammeParts,
  contact: Contact,
  reason: TaskReason,
  note = '',
): Promise<PlannedTask> {
  const { text, ...task } = TASKS[reason];
  // A death that is reported again after its withdrawal needs another check.
  const attempt = reason === 'died' ? String(contact.agentAttempts) : '';
  const ticketId = `follow-up-${contact.id}-${reason.toLowerCase()}${attempt}`;
  const description = [headOf(parts, contact), text, CAUTION, note]
    .join('\n')
    .trim()
    .slice(0, TEXT_LENGTH_MAX);
  const ticket = { ...task, ticketId, type: 'request', description } as const;
  const { statement } = await planTicket(
    parts,
    contact,
    ticket,
    reason === 'unconfirmedFlag' || reason === 'doubt',
  );
  return { ticketId, statements: [statement] };
}

/** An emergency goes to the responsible department, so that of a satisfaction programme leaves out the other answers. */
function describe(parts: ProgrammeParts, contact: Contact, { lines, level: total }: Progress): string {
  const head = headOf(parts, contact);
  const answers = lines
    .filter(({ level }) => isClinical(contact.plan) || total !== 'emergency' || level === total)
    .map(({ question, answer, level }) => `${MARKS[level]}${question} ${answer}`)
    .join('\n');
  const top = isClinical(contact.plan) || total === 'emergency' ? `${head}\n${CAUTION}` : head;
  return `${top}\n${answers.slice(top.length + 1 - TEXT_LENGTH_MAX)}`;
}

const countFlags = ({ answers }: Contact): number =>
  answers.filter(({ level = 'normal' }) => level !== 'normal').length;

/**
 * Keeps all answers of a flagged questionnaire in its ticket. An emergency opens another ticket, and so does a further
 * flagged answer once a nurse has taken up the first.
 * @param before The contact without the latest answer.
 */
export async function planEscalation(
  parts: ProgrammeParts,
  before: Contact,
  contact: Contact,
  { channel, language }: Respondent,
): Promise<PlannedTask> {
  const { dataKey, clock } = parts;
  // A blood pressure that is asked again repeats the number of answers, and must not meet the ID of its first ticket.
  const firstId = `follow-up-${contact.id}-${String(contact.answers.length)}`;
  const id =
    contact.ticketId?.startsWith(firstId) === true ? `${firstId}-${String(contact.revision)}` : firstId;
  const progress = progressOf(contact.plan, contact.answers);
  const text = describe(parts, contact, progress);
  const isEmergency = progress.level === 'emergency';
  const kind =
    isEmergency || isClinical(contact.plan)
      ? ({
          type: 'followUp',
          priority: isEmergency ? 'urgent' : 'high',
          subject: TO_REVIEW,
        } as const)
      : ({ type: 'complaint', priority: 'normal', subject: LOW_SCORE } as const);
  const earlier =
    contact.ticketId === null || isEmergency ? undefined : await findTicket(parts, contact.ticketId);
  if (
    earlier?.type === kind.type &&
    (earlier.status === 'open' || countFlags(contact) <= countFlags(before))
  ) {
    const ticketId = earlier.ticket_id;
    const described = dataKey.decrypt('tickets.description', earlier.description);
    if (described === WITHHELD) return { ticketId, statements: [] };
    const isUnedited = described === describe(parts, before, progressOf(before.plan, before.answers));
    const update: Statement = isUnedited
      ? [
          REDESCRIBE,
          dataKey.encrypt('tickets.description', text),
          nowOf(clock),
          ticketId,
          earlier.description,
        ]
      : planEvent(parts, ticketId, { eventId: id, actor: '', kind: 'comment', text });
    return { ticketId, statements: [update] };
  }
  const ticket = { ...kind, ticketId: id, description: text };
  const { statement, followed } = await planTicket(parts, contact, ticket, kind.type === 'complaint');
  if (!isEmergency) return { ticketId: id, statements: [statement] };
  const report = await parts.inbox.planEmergencyReport({
    id,
    phone: followed?.number ?? '',
    language,
    text: `${followed?.patient.name ?? ''}\n${text}`,
    // On the other channels the patient is on the phone already.
    callsBack: channel === 'link',
  });
  return { ticketId: id, statements: [statement, ...report] };
}
