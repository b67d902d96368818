/** Enrols the patients whom staff name, by their ID and name, in a programme that follows a list. */
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import type { Handlers } from '#cluster/base/contract.js';
import { badField } from '#cluster/base/request-errors.js';
import type { ProgrammeContract, ListVerdict } from '#cluster/contracts/programmes.js';
import { LISTED } from '#cluster/store/store.js';
import { Deadline } from '../../base/deadline.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { planRestart } from './contact-store.js';
import { ENROLLING, openFacts, planAdd, withEncounters, withPlan } from './enrol.js';
import { isFinal } from './model/codes.js';
import { decideEnrolments, isSampled, isStaying } from './model/decide-enrolments.js';
import { windowsOf } from './model/schedule.js';
import { programmeHints } from './model/hints.js';
import { judgeListed } from './model/judge-listed.js';
import type { ProgrammeParts } from './parts.js';
import type { ListedPatient } from './schemas.js';
import { readProgrammeSettings } from './settings.js';

type Judged = readonly [ListVerdict, ref?: string, stoppedId?: string | undefined];

/** For all rows of one request. The panel waits 10 s. */
const FETCH_MS = 6000;
/** Violates NOT NULL if another request has enrolled one of the patients meanwhile. */
const ASSERT_NEW = `INSERT INTO follow_up_checks SELECT NULL, NULL, NULL FROM follow_up_enrolments
  WHERE patient_ref IN ${LISTED} AND +plan_id = ? AND +day = ? AND end_reason IS NOT 'stopped'`;

/** The preview decides by the same rules as the job, so a patient whom it announces is not dropped afterwards. */
export function enrolListed(parts: ProgrammeParts): Handlers<ProgrammeContract>['enrolPatients'] {
  const { store, his, patients, clock, timeZone } = parts;
  const enrol: Handlers<ProgrammeContract>['enrolPatients'] = async ({
    planId,
    rows,
    isDryRun,
    isSampled: takesSample,
  }) => {
    const enrolling = (await store.read([ENROLLING])).map(withPlan).find((one) => one.planId === planId);
    if (enrolling?.plan.trigger !== 'list')
      throw badField('id', 'takes no list', programmeHints.listProgramme.en);
    if (!(await patients.load())) return { verdicts: rows.map(() => 'unknown' as const), refs: [] };
    const { plan } = enrolling;
    const scope = await his.outreach.readScope({ departmentId: plan.department, clinics: 'all' });
    const nowWallMs = nowOf(clock);
    const day = dayOf(nowWallMs, timeZone);
    const hasAllClinics = scope.includes(undefined);
    const judgeIndexed = async ({ patientId, name }: ListedPatient): Promise<Judged> => {
      const followed = await patients.find(his.outreach.keys.patientRef(patientId));
      if (followed === undefined) return [judgeListed(name, undefined)];
      const { ref, patient, number } = followed;
      const checked = await withEncounters(parts, followed);
      const facts = await (await openFacts(parts, [checked]))(checked);
      const earlier = facts.enrolments.filter((one) => one.planId === planId);
      // An enrolment is identified by its day, so one that staff have ended today starts again.
      const stopped = earlier.find((one) => one.day === day && one.endReason === 'stopped');
      const endsWallMs = windowsOf(plan, day, nowWallMs, timeZone).at(-1)?.expiresWallMs ?? 0;
      const candidate = { id: '', planId, plan, day, endReason: null, endsWallMs, progress: 0 };
      const enrolments = [
        ...facts.enrolments.filter((one) => one.planId !== planId || one.day !== day),
        candidate,
      ];
      const { current } = decideEnrolments({ ...facts, enrolments }, [], nowWallMs, timeZone);
      const verdict = judgeListed(name, {
        name: patient.name,
        isInScope: hasAllClinics || (await patients.listClinics(followed)).some((one) => scope.includes(one)),
        isDeceased: patient.isDeceased === true,
        isInHospital: isStaying(checked.encounters, nowWallMs),
        hasNumber: number !== '',
        isSampled: !takesSample || isSampled(plan, planId, ref),
        isEnrolled: earlier.some(
          (one) => (one.day === day || one.endsWallMs > nowWallMs) && !isFinal(one.endReason),
        ),
        endReason: earlier.some((one) => one.endReason === 'declined')
          ? 'declined'
          : (current.at(-1)?.endReason ?? null),
      });
      return verdict === 'add' ? [verdict, ref, stopped?.id] : [verdict];
    };
    const deadline = new Deadline(clock, FETCH_MS);
    // The index may lack the patient, or the correction that staff have just made in the HIS.
    const judge = async (row: ListedPatient): Promise<Judged> => {
      const known = await judgeIndexed(row);
      if (known[0] !== 'unknown' && known[0] !== 'noNumber') return known;
      const hasAnswered = await his.outreach.fetchPatient(row.patientId, deadline, !hasAllClinics);
      return hasAnswered ? judgeIndexed(row) : ['hisSilent'];
    };
    const judged = await Promise.all(rows.map(judge));
    const refs = isDryRun ? [] : judged.flatMap(([, ref]) => ref ?? []);
    if (refs.length > 0) {
      const settings = await readProgrammeSettings(parts);
      const enrolment = { ...enrolling, day, endReason: null, endsWallMs: nowWallMs };
      await store.write([
        [ASSERT_NEW, JSON.stringify(refs), planId, day],
        ...judged.flatMap(([, ref, stoppedId]) => {
          if (ref === undefined) return [];
          return stoppedId === undefined
            ? planAdd(parts, settings, ref, enrolment)
            : planRestart(stoppedId, nowWallMs);
        }),
      ]);
    }
    return { verdicts: judged.map(([verdict]) => verdict), refs };
  };
  return (...request) => retryIfChanged(async () => enrol(...request));
}
