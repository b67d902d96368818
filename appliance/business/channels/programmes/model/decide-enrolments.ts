/**
 * Decides which plans a patient is in, from all that the index knows. The result does not depend on the order in which
 * the HIS's messages have arrived, or on how often. Pure.
 */
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { foldKeyword } from '#cluster/base/written-text.js';
import type { Encounter } from '#cluster/contracts/patient.js';
import { reaches, type Outreach } from '../../../patients/access/model/clinic-scope.js';
import type { ClinicMap } from '../../../patients/access/schemas.js';
import type { Plan } from '../schemas.js';
import { isFinal, type EndReason } from './codes.js';
import { isClinical } from './plan.js';
import { windowsOf } from './schedule.js';

export interface EnrollingPlan {
  readonly planId: string;
  readonly versionId: string;
  readonly plan: Plan;
  readonly sinceWallMs: number;
}

export interface Enrolment {
  readonly id: string;
  readonly planId: string;
  /** The version that the patient was enrolled in. */
  readonly plan: Plan;
  readonly versionId?: string;
  /** The local date of the discharge, visit or enrolment. With the plan and the person, it identifies an enrolment. */
  readonly day: string;
  readonly endReason: EndReason | null;
  readonly endsWallMs: number;
  /** Rises with each invitation, and much more with answers. */
  readonly progress: number;
}

/** Covers the patient's record and those that were merged into it. */
export interface PatientFacts {
  readonly isDeceased: boolean;
  readonly isOptedOut: boolean;
  /** What a callee has said about the patient, or about the number that would be used. */
  readonly reported?: 'reportedDead' | 'wrongNumber' | undefined;
  /** The IDs of the encounters whose own number is on the do-not-contact list. */
  readonly optedOutEncounters?: readonly string[];
  readonly clinicMap: ClinicMap;
  readonly encounters: readonly Encounter[];
  /** Oldest first. */
  readonly enrolments: readonly Enrolment[];
}

export type NewEnrolment = Pick<Enrolment, 'day' | 'endReason' | 'endsWallMs'> &
  Omit<EnrollingPlan, 'sinceWallMs'>;

/** The index keeps a stay or visit for 400 days, which a recurring enrolment may outlast. */
const ANCHORED_DAYS = 380;

const daysBetween = (first: string, last: string): number => (Date.parse(last) - Date.parse(first)) / DAY_MS;

/** Depends only on its arguments, so both sites draw the same sample. */
export function isSampled({ percent = 100 }: Pick<Plan, 'percent'>, planId: string, key: string): boolean {
  return Number.parseInt(sha256Of(`${planId} ${key}`).slice(0, 8), 16) % 100 < percent;
}

const isCancelled = ({ status, isAdmitted }: Encounter): boolean =>
  status === 'cancelled' && isAdmitted !== true;

/** Returns the time from which a plan counts its days, if the encounter is of the plan's kind. */
function findAnchor(encounter: Encounter, trigger: Plan['trigger']): number | undefined {
  const { isInpatient, status, startWallMs, endWallMs } = encounter;
  if (trigger === 'list') return undefined;
  if (trigger === 'discharge') return isInpatient === true && status === 'ended' ? endWallMs : undefined;
  return isInpatient === false && !isCancelled(encounter) ? (startWallMs ?? endWallMs) : undefined;
}

/** Systems write ICD codes with and without their point. */
const foldCode = (code: string): string => code.normalize('NFKC').replaceAll(/[.\s]/g, '').toUpperCase();

function matches(
  { clinicMap }: Pick<PatientFacts, 'clinicMap'>,
  plan: Plan & Pick<Outreach, 'owner'>,
  encounter: Encounter,
): boolean {
  const { hisDepartments, diagnoses, department: departmentId, owner } = plan;
  if (!reaches(clinicMap, { departmentId, owner }, ...(encounter.departments ?? []))) return false;
  const departments = (encounter.departments ?? []).map(foldKeyword);
  const { finalDiagnoses = [], diagnoses: others = [] } = encounter;
  const codes = (finalDiagnoses.length > 0 ? finalDiagnoses : others).map(foldCode);
  return (
    (hisDepartments.length === 0 || hisDepartments.some((one) => departments.includes(foldKeyword(one)))) &&
    (diagnoses.length === 0 || diagnoses.some((one) => codes.some((code) => code.startsWith(foldCode(one)))))
  );
}

/** Only the live feed enrols, and only from the day on which the plan began to enrol. */
function listCandidates(
  facts: PatientFacts,
  enrolling: EnrollingPlan,
  nowWallMs: number,
  zone: string,
): readonly (Enrolment & NewEnrolment)[] {
  const { planId, plan, sinceWallMs } = enrolling;
  const starts = facts.encounters.flatMap((encounter) => {
    const isWanted =
      encounter.isLive === true && matches(facts, plan, encounter) && isSampled(plan, planId, encounter.id);
    return (isWanted ? findAnchor(encounter, plan.trigger) : undefined) ?? [];
  });
  const known = facts.enrolments.filter((one) => one.planId === planId);
  const asked = known.flatMap(({ day, endReason }) => (endReason === 'withdrawn' ? [] : day));
  const candidates: (Enrolment & NewEnrolment)[] = [];
  for (const startWallMs of starts.toSorted((a, b) => a - b)) {
    const day = dayOf(startWallMs, zone);
    const isResting = asked.some((other) => Math.abs(daysBetween(other, day)) <= (plan.restDays ?? 0));
    if (day < dayOf(sinceWallMs, zone) || isResting || known.some((one) => one.day === day)) continue;
    asked.push(day);
    const endsWallMs = windowsOf(plan, day, nowWallMs, zone).at(-1)?.expiresWallMs ?? 0;
    candidates.push({ ...enrolling, id: '', day, endReason: null, endsWallMs, progress: 0 });
  }
  return candidates;
}

interface Anchor {
  readonly wallMs: number;
  readonly encounter: Encounter;
}

/** Returns the discharges or visits that justify an enrolment as they are now recorded, latest first. */
export function listAnchors(
  facts: Pick<PatientFacts, 'clinicMap' | 'encounters'>,
  { plan, day }: Pick<Enrolment, 'plan' | 'day'>,
  zone: string,
): readonly Anchor[] {
  return facts.encounters
    .flatMap((encounter) => {
      const wallMs = findAnchor(encounter, plan.trigger);
      const isOwn = wallMs !== undefined && dayOf(wallMs, zone) === day && matches(facts, plan, encounter);
      return isOwn ? { wallMs, encounter } : [];
    })
    .toSorted((a, b) => b.wallMs - a.wallMs);
}

/** Whether a stay has kept the patient in hospital, or brought the patient back, after a discharge or a visit. */
function isReadmission(stay: Encounter, anchor: Anchor, zone: string): boolean {
  const { isInpatient, status, isAdmitted, startWallMs, endWallMs = 0 } = stay;
  if (isInpatient !== true || isCancelled(stay)) return false;
  if (status === 'ended') {
    // A HIS that keeps one number for all stays of a patient moves the start of the stay that has ended.
    const hasRestarted = isAdmitted === true && (startWallMs ?? 0) >= Math.max(endWallMs, anchor.wallMs);
    // A stay that ended on the same day is the same discharge.
    return hasRestarted || dayOf(Math.max(endWallMs, startWallMs ?? 0), zone) > dayOf(anchor.wallMs, zone);
  }
  // In a transfer, the new ward often admits before the old one discharges. An older stay has only lost its discharge.
  const overlapMs = stay.isUnnumbered === true || anchor.encounter.isUnnumbered === true ? 0 : DAY_MS;
  return (startWallMs ?? endWallMs) >= anchor.wallMs - overlapMs;
}

const isOpenStay = (stay: Encounter): boolean =>
  stay.isInpatient === true && stay.status !== 'ended' && !isCancelled(stay);

/** A patient who is followed from a list is not contacted during a stay, and is again after it. */
function isInHospital(stay: Encounter, { day }: Enrolment, zone: string): boolean {
  return isOpenStay(stay) && dayOf(stay.startWallMs ?? 0, zone) > day;
}

/** A stay that has been open for longer has probably only lost its discharge. */
const STAY_MS_MAX = 60 * DAY_MS;

export function isStaying(encounters: readonly Encounter[], nowWallMs: number): boolean {
  return encounters.some((stay) => isOpenStay(stay) && (stay.startWallMs ?? 0) > nowWallMs - STAY_MS_MAX);
}

function decideEnd(
  facts: PatientFacts,
  enrolment: Enrolment,
  all: readonly Enrolment[],
  { today, zone }: Readonly<Record<'today' | 'zone', string>>,
): EndReason | null {
  if (isFinal(enrolment.endReason)) return enrolment.endReason;
  if (facts.isDeceased) return 'deceased';
  // An enrolment that had lost its stay or visit does not come back when the index forgets that.
  const needsAnchor = (one: Enrolment): boolean =>
    one.plan.trigger !== 'list' &&
    (daysBetween(one.day, today) <= ANCHORED_DAYS || one.endReason === 'withdrawn');
  const [anchor] = listAnchors(facts, enrolment, zone);
  if (anchor === undefined && needsAnchor(enrolment)) return 'withdrawn';
  const isAdmitted = (stay: Encounter): boolean =>
    anchor === undefined ? isInHospital(stay, enrolment, zone) : isReadmission(stay, anchor, zone);
  if (facts.encounters.some(isAdmitted)) return 'readmitted';
  const ofPlan = all.filter(({ planId }) => planId === enrolment.planId);
  const [kept] = ofPlan
    .filter(({ day }) => day === enrolment.day)
    .toSorted(
      (a, b) => Number(isFinal(b.endReason)) - Number(isFinal(a.endReason)) || b.progress - a.progress,
    );
  const hasLater = ofPlan.some(
    (one) => one.day > enrolment.day && (!needsAnchor(one) || listAnchors(facts, one, zone).length > 0),
  );
  if (kept !== enrolment || hasLater) return 'superseded';
  if (ofPlan.some(({ endReason }) => endReason === 'declined')) return 'declined';
  if (facts.isOptedOut || facts.optedOutEncounters?.some((id) => id === anchor?.encounter.id) === true)
    return 'optedOut';
  return facts.reported ?? null;
}

/**
 * Whether another satisfaction programme has asked the patient within this one's rest days, or is about to.
 * @param all Oldest first. Of two that have sent nothing, the older one asks.
 */
function isAskedElsewhere(
  own: Enrolment,
  all: readonly Enrolment[],
  isRunning: (other: Enrolment) => boolean,
): boolean {
  if (isClinical(own.plan) || own.progress > 0) return false;
  return all.some(
    (other, at) =>
      other.planId !== own.planId &&
      !isClinical(other.plan) &&
      Math.abs(daysBetween(other.day, own.day)) <= (own.plan.restDays ?? 0) &&
      (other.progress > 0 || (at < all.indexOf(own) && isRunning(other))),
  );
}

/**
 * @returns `added`: the new enrolments, without an ID. A patient who has refused contact is added as ended, so that the
 *   coverage counts them. `current`: the known enrolments whose time is not over, each with the end that now applies.
 */
export function decideEnrolments(
  facts: PatientFacts,
  plans: readonly EnrollingPlan[],
  nowWallMs: number,
  zone: string,
): { readonly added: readonly NewEnrolment[]; readonly current: readonly Enrolment[] } {
  const candidates = plans.flatMap((plan) => listCandidates(facts, plan, nowWallMs, zone));
  const all = [...facts.enrolments, ...candidates];
  const at = { today: dayOf(nowWallMs, zone), zone };
  const isRunning = (one: Enrolment): boolean =>
    one.endsWallMs > nowWallMs && decideEnd(facts, one, all, at) === null;
  const endOf = (one: Enrolment): EndReason | null =>
    decideEnd(facts, one, all, at) ?? (isAskedElsewhere(one, all, isRunning) ? 'superseded' : null);
  const decide = <T extends Enrolment>(enrolments: readonly T[]): readonly T[] =>
    enrolments
      .filter(({ endsWallMs, plan }) => endsWallMs > nowWallMs || plan.everyDays !== undefined)
      .map((enrolment) => ({ ...enrolment, endReason: endOf(enrolment) }));
  return {
    added: decide(candidates).filter(
      ({ endReason }) => [null, 'optedOut', facts.reported].includes(endReason) || isFinal(endReason),
    ),
    current: decide(facts.enrolments),
  };
}
