/** The patients whom agents call. An agent sees one patient at a time, and the plan only after the verification. */
import { nowOf } from '#cluster/base/clock.js';
import { DONE, type Handlers, type ParamsOf } from '#cluster/base/contract.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { FollowUpContract, FollowUpTask } from '#cluster/contracts/follow-up.js';
import { CHECK_SUBJECT, isAgentsWord } from '../../patients/tasks/model/results.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { admitContacts } from '../contact-limit/contact-limit.js';
import { answer, decline, findCurrent, stepOf, verify, type Respondent } from './answers.js';
import { retryIfChanged, type Contact } from './contact-store.js';
import { findOption } from './model/questionnaire.js';
import { contactHoursAt } from './model/schedule.js';
import type { FollowUpParts } from './parts.js';
import { readFollowUpSettings } from './settings.js';
import { followUpHints } from './model/hints.js';

type Agent = ParamsOf<FollowUpContract['followUpCalls']>;
type TaskRequest = ParamsOf<FollowUpContract['dialFollowUpCall']>;
type FinishRequest = ParamsOf<FollowUpContract['finishFollowUpCall']>;

const RESERVATION_MS = 30 * MINUTE_MS;
const RETRY_MS = 2 * HOUR_MS;
const ATTEMPTS_MAX = 3;
/** Bounds one request if the contact limit holds back many patients in a row. */
const TAKE_ATTEMPTS = 20;
/** The parameters are the time and the agent's departments. A patient who is answering by link is left alone. */
const IS_DUE = `agent_due_wall_ms <= ?1 AND session_until_wall_ms <= ?1 AND +expires_wall_ms > ?1 AND end_reason IS NULL
  AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))`;
const COUNT_DUE = `SELECT COUNT(*) AS due FROM follow_up_contacts
  CROSS JOIN follow_up_enrolments e ON e.id = enrolment_id WHERE ${IS_DUE}`;

const respondentOf = ({ agent }: Agent): Respondent => ({ channel: 'agent', secret: agent, language: 'zh' });
const scopeOf = ({ departments }: Agent): string | null => (departments ? JSON.stringify(departments) : null);

async function isQuiet(parts: FollowUpParts): Promise<boolean> {
  const nowWallMs = nowOf(parts.clock);
  return contactHoursAt(await readFollowUpSettings(parts), nowWallMs, parts.timeZone).fromWallMs > nowWallMs;
}

function findReserved(parts: FollowUpParts, request: Agent): Promise<Contact | undefined> {
  const condition =
    'agent = ?1 AND (?2 IS NULL OR department IN (SELECT value FROM json_each(?2))) ORDER BY c.id';
  return findCurrent(parts, condition, request.agent, scopeOf(request));
}

/** Runs work on the agent's own task. @throws PANEL_NOT_FOUND */
function withTask<Result>(
  parts: FollowUpParts,
  request: TaskRequest,
  work: (contact: Contact) => Promise<Result>,
): Promise<Result> {
  return retryIfChanged(async () => {
    const contact = await findReserved(parts, request);
    if (contact?.id !== request.id)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'follow-up call', id: request.id });
    return work(contact);
  });
}

async function describe(parts: FollowUpParts, contact: Contact, request: Agent): Promise<FollowUpTask> {
  const followed = await parts.patients.findContacted(contact);
  const step = stepOf(contact, respondentOf(request), nowOf(parts.clock));
  const task = {
    id: contact.id,
    name: followed?.patient.name ?? '',
    number: followed?.number ?? '',
    department: contact.plan.department,
    attempts: contact.agentAttempts,
    hasTwin: followed !== undefined && (await parts.patients.hasTwin(followed)),
    step: step.kind,
  };
  if (step.kind !== 'question') return task;
  const { id, texts, options } = step.question;
  return {
    ...task,
    planName: contact.plan.name,
    question: { id, texts, options: options.map((one) => one.texts) },
  };
}

async function take(parts: FollowUpParts, request: Agent): Promise<string | null> {
  const { contacts, patients, clock } = parts;
  const reserved = await findReserved(parts, request);
  if (reserved !== undefined || (await isQuiet(parts))) return reserved?.id ?? null;
  for (let attempt = 0; attempt < TAKE_ATTEMPTS; attempt += 1) {
    const contact = await contacts.find(
      `${IS_DUE} ORDER BY agent_due_wall_ms LIMIT 1`,
      nowOf(clock),
      scopeOf(request),
    );
    if (contact === undefined) break;
    const { ref: patientRef = contact.patientRef, number = '' } =
      (await patients.findContacted(contact)) ?? {};
    const key = `follow-up ${contact.id} agent ${String(contact.agentAttempts)}`;
    const freeWallMs = (await admitContacts(parts, [{ key, patientRef, number }])).get(key);
    if (freeWallMs === undefined) {
      await contacts.save({
        ...contact,
        agent: request.agent,
        agentDueWallMs: nowOf(clock) + RESERVATION_MS,
      });
      return contact.id;
    }
    await contacts.save({ ...contact, agent: null, problem: 'contactLimit', agentDueWallMs: freeWallMs });
  }
  return null;
}

/** Ends the agent's verification too, so that the person who answers the next call is asked again. */
function decideFinish(contact: Contact, { result }: FinishRequest, nowWallMs: number): Contact {
  const released = { ...contact, agent: null, sessionHash: null, sessionUntilWallMs: 0 };
  if (contact.state !== 'open' || result === 'declined') return released;
  if (result === 'release') return { ...released, agentDueWallMs: nowWallMs };
  const agentAttempts = contact.agentAttempts + 1;
  const isRetried = result === 'noAnswer' && agentAttempts < ATTEMPTS_MAX;
  return {
    ...released,
    agentAttempts,
    problem: result,
    agentDueWallMs: isRetried ? nowWallMs + RETRY_MS : null,
  };
}

/** Takes the patient off the agents' list, and asks a supervisor to check the result. The plan continues. */
async function askSupervisor(parts: FollowUpParts, contact: Contact, request: FinishRequest): Promise<void> {
  const { store, contacts, patients, dataKey, clock } = parts;
  const { result, supervisor } = request;
  const followed = await patients.findContacted(contact);
  const claim =
    result === 'declined'
      ? '患者拒绝随访 declines the follow-up'
      : '随访号码错误 wrong number for the follow-up';
  const ticket = planOpenTicket(dataKey, await loadSla(parts), {
    ticketId: `check-${contact.id}`,
    type: 'request',
    priority: 'high',
    assignee: supervisor?.accountId,
    department: supervisor?.departmentId ?? contact.plan.department,
    channel: 'call',
    patientRef: followed?.ref,
    phone: followed?.number ?? '',
    subject: CHECK_SUBJECT,
    description: `${followed?.patient.name ?? ''} (${claim})`,
    createdBy: '',
    createdWallMs: nowOf(clock),
  });
  const finished = { ...decideFinish(contact, request, nowOf(clock)), agentDueWallMs: null };
  await store.write([contacts.planSave(finished), ticket]);
}

export function agentHandlers(parts: FollowUpParts): Omit<Handlers<FollowUpContract>, 'patientNames'> {
  const { store, his, contacts, patients, clock } = parts;
  return {
    followUpCalls: async (request) => {
      const contact = await findReserved(parts, request);
      const [row] = await store.readLatest([COUNT_DUE, nowOf(clock), scopeOf(request)]);
      const task = contact === undefined ? null : await describe(parts, contact, request);
      return { due: Number(row?.due), isQuiet: await isQuiet(parts), task };
    },
    takeFollowUpCall: async (request) => {
      await his.outreach.indexMessages();
      return { id: await retryIfChanged(() => take(parts, request)) };
    },
    dialFollowUpCall: async (request) => {
      await his.outreach.indexMessages();
      return withTask(parts, request, async (contact) => {
        const isOpen = contact.state === 'open' && contact.endReason === null && !(await isQuiet(parts));
        if (!isOpen) throw badField('id', 'the patient must not be called now', followUpHints.closeTask.en);
        // Another member of the family may pick up this time.
        const agentDueWallMs = nowOf(clock) + RESERVATION_MS;
        await contacts.save({ ...contact, sessionHash: null, sessionUntilWallMs: 0, agentDueWallMs });
        return { number: (await patients.findContacted(contact))?.number ?? '' };
      });
    },
    verifyFollowUpCall: (request) =>
      withTask(parts, request, async (contact) => {
        const after = await verify(parts, contact, respondentOf(request), request.digits);
        const isVerified = stepOf(after, respondentOf(request), nowOf(clock)).kind === 'question';
        return { isVerified, patientRef: contact.patientRef };
      }),
    answerFollowUpCall: (request) =>
      withTask(parts, request, async (contact) => {
        const step = stepOf(contact, respondentOf(request), nowOf(clock));
        if (step.kind === 'identify' || step.kind === 'locked' || step.kind === 'closed')
          throw badField('value', 'the answer was not saved', followUpHints.verifyAgain.en);
        const question = step.kind === 'question' ? step.question : undefined;
        if (
          question?.id === request.questionId &&
          question.options.length > 0 &&
          !findOption(question, request.value)
        )
          throw badField('value', 'is not an option', requestHints.listedValue.en);
        await answer(parts, contact, respondentOf(request), request);
        return DONE;
      }),
    finishFollowUpCall: (request) =>
      withTask(parts, request, async (contact) => {
        // A patient whom the agent has verified has spoken, on whichever phone.
        const isVerified = stepOf(contact, respondentOf(request), nowOf(clock)).kind === 'question';
        if (isAgentsWord(request.result, request.callId !== undefined || isVerified)) {
          await askSupervisor(parts, contact, request);
          return { isAgentsWord: true };
        }
        if (request.result === 'declined' && contact.endReason === null) await decline(parts, contact);
        await contacts.save(
          decideFinish((await contacts.find('c.id = ?', contact.id)) ?? contact, request, nowOf(clock)),
        );
        return { isAgentsWord: false };
      }),
  };
}
