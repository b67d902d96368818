/** Two follow-up plans and a satisfaction programme, which enrol the patients whom the demo HIS reports, and their history. */
import { readChatSettings } from '#appliance/business/channels/chat/index.js';
import {
  approvePlan,
  readProgrammeSettings,
  saveProgrammeSettings,
  savePlan,
} from '#appliance/business/channels/programmes/index.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import type { Plan } from '#appliance/business/channels/programmes/schemas.js';
import { readSmsSettings } from '#appliance/business/channels/sms/index.js';
import { readClinicMap, saveClinicMap } from '#appliance/business/patients/access/index.js';
import { loadSla, planOpenTicket } from '#appliance/business/patients/tickets/index.js';
import { addDays, dayOf, periodOf } from '#cluster/base/calendar.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { seededRng } from '#cluster/base/rng.js';
import { kindOf, progressOf, type Answer } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Statement } from '#cluster/store/store-port.js';
import { DEMO_CLINICS } from '../his/demo-schedule.js';
import type { DemoContext } from './context.js';
import { addSatisfaction } from './satisfaction.js';
import { inLanguage } from './in-language.js';

const DEPARTMENT = 'reception';
const CLINICIAN = {
  accountId: 'demo-clinician',
  name: 'demo.clinician',
  displayName: '医师 Clinician',
  roles: ['clinician'],
  departments: [DEPARTMENT],
} as const;
export const AUTHOR = {
  ...CLINICIAN,
  accountId: 'demo-supervisor',
  name: 'demo.supervisor',
  roles: ['supervisor'],
} as const;
/** Complaints has no clinic, so its staff reach only the patients who contact them. */
const CLINIC_MAP = {
  version: 0,
  clinics: DEMO_CLINICS.map(({ code, name }) => ({ code, name, departments: [DEPARTMENT] })),
};
const DAYS = 60;
const PATIENTS_PER_DAY = 5;

const ENROLMENT = `INSERT OR IGNORE INTO follow_up_enrolments
    (id, plan_id, version_id, department, patient_ref, day, created_wall_ms, ends_wall_ms, changed_wall_ms)
  SELECT ?1, id, version_id, ?2, ?3, ?4, ?5, ?5, ?5 FROM follow_up_plans WHERE id = 'demo-knee'`;
const CONTACT = `INSERT OR IGNORE INTO follow_up_contacts
    (id, enrolment_id, day, state, channel, answer_count, ticket_id, sealed, opens_wall_ms, expires_wall_ms, changed_wall_ms)
  VALUES (?1, ?1, 0, ?2, 'agent', ?3, ?4, ?5, ?6, ?6, ?6)`;
const CLOSE_TICKET = `UPDATE tickets SET status = 'closed', responded_wall_ms = ?1, resolved_wall_ms = ?1, closed_wall_ms = ?1
  WHERE ticket_id = ?2`;

export function adopt(exampleId: string, changes: Partial<Plan>): Plan {
  const example = EXAMPLE_PLANS.get(exampleId);
  if (example === undefined) throw new RangeError(`there is no example ${exampleId}`);
  return { ...example, department: DEPARTMENT, ...changes };
}

/** Day 0 makes each of them contact its patients while the demo is running. */
const PLANS = {
  'demo-heart': adopt('example-heart-failure', {
    name: '心内科出院随访（演示） Cardiology (demo)',
    days: [0, 3, 14],
  }),
  'demo-knee': adopt('example-joint-replacement', {
    name: '骨科术后复诊随访（演示） Orthopaedics (demo)',
    trigger: 'visit',
    days: [0],
    channels: ['agent'],
  }),
  'demo-stay': adopt('example-inpatient', { lowScoreDepartment: 'complaints' }),
};

/** Chooses the first option, except for a leaking wound. */
function inventAnswers(isWorrying: boolean, countMax: number): readonly Answer[] {
  const answers: Answer[] = [];
  for (;;) {
    const { next } = progressOf(PLANS['demo-knee'], answers);
    if (next === undefined || answers.length >= countMax) return answers;
    const option = isWorrying && next.id === 'wound' ? '3' : '1';
    answers.push({ questionId: next.id, value: kindOf(next) === 'comment' ? '' : option });
  }
}

async function addHistory(context: DemoContext): Promise<void> {
  const { store, dataKey, clock, timeZone } = context;
  const patients = await store.readLatest([
    `SELECT DISTINCT patient_ref AS ref FROM his_items WHERE kind = 'appointment' ORDER BY 1 LIMIT 100`,
  ]);
  const findDueTimes = await loadSla(context, 'readLatest');
  const rng = seededRng('follow-up');
  const draw = (): number => Buffer.from(rng.bytes(2)).readUInt16BE() / 65_536;
  const planOne = (index: number): readonly Statement[] => {
    const patientRef = patients[index % patients.length]?.ref;
    if (patientRef === undefined) throw new Error('the demo HIS has not sent its patients');
    const [id, daysAgo] = [`demo-follow-up-${String(index)}`, 1 + Math.floor(index / PATIENTS_PER_DAY)];
    const day = addDays(dayOf(clock.wallMs(), timeZone), -daysAgo);
    const wallMs = periodOf([day, day], timeZone).from + 10 * HOUR_MS;
    // The service slowly improves.
    const luck = draw() - daysAgo / 400;
    const state = luck > 0.12 ? 'answered' : luck > 0.02 ? 'partial' : 'missed';
    const isWorrying = state === 'answered' && draw() < 0.12;
    const answers = inventAnswers(isWorrying, { answered: Infinity, partial: 1, missed: 0 }[state]);
    const encrypted = dataKey.encrypt('follow_up_contacts.sealed', JSON.stringify(answers));
    const rows: readonly Statement[] = [
      [ENROLMENT, id, DEPARTMENT, patientRef, day, wallMs],
      [CONTACT, id, state, answers.length, isWorrying ? id : null, encrypted, wallMs],
    ];
    if (!isWorrying) return rows;
    const ticket = planOpenTicket(dataKey, findDueTimes, {
      ticketId: id,
      type: 'followUp',
      priority: 'high',
      department: DEPARTMENT,
      channel: 'followUp',
      patientRef,
      phone: '',
      subject: '问卷答复待处理 Answers to review',
      description: '⚠ 伤口情况怎么样？ 红肿或有渗液',
      createdBy: '',
      createdWallMs: wallMs,
    });
    const actedWallMs = wallMs + Math.round((10 + daysAgo + 40 * draw()) * MINUTE_MS);
    return [...rows, ticket, [CLOSE_TICKET, actedWallMs, id]];
  };
  await store.write(Array.from({ length: DAYS * PATIENTS_PER_DAY }, (_, index) => planOne(index)).flat());
}

/** Lets programmes contact patients at any hour. */
export async function prepareProgrammes(context: DemoContext): Promise<void> {
  const { publicUrl } = (await readChatSettings(context)).settings;
  const template = (await readSmsSettings(context)).settings.templates.find(({ id }) => id === 'follow-up');
  await saveProgrammeSettings(context, {
    settings: {
      ...(publicUrl && { publicUrl }),
      ...(template && { templateId: template.id }),
      fromHour: 0,
      toHour: 24,
    },
    version: (await readProgrammeSettings(context)).version,
    by: 'demo',
  });
  const allClinics = context.directory().departments.flatMap(({ id }) => (id === 'appointments' ? id : []));
  if ((await readClinicMap(context)).version === 0)
    await saveClinicMap(context, { ...CLINIC_MAP, allClinics }, 'demo');
}

export async function addApprovedPlan(context: DemoContext, id: string, plan: Plan): Promise<void> {
  const { store, language } = context;
  if ((await store.readLatest(['SELECT 1 FROM follow_up_versions WHERE plan_id = ?', id])).length > 0) return;
  await savePlan(context, AUTHOR, id, { ...inLanguage(plan, language), revision: 0 });
  await approvePlan(context, inLanguage(CLINICIAN, language), id, 1, () => undefined);
}

export async function addDemoFollowUp(context: DemoContext): Promise<void> {
  const hasHistory = "SELECT 1 FROM follow_up_enrolments WHERE id = 'demo-follow-up-0'";
  if ((await context.store.readLatest([hasHistory])).length > 0) return;
  await prepareProgrammes(context);
  const { publicUrl } = (await readChatSettings(context)).settings;
  for (const [id, plan] of Object.entries(PLANS)) {
    const channels = plan.channels.filter((one) => one !== 'link' || publicUrl);
    await addApprovedPlan(context, id, { ...plan, channels });
  }
  await addSatisfaction(context, 'demo-stay', PLANS['demo-stay']);
  await addHistory(context);
}
