/**
 * Derives `follow_up_figures` from the encrypted answers, so that SQL can count them. A row has the department, ward and
 * doctor of the stay or visit, and nothing that leads back to the patient.
 */
import type { Encounter } from '#cluster/contracts/patient.js';
import { effectOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { Contact } from './contact-store.js';
import { figureKeyOf } from './model/figure-key.js';
import type { FollowUpParts } from './parts.js';

const BATCH = 100;
const UNTALLIED =
  `SELECT contact_id AS id, revision FROM follow_up_untallied LEFT JOIN follow_up_contacts ON id = contact_id
  LIMIT ${String(BATCH)}` as const;
/** A contact that has changed since it was read stays in the queue, and keeps the figures that another node has derived. */
const IS_UNCHANGED = '(SELECT revision FROM follow_up_contacts WHERE id = ?1) IS ?2';
const REMOVE = `DELETE FROM follow_up_figures WHERE ${IS_UNCHANGED} AND plan_id = ?3 AND wall_ms = ?4 AND response = ?5
  AND question IN (SELECT value FROM json_each(?6))`;
const ADD = `INSERT INTO follow_up_figures SELECT ?3, value ->> 0, ?4, ?5, value ->> 1, value ->> 2, ?7, ?8, ?9
  FROM json_each(?6) WHERE ${IS_UNCHANGED}`;
const DEQUEUE = `DELETE FROM follow_up_untallied WHERE contact_id = ?1 AND ${IS_UNCHANGED}`;

const partyOf = (id = '', name = ''): string | null => (id + name === '' ? null : `${id || name}^${name}`);

/** The place of an outpatient visit is its clinic. */
function ratedIn({ isInpatient, department, ward, doctor, doctorId }: Partial<Encounter> = {}) {
  const place = partyOf(ward, ward);
  const service = partyOf(department?.code, department?.name);
  return [
    isInpatient === true ? service : (service ?? place),
    isInpatient === true ? place : null,
    partyOf(doctorId, doctor),
  ];
}

async function planFigures(
  { his, patients }: FollowUpParts,
  contact: Contact,
): Promise<readonly Statement[]> {
  const { id, revision, planId, plan, answers, opensWallMs } = contact;
  const followed = await patients.find(contact.patientRef);
  const rated = ratedIn(followed && (await patients.findAnchor(followed, contact)));
  const figures = plan.questions.flatMap((question) => {
    const { value = '' } = answers.find(({ questionId }) => questionId === question.id) ?? {};
    if (value === '' || kindOf(question) === 'comment') return [];
    const worth = kindOf(question) === 'choice' ? effectOf(question, value).score : Number(value);
    return [[figureKeyOf(question), Number(value), worth]];
  });
  const row = [id, revision, planId, opensWallMs, his.outreach.keys.hash('response', id)];
  return [
    [REMOVE, ...row, JSON.stringify(plan.questions.map(figureKeyOf))],
    [ADD, ...row, JSON.stringify(figures), ...rated],
  ];
}

/** Handles one batch. Safe to run on both nodes at once. @returns Whether there was one. */
export async function tallyAnswers(parts: FollowUpParts): Promise<boolean> {
  const queued = await parts.store.read([UNTALLIED]);
  if (queued.length === 0) return false;
  const contacts = await parts.contacts.list(`c.id IN ${LISTED}`, JSON.stringify(queued.map(({ id }) => id)));
  const figures = await Promise.all(contacts.map((contact) => planFigures(parts, contact)));
  await parts.store.write([
    ...figures.flat(),
    ...queued.map(({ id, revision }): Statement => [DEQUEUE, id, revision]),
  ]);
  return true;
}
