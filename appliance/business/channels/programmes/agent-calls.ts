/** Supplies the patients whom agents call to the call lists, and their questionnaire. The plan is shown only after the verification. */
import { nowOf } from '#cluster/base/clock.js';
import { DONE, type Handlers } from '#cluster/base/contract.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { ListAgent } from '#cluster/contracts/call-lists.js';
import type { ProgrammeContract, ProgrammeTask } from '#cluster/contracts/programmes.js';
import { HOLDS_INVITATIONS } from '#cluster/dr/held-work.js';
import { questionHints } from '#cluster/schema/question-hints.js';
import { findValue } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { AgentResult } from '#cluster/schema/campaign-states.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { readClinicMap } from '../../patients/access/clinic-map.js';
import type { CallListSupplier, HeldPatient, Outcome } from '../call-lists/supplier.js';
import { admitContacts } from '../contact-limit/contact-limit.js';
import { answer, decline, findCurrent, verify } from './answers.js';
import { finishCall } from './call-outcomes.js';
import type { CallOutcome } from './model/after-call.js';
import { isRated } from './model/anonymity.js';
import { stepOf, type Respondent } from './model/step.js';
import type { Contact } from './contact-store.js';
import { programmeHints } from './model/hints.js';
import { isClinical, maySkip } from './model/plan.js';
import { contactHoursAt } from './model/schedule.js';
import { closeAsDuplicate, readOverlap } from './overlaps.js';
import type { ProgrammeParts } from './parts.js';
import { readProgrammeSettings } from './settings.js';

const RETRY_MS = 2 * HOUR_MS;
const ATTEMPTS_MAX = 3;
/** The results that have the effect of the same words said to an automatic call. */
const CALL_OUTCOMES: Partial<Record<AgentResult, CallOutcome>> = {
  wrongNumber: 'wrongNumber',
  doNotContact: 'doNotCall',
  deceased: 'died',
};
const IN_SCOPE = '(?2 IS NULL OR department IN (SELECT value FROM json_each(?2)))';
/** The parameters are the time and the agent's departments. A patient who is answering by link is left alone. */
const IS_DUE = `agent_due_wall_ms <= ?1 AND session_until_wall_ms <= ?1 AND +expires_wall_ms > ?1 AND end_reason IS NULL
  AND ${IN_SCOPE} AND NOT ${HOLDS_INVITATIONS}`;
const COUNT_DUE = `SELECT COUNT(*) AS due FROM follow_up_contacts
  CROSS JOIN follow_up_enrolments e ON e.id = enrolment_id WHERE ${IS_DUE}`;
/** The person who answers the next call is verified again. */
const UNVERIFIED = { sessionHash: null, sessionUntilWallMs: 0 };

const respondentOf = ({ agent }: ListAgent): Respondent => ({
  channel: 'agent',
  secret: agent,
  language: 'zh',
});
const scopeOf = ({ departments }: ListAgent): string | null =>
  departments ? JSON.stringify(departments) : null;

async function isQuiet(parts: ProgrammeParts): Promise<boolean> {
  const nowWallMs = nowOf(parts.clock);
  return contactHoursAt(await readProgrammeSettings(parts), nowWallMs, parts.timeZone).fromWallMs > nowWallMs;
}

function findReserved(parts: ProgrammeParts, agent: ListAgent): Promise<Contact | undefined> {
  return findCurrent(parts, `agent = ?1 AND ${IN_SCOPE} ORDER BY c.id`, agent.agent, scopeOf(agent));
}

function decideFinish(contact: Contact, { result, isUnproven }: Outcome, nowWallMs: number): Contact {
  const released = { ...contact, ...UNVERIFIED, agent: null };
  if (contact.state !== 'open') return released;
  if (result === undefined) return { ...released, agentDueWallMs: nowWallMs };
  if (result !== 'noAnswer' && result !== 'wrongNumber')
    return isUnproven ? { ...released, agentDueWallMs: null } : released;
  const agentAttempts = contact.agentAttempts + 1;
  const isRetried = result === 'noAnswer' && agentAttempts < ATTEMPTS_MAX;
  return {
    ...released,
    agentAttempts,
    problem: result,
    agentDueWallMs: isRetried ? nowWallMs + RETRY_MS : null,
  };
}

async function findHeld(parts: ProgrammeParts, agent: ListAgent): Promise<HeldPatient | undefined> {
  const { contacts, patients, clock } = parts;
  const contact = await findReserved(parts, agent);
  if (contact === undefined) return undefined;
  const { department } = contact.plan;
  const followed = await patients.findContacted(contact);
  const name = followed?.patient.name ?? '';
  const step = stepOf(contact, respondentOf(agent), nowOf(clock)).kind;
  const mayCall = step === 'identify' || step === 'question';
  const lastResult = step === 'locked' ? 'wrongNumber' : 'release';
  return {
    task: {
      kind: 'followUp',
      id: contact.id,
      departmentId: department,
      number: followed?.number ?? '',
      name,
      attempts: contact.agentAttempts,
      bar: null,
      mayCall,
      results: mayCall
        ? ['noAnswer', 'wrongNumber', 'declined', 'doNotContact', 'deceased', 'release']
        : [lastResult],
    },
    isVerified: step === 'question' && isClinical(contact.plan),
    describe: () =>
      Promise.resolve({
        patientRef: followed?.ref,
        department,
        description: name,
        declined: '患者拒绝随访 declines the follow-up',
      }),
    async renew(agentDueWallMs) {
      if (!mayCall || (await isQuiet(parts))) return false;
      await contacts.save({ ...contact, ...UNVERIFIED, agentDueWallMs });
      return true;
    },
    async finish(outcome) {
      const said = outcome.result && CALL_OUTCOMES[outcome.result];
      // After too many failed checks, a wrong number is the only result, and says nothing about the number.
      if (said !== undefined && !outcome.isUnproven && mayCall) {
        // The count tells this report from an earlier one that was withdrawn.
        const released = {
          ...decideFinish(contact, outcome, nowOf(clock)),
          agentAttempts: contact.agentAttempts + 1,
        };
        return finishCall(parts, released, said, '', { number: followed?.number ?? '', by: agent.agent });
      }
      const hasDeclined = outcome.result === 'declined' && !outcome.isUnproven;
      if (hasDeclined) await decline(parts, contact);
      const current = hasDeclined ? await contacts.find('c.id = ?', contact.id) : contact;
      await contacts.save(decideFinish(current ?? contact, outcome, nowOf(clock)));
    },
  };
}

/** All plans share one list. */
export function supplyContacts(parts: ProgrammeParts): CallListSupplier {
  const { store, contacts, patients, clock } = parts;
  return {
    async list(agent) {
      const [row] = await store.readLatest([COUNT_DUE, nowOf(clock), scopeOf(agent)]);
      return [{ kind: 'followUp', id: 'due', due: Number(row?.due), isQuiet: await isQuiet(parts) }];
    },
    findHeld: (agent) => findHeld(parts, agent),
    async tryNext(_, agent, untilWallMs) {
      const condition = `${IS_DUE} ORDER BY agent_due_wall_ms LIMIT 1`;
      const contact = await findCurrent(parts, condition, nowOf(clock), scopeOf(agent));
      if (contact === undefined) return false;
      // The clinic map may have changed since the programme was saved.
      if (
        !isClinical(contact.plan) &&
        isRated(await readClinicMap(parts), contact.plan, contact.plan.department)
      ) {
        await contacts.save({ ...contact, agent: null, agentDueWallMs: null });
        return true;
      }
      if ((await readOverlap(parts, contact)).verdict === 'answered') {
        await contacts.save(closeAsDuplicate(contact));
        return true;
      }
      const { ref: patientRef = contact.patientRef, number = '' } =
        (await patients.findContacted(contact)) ?? {};
      const key = `follow-up ${contact.id} agent ${String(contact.agentAttempts)}`;
      const freeWallMs = (await admitContacts(parts, [{ key, patientRef, number }])).get(key);
      await contacts.save(
        freeWallMs === undefined
          ? { ...contact, agent: agent.agent, agentDueWallMs: untilWallMs }
          : { ...contact, agent: null, problem: 'contactLimit', agentDueWallMs: freeWallMs },
      );
      return true;
    },
  };
}

/** Runs work on the agent's own task. @throws PANEL_NOT_FOUND */
function withTask<Result>(
  parts: ProgrammeParts,
  request: ListAgent & { readonly id: string },
  work: (contact: Contact) => Promise<Result>,
): Promise<Result> {
  return retryIfChanged(async () => {
    const contact = await findReserved(parts, request);
    if (contact?.id !== request.id)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'follow-up call', id: request.id });
    return work(contact);
  });
}

async function describe(parts: ProgrammeParts, contact: Contact, agent: ListAgent): Promise<ProgrammeTask> {
  const followed = await parts.patients.findContacted(contact);
  const step = stepOf(contact, respondentOf(agent), nowOf(parts.clock));
  const task = {
    id: contact.id,
    hasTwin: followed !== undefined && (await parts.patients.hasTwin(followed)),
    step: step.kind,
  };
  return step.kind === 'question' ? { ...task, planName: contact.plan.name, question: step.question } : task;
}

export function questionnaireHandlers(
  parts: ProgrammeParts,
): Omit<Handlers<ProgrammeContract>, 'patientNames' | 'enrolPatients'> {
  const { clock } = parts;
  return {
    followUpCall: async (agent) => {
      const contact = await findReserved(parts, agent);
      return { task: contact === undefined ? null : await describe(parts, contact, agent) };
    },
    verifyFollowUpCall: (request) =>
      withTask(parts, request, async (contact) => {
        const after = await verify(parts, contact, respondentOf(request), request.digits);
        const isVerified = stepOf(after, respondentOf(request), nowOf(clock)).kind === 'question';
        return { isVerified, patientRef: contact.patientRef };
      }),
    followUpNumber: (request) =>
      withTask(parts, request, async (contact) => ({
        number: (await parts.patients.findContacted(contact))?.number ?? '',
      })),
    answerFollowUpCall: (request) =>
      withTask(parts, request, async (contact) => {
        const step = stepOf(contact, respondentOf(request), nowOf(clock));
        if (step.kind === 'identify' || step.kind === 'locked' || step.kind === 'closed')
          throw badField('value', 'the answer was not saved', programmeHints.verifyAgain.en);
        const question =
          step.kind === 'question' && step.question.id === request.questionId ? step.question : undefined;
        const isSkipped = question !== undefined && request.value === '' && maySkip(contact.plan, question);
        if (question !== undefined && !isSkipped && findValue(question, request.value) === undefined)
          throw badField('value', 'does not answer the question', programmeHints.possibleAnswer.en);
        const { answers } = await answer(parts, contact, respondentOf(request), request);
        if (answers.length < contact.answers.length)
          throw badField('value', 'contradicts the previous answer', questionHints.pressure.en);
        return DONE;
      }),
  };
}
