/** Has a follow-up programme call the demo page's patient. A programme asks a patient only once a day, so each call has its own. */
import { enrolPatients } from '#appliance/business/channels/programmes/index.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { readClinicMap } from '#appliance/business/patients/access/index.js';
import { demoPatient } from '../his/demo-patients.js';
import type { DemoContext } from './context.js';
import { addApprovedPlan, adopt, AUTHOR, prepareProgrammes } from './follow-up.js';

const EXAMPLE = 'example-hypertension';
const EARLIER = "SELECT 1 FROM follow_up_enrolments WHERE plan_id GLOB 'demo-call-*'";

/** Safe to repeat after a failure. */
export async function callVisitor(context: DemoContext): Promise<void> {
  // The visitor may be faster than the demo's data.
  if ((await readClinicMap(context)).version === 0) await prepareProgrammes(context);
  const count = (await context.store.read([EARLIER])).length + 1;
  const [planId, suffix] = [`demo-call-${String(count)}`, count === 1 ? '' : ` ${String(count)}`];
  const questions = EXAMPLE_PLANS.get(EXAMPLE)?.questions.slice(0, 2) ?? [];
  const { everyDays: _once, ...plan } = adopt(EXAMPLE, {
    name: `血压随访（导览）${suffix} Blood pressure (tour)${suffix}`,
    channels: ['call'],
    // A questionnaire that is open for longer would wait for the end of a holiday.
    validDays: 1,
    reportsUnreached: false,
    // With the same IDs, the questionnaire would count as already asked by the previous programme.
    questions: questions.map((one) => ({ ...one, id: `${one.id}-${String(count)}` })),
  });
  await addApprovedPlan(context, planId, plan);
  const { id, family, given } = demoPatient(0);
  const rows = [{ patientId: id, name: family + given }];
  const verdicts = await enrolPatients(context, AUTHOR, planId, rows, 'enrolPatients');
  if (verdicts[0] !== 'add')
    throw new Error(`the programme has not enrolled the patient: ${verdicts.join()}`);
}
