/** Compares a contact with the patient's other programmes. */
import { nowOf } from '#cluster/base/clock.js';
import { LISTED } from '#cluster/store/store.js';
import type { Contact } from './contact-store.js';
import { decideOverlap, type Overlap } from './model/decide-overlap.js';
import { isClinical } from './model/plan.js';
import type { ProgrammeParts } from './parts.js';

const OF_OTHER_PLANS = `enrolment_id IN (SELECT id FROM follow_up_enrolments WHERE patient_ref IN ${LISTED} AND +plan_id <> ?)
  AND +expires_wall_ms > ?`;

/** Satisfaction programmes share their rest days instead, and a contact with answers of its own is always continued. */
export async function readOverlap(parts: ProgrammeParts, contact: Contact): Promise<Overlap> {
  const { plan, answers, patientRef, planId, opensWallMs } = contact;
  const patient =
    isClinical(plan) && answers.length === 0 ? await parts.patients.find(patientRef) : undefined;
  const refs = patient && JSON.stringify([patient.ref, ...patient.mergedRefs]);
  const others =
    refs === undefined ? [] : await parts.contacts.list(OF_OTHER_PLANS, refs, planId, opensWallMs);
  return decideOverlap(contact, others, nowOf(parts.clock));
}

export function closeAsDuplicate(contact: Contact): Contact {
  return {
    ...contact,
    state: 'duplicate',
    problem: null,
    agent: null,
    agentDueWallMs: null,
    dueWallMs: null,
  };
}
