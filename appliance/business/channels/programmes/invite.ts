/** Handles the contacts that are due: invites the patient by the next channel, closes the contact, or files its answers. */
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { HOLDS_INVITATIONS } from '#cluster/dr/held-work.js';
import { progressOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { isMobileNumber } from '#cluster/rules/sms/model/sms-text.js';
import { admitContacts } from '../contact-limit/contact-limit.js';
import type { SmsDraft } from '../sms/model/sms-draft.js';
import { planEnd, type Contact } from './contact-store.js';
import type { FollowedPatient } from './followed-patients.js';
import { hashLink, tokenOf } from './link-tokens.js';
import { PROGRAMME_CHANNELS, type ContactProblem, type ProgrammeChannel } from './model/codes.js';
import type { Overlap } from './model/decide-overlap.js';
import { isClinical, stepsOf } from './model/plan.js';
import { contactHoursAt, waitsForHoliday } from './model/schedule.js';
import { planNurseTask, type TaskReason } from './nurse-tasks.js';
import { closeAsDuplicate, readOverlap } from './overlaps.js';
import { codeOf, draftInvitation, GREETING } from './patient-texts.js';
import type { ProgrammeParts } from './parts.js';
import type { ProgrammeSettings } from './schemas.js';
import { readProgrammeSettings } from './settings.js';

interface Invitation {
  /** As it is stored once the invitation has been queued. */
  readonly contact: Contact;
  /** As it was read. */
  readonly before: Contact;
  readonly patient: FollowedPatient;
  /** Undefined for an automated call. */
  readonly draft: SmsDraft | undefined;
}

interface Doubts {
  /** The last restore or unmerged promotion. An invitation that was due by then may have been sent. */
  readonly lostWallMs: number;
  readonly isHeld: boolean;
  /** The patients of lists whose records are known to be current. */
  readonly confirmedRefs: ReadonlySet<string>;
}

/** Starts the key of each invitation. The contact's ID and a space follow. */
export const INVITATION_KEY = 'follow-up ';
/** Kept small because a write blocks all others. */
const BATCH = 100;
/** A missing number, gateway or interface may be supplied while the contact is open. */
const RETRY_MS = 2 * HOUR_MS;
const FILING_MS_MAX = 30 * DAY_MS;
const UNSENT = `SELECT id FROM (SELECT id, state, problem FROM sms_messages WHERE id IN ${LISTED}
    UNION ALL SELECT id, state, problem FROM outbound_calls WHERE id IN ${LISTED})
  WHERE state IN ('expired', 'limited') OR problem = 'contactLimit'`;
/** The last promotion whose old site has not been merged, and whether invitations are held. */
const PROMOTED = `SELECT MAX(promoted_wall_ms) AS wallMs /* number | null */, ${HOLDS_INVITATIONS} AS isHeld /* number */
  FROM site_merges WHERE state <> 'merged'`;
const IS_REPLACED = 'SELECT 1 FROM his_removals WHERE ref IN (?, ?) AND person IS NOT NULL AND wall_ms >= ?';

/** Passes the answers of a closed contact to the outbox, in which the contact's ID makes them unique. */
async function file(parts: ProgrammeParts, contact: Contact): Promise<Contact> {
  const { his, patients, store, clock } = parts;
  const { id, planId, version, plan, day, patientRef, enrolledWallMs, expiresWallMs } = contact;
  if (!isClinical(plan)) return { ...contact, dueWallMs: null };
  const followed = await patients.find(patientRef);
  const replaced = await store.read([IS_REPLACED, patientRef, followed?.ref ?? '', enrolledWallMs]);
  if (followed === undefined || replaced.length > 0)
    return { ...contact, problem: 'otherPerson', dueWallMs: null };
  const { lines, score } = progressOf(plan, contact.answers);
  const writeId = await his.writeQuestionnaire(followed.patient, {
    id,
    planId,
    version,
    title: plan.name,
    day,
    answeredWallMs: contact.answeredWallMs ?? nowOf(clock),
    isComplete: contact.state === 'answered',
    score,
    items: lines,
  });
  if (writeId !== undefined) return { ...contact, writeId, problem: null, dueWallMs: null };
  const isRetried = clock.wallMs() < expiresWallMs + FILING_MS_MAX;
  return { ...contact, problem: 'noInterface', dueWallMs: isRetried ? nowOf(clock) + RETRY_MS : null };
}

/** Returns undefined if the gateway, its template or the address of the links is missing. */
async function findDraft(
  parts: ProgrammeParts,
  settings: ProgrammeSettings,
  contact: Contact,
  { number, patient }: FollowedPatient,
): Promise<{ readonly draft: SmsDraft; readonly tokenHash: string } | undefined> {
  const token = tokenOf(parts, contact.id);
  const draft = draftInvitation(settings, contact.plan, { number, name: patient.name }, token);
  if (draft === undefined) return undefined;
  try {
    const text = await parts.sms.preview(draft);
    return { draft, tokenHash: await hashLink(parts, text.includes(token) ? token : codeOf(token)) };
  } catch (error) {
    if (isOperatingError(error, 'SMS_DISABLED') || isOperatingError(error, 'SMS_INVALID')) return undefined;
    throw error;
  }
}

/** Each channel gets a day, or its share of the time that is left. */
function moveTo(contact: Contact, channel: ProgrammeChannel, nowWallMs: number): Contact {
  const steps = stepsOf(contact.plan);
  const step = steps.indexOf(channel) + 1;
  const later = steps.slice(step).filter(Boolean);
  const waitMs = Math.min(DAY_MS, Math.ceil((contact.expiresWallMs - nowWallMs) / (later.length + 1)));
  return {
    ...contact,
    state: 'open',
    step,
    channel,
    problem: null,
    deliveryId: null,
    agentDueWallMs: channel === 'agent' ? nowWallMs : null,
    dueWallMs: nowWallMs + waitMs,
  };
}

const listChannelsLeft = ({ plan, step }: Contact): readonly ProgrammeChannel[] =>
  stepsOf(plan)
    .slice(step)
    .filter((one) => one !== undefined);

const postpone = (contact: Contact, untilWallMs: number): Contact => ({
  ...contact,
  dueWallMs: Math.min(untilWallMs, contact.expiresWallMs),
});

/**
 * The lost site may have invited the patient, and have had the answers. Only a person can find that out, which is worth a
 * call only for clinical questions. A link that was sent still works, because both sites derive the same one.
 */
async function stopInviting(
  parts: ProgrammeParts,
  settings: ProgrammeSettings,
  contact: Contact,
): Promise<Contact> {
  const patient = await parts.patients.findContacted(contact);
  const sms =
    patient && contact.plan.channels.includes('link')
      ? await findDraft(parts, settings, contact, patient)
      : undefined;
  return {
    ...postpone(contact, Infinity),
    state: 'open',
    step: PROGRAMME_CHANNELS.length,
    problem: 'restored',
    tokenHash: contact.tokenHash ?? sms?.tokenHash ?? null,
    ...(isClinical(contact.plan) && {
      channel: 'agent',
      deliveryId: null,
      agentDueWallMs: nowOf(parts.clock),
    }),
  };
}

async function decideInvitation(
  parts: ProgrammeParts,
  settings: ProgrammeSettings,
  contact: Contact,
  { lostWallMs, confirmedRefs }: Doubts,
  { verdict, tried }: Overlap,
): Promise<Contact | Invitation> {
  const { patients, clock, timeZone } = parts;
  const nowWallMs = nowOf(clock);
  const channels = listChannelsLeft(contact);
  if (channels.length === 0) return postpone(contact, Infinity);
  if (contact.dueWallMs !== null && contact.dueWallMs <= lostWallMs)
    return stopInviting(parts, settings, contact);
  const { fromWallMs } = contactHoursAt(settings, Math.max(nowWallMs, contact.opensWallMs), timeZone);
  if (fromWallMs > nowWallMs) return postpone(contact, fromWallMs);
  const openDays = [dayOf(nowWallMs, timeZone), dayOf(contact.expiresWallMs - 1, timeZone)] as const;
  if (patients.routing !== undefined && waitsForHoliday(patients.routing, contact.plan.department, openDays))
    return postpone(contact, nowWallMs + RETRY_MS);
  const retry = (problem: ContactProblem): Contact => postpone({ ...contact, problem }, nowWallMs + RETRY_MS);
  const untried = channels.filter((one) => !tried.includes(one));
  if (verdict === 'wait' || untried.length === 0) return retry('askedElsewhere');
  if (contact.plan.trigger === 'list' && !confirmedRefs.has(contact.patientRef)) return retry('hisSilent');
  const patient = await patients.findContacted(contact);
  if (patient === undefined || patient.number === '') return retry('noNumber');
  const canIdentify = !isClinical(contact.plan) || (await patients.canIdentifyAlone(patient));
  const isMobile = isMobileNumber(patient.number);
  for (const channel of untried) {
    const moved = moveTo(contact, channel, nowWallMs);
    if (channel === 'agent') return moved;
    if (!canIdentify) continue;
    if (channel === 'call') return { contact: moved, before: contact, patient, draft: undefined };
    const sms = isMobile ? await findDraft(parts, settings, contact, patient) : undefined;
    if (sms !== undefined)
      return {
        contact: { ...moved, tokenHash: sms.tokenHash },
        before: contact,
        patient,
        draft: sms.draft,
      };
  }
  if (!canIdentify) return retry('cannotVerify');
  return retry(isMobile ? 'noSms' : 'notMobile');
}

async function decide(
  parts: ProgrammeParts,
  settings: ProgrammeSettings,
  contact: Contact,
  doubts: Doubts,
): Promise<Contact | Invitation> {
  const nowWallMs = nowOf(parts.clock);
  const { state, sessionUntilWallMs, expiresWallMs, answeredWallMs } = contact;
  if (state !== 'scheduled' && state !== 'open') return file(parts, contact);
  // A patient who is answering is neither interrupted nor invited again.
  if (sessionUntilWallMs > nowWallMs) return { ...contact, dueWallMs: sessionUntilWallMs };
  // An agent who is calling the patient is not overtaken by a later channel.
  if (contact.agent !== null && (contact.agentDueWallMs ?? 0) > nowWallMs && expiresWallMs > nowWallMs)
    return postpone(contact, contact.agentDueWallMs ?? 0);
  const overlap = await readOverlap(parts, contact);
  if (overlap.verdict === 'answered') return closeAsDuplicate(contact);
  if (expiresWallMs > nowWallMs) return decideInvitation(parts, settings, contact, doubts, overlap);
  const closed = { ...contact, agentDueWallMs: null };
  if (answeredWallMs !== null) return file(parts, { ...closed, state: 'partial' });
  const isUnfinished = listChannelsLeft(contact).length > 0 || contact.agentDueWallMs !== null;
  const problem = doubts.isHeld && isUnfinished && contact.problem !== 'restored' ? 'held' : contact.problem;
  return { ...closed, state: 'missed', problem, dueWallMs: null };
}

/** Queues the invitations for which the contact limit has room. @returns The other contacts, postponed. */
async function send(
  parts: ProgrammeParts,
  settings: ProgrammeSettings,
  invitations: readonly Invitation[],
): Promise<readonly Contact[]> {
  const { sms, dialer, contacts, clock, timeZone } = parts;
  const keyed = invitations.map((invitation) => {
    const { contact, patient } = invitation;
    const counted = {
      key: `${INVITATION_KEY}${contact.id} ${String(contact.revision)}`,
      patientRef: patient.ref,
    };
    return { ...invitation, counted, key: counted.key, number: patient.number };
  });
  const held = await admitContacts(
    parts,
    keyed.map(({ counted, number }) => ({ ...counted, number })),
  );
  const admitted = keyed.filter(({ key }) => !held.has(key));
  // What still waits in an outbox at the end of the contact hours expires, and is sent again on the next day.
  const validMs = contactHoursAt(settings, nowOf(clock), timeZone).toWallMs - nowOf(clock);
  const planRest = (some: readonly Invitation[]) => (ids: readonly string[]) =>
    some.map(({ contact }, at) => contacts.planSave({ ...contact, deliveryId: ids[at] ?? null }));
  const byLink = admitted.flatMap(({ draft, ...rest }) => (draft === undefined ? [] : { ...rest, draft }));
  const messages = byLink.map(({ key, counted, draft }) => ({ key, contact: counted, ...draft }));
  if (messages.length > 0) await sms.queue({ purpose: 'survey', validMs, messages }, planRest(byLink));
  const byCall = admitted.filter(({ draft }) => draft === undefined);
  const calls = byCall.map(({ key, counted, number, contact }) => ({
    key,
    contact: counted,
    number,
    speech: [{ kind: 'text', text: GREETING } as const],
    keys: '',
    departmentId: contact.plan.department,
  }));
  await dialer.queue({ purpose: 'followUp', validMs, calls }, planRest(byCall));
  return keyed.flatMap(({ key, before }) => {
    const freeWallMs = held.get(key);
    return freeWallMs === undefined ? [] : postpone({ ...before, problem: 'contactLimit' }, freeWallMs);
  });
}

/** A patient who has been missed becomes a task, unless there is one already. So does a follow-up that Wardline has withheld. */
async function findTask(parts: ProgrammeParts, contact: Contact): Promise<TaskReason | undefined> {
  const { state, plan, problem, ticketId } = contact;
  if (state !== 'missed' || ticketId !== null) return undefined;
  if (isClinical(plan) && (problem === 'held' || problem === 'hisSilent')) return problem;
  if (plan.reportsUnreached !== true || (await readOverlap(parts, contact)).isReported) return undefined;
  return problem === 'noNumber' ? problem : 'unreached';
}

async function planSave(parts: ProgrammeParts, contact: Contact): Promise<readonly Statement[]> {
  const reason = await findTask(parts, contact);
  if (reason === undefined) return [parts.contacts.planSave(contact)];
  const { ticketId, statements } = await planNurseTask(parts, contact, reason);
  return [parts.contacts.planSave({ ...contact, ticketId }), ...statements];
}

/**
 * @returns Whether any contact was due.
 * @throws STORE_REFUSED if the other node has handled one of them first.
 */
export async function handleDueContacts(parts: ProgrammeParts): Promise<boolean> {
  const { store, contacts, patients, clock } = parts;
  const due = await contacts.listDue(BATCH);
  if (due.length === 0 || !(await patients.load())) return false;
  // A failback can bring the end of an enrolment without the change to its contacts.
  const ended = due.filter(
    ({ endReason, state }) => endReason !== null && ['scheduled', 'open'].includes(state),
  );
  if (ended.length > 0) {
    await store.write(
      ended.flatMap(({ enrolmentId, endReason }) => planEnd(enrolmentId, endReason, nowOf(clock))),
    );
    return true;
  }
  const deliveryIds = JSON.stringify(due.map(({ deliveryId }) => deliveryId));
  const [settings, unsent, restoredWallMs, [promoted]] = await Promise.all([
    readProgrammeSettings(parts),
    store.read([UNSENT, deliveryIds, deliveryIds]),
    parts.his.outreach.readRestoredWallMs(),
    store.read([PROMOTED]),
  ]);
  const isQuiet = contactHoursAt(settings, nowOf(clock), parts.timeZone).fromWallMs > nowOf(clock);
  const listed = due.filter(
    ({ plan, state }) => plan.trigger === 'list' && ['scheduled', 'open'].includes(state),
  );
  const doubts = {
    lostWallMs: Math.max(restoredWallMs, promoted?.wallMs ?? 0),
    isHeld: promoted?.isHeld === 1,
    confirmedRefs: await patients.confirm(isQuiet ? [] : listed.map(({ patientRef }) => patientRef)),
  };
  const decided = await Promise.all(
    due.map((contact) => {
      const wasUnsent = unsent.some(({ id }) => id === contact.deliveryId);
      return decide(
        parts,
        settings,
        wasUnsent ? { ...contact, step: contact.step - 1, deliveryId: null } : contact,
        doubts,
      );
    }),
  );
  const postponed = await send(
    parts,
    settings,
    decided.filter((one) => 'before' in one),
  );
  const changed = [...decided.flatMap((one) => ('before' in one ? [] : one)), ...postponed];
  const saves = await Promise.all(changed.map((contact) => planSave(parts, contact)));
  if (saves.length > 0) await store.write(saves.flat());
  return true;
}
