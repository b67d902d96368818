/** Measures the appointment desk from an agent's browser during a call, on a lab site with many patients. */
import type { DeskView, Visit } from '#appliance/business/patients/appointments/schemas.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { rings } from '#test/support/box/call-lab.js';
import { readRssMiB } from '#test/support/box/node-usage.js';
import { openSeedWriter } from '#test/support/box/seed-writer.js';
import { clock, SITE_NODES } from '#test/support/box/test-box.js';
import {
  openWorkspaceSite,
  requestInPage,
  type WorkspaceSite,
} from '#test/support/browser/workspace-site.js';
import { MAIN_NUMBER } from '#test/support/site/story.js';
import { waitFor } from '#test/support/wait.js';
import { measureDueContacts } from './desk/due-contacts.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';

export const name = 'desk';
export const metrics: Metrics = {
  slotSearchMs: {
    unit: 'ms',
    help: "response time of a search for free slots, in the browser, including the demo HIS's own time",
  },
  bookingMs: {
    unit: 'ms',
    help: 'the same for a booking, until the HIS has confirmed it and the SMS is queued',
  },
  dueContactsMs: {
    unit: 'ms',
    help: 'one run of the follow-up job with 50,000 active plans: it finds the due contacts and queues 100 links',
  },
  businessRssMiB: { unit: 'MiB', help: 'memory of the largest business process, after each booking' },
};
/** Bookings, each with three searches. The demo HIS has 126 free slots. */
export const trials = { full: 100, quick: 20 };

const PATIENTS = { full: 200_000, quick: 20_000 };
const PATIENTS_PER_WRITE = 5000;
const CALLER = demoPatient(1);
const SEARCHES = [{ departmentCode: 'CARD' }, { departmentCode: 'ORTH', doctor: '周平' }, {}];

/** Multiplying scatters the keys as hashes would be. Only the caller's own rows are ever decrypted as a patient. */
const COPIES = `WITH RECURSIVE copies (n) AS (SELECT ?1 UNION ALL SELECT n + 1 FROM copies WHERE n + 1 < ?2),
  keyed AS (SELECT printf('%08x-copy', n * 2654435761 % 4294967296) AS key, n FROM copies)`;
const COPY_PATIENTS = `INSERT INTO his_patients (ref, fields, event_wall_ms, changed_wall_ms) ${COPIES}
  SELECT key, json_object('id', fields ->> 'id', 'name', fields ->> 'name',
      'phoneKeys', json_array(key || '-phone'), 'idKeys', json_array(key || '-id')), event_wall_ms, changed_wall_ms
  FROM keyed, (SELECT * FROM his_patients ORDER BY rowid LIMIT 1)`;
const COPY_APPOINTMENTS = `INSERT INTO his_items (ref, patient_ref, kind, day, fields, event_wall_ms, changed_wall_ms) ${COPIES}
  SELECT key, key, kind, day + n % 14, json_remove(fields, '$.stated'), event_wall_ms, changed_wall_ms
  FROM keyed, (SELECT * FROM his_items WHERE kind = 'appointment' ORDER BY rowid LIMIT 1) WHERE n % 10 = 0`;

/** A bulk load would take nine minutes, so a patient is copied under other keys. Every tenth copy has an appointment. */
async function fillIndex(context: BenchContext, box: Box): Promise<void> {
  const store = openSeedWriter(box);
  const patients = context.quick ? PATIENTS.quick : PATIENTS.full;
  context.log(`adding ${String(patients)} patients`);
  for (let from = 0; from < patients; from += PATIENTS_PER_WRITE) {
    context.signal.throwIfAborted();
    const range = [from, from + PATIENTS_PER_WRITE];
    await store.execute(
      [
        [COPY_PATIENTS, ...range],
        [COPY_APPOINTMENTS, ...range],
      ],
      60_000,
    );
  }
}

/** @returns The API path of the call. */
async function answerCall({ box, lab, phone, browser: { page } }: WorkspaceSite): Promise<string> {
  await lab.trunk.call('carrier', MAIN_NUMBER, CALLER.phones[0] ?? '');
  const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the phone rings');
  await lab.phones.command({ do: 'answer', call: id });
  await page.locator('button[aria-keyshortcuts="Alt+A"]:enabled').waitFor();
  const { callId } = await waitFor(
    'the call exists',
    async () => (await box.requestCallControl('a', 'calls'))[0],
  );
  return `calls/${callId}`;
}

async function measureDesk(context: BenchContext, site: WorkspaceSite): Promise<void> {
  const { box, browser } = site;
  const desk = `${await answerCall(site)}/desk`;
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows the route
  const post = <T>(path: string, body: object) =>
    requestInPage<T>(browser.page, 'POST', `${desk}/${path}`, body);
  context.log('the agent has answered');
  await post('identity', { answer: CALLER.birthDate, isRelative: false });
  const { patient } = (await requestInPage<DeskView>(browser.page, 'GET', desk)).answer;
  if (patient === null) throw new Error('the caller was not confirmed');
  await requestInPage(browser.page, 'GET', 'desk/clinics');
  for (let trial = 0; trial < context.trials && !context.signal.aborted; trial += 1) {
    let slotRef: string | undefined;
    for (const search of SEARCHES) {
      const { answer, ms } = await post<{ slots: readonly Visit[] }>('slots', search);
      context.add('slotSearchMs', ms);
      slotRef = answer.slots[0]?.ref;
    }
    const booking = { requestKey: `booking-${String(trial)}`, slotRef };
    const { answer, ms } = await post<{ outcome: string }>(`patients/${patient.ref}/changes`, booking);
    if (answer.outcome !== 'done') throw new Error(`a booking ended as ${answer.outcome}`);
    context.add('bookingMs', ms);
    const sizes = SITE_NODES.map((id) => readRssMiB(getSpace(box.plan, id).namespace, 'business'));
    context.add('businessRssMiB', Math.max(...sizes));
  }
}

export async function run(context: BenchContext): Promise<void> {
  await measureDueContacts(context);
  await withCleanUp(async (defer) => {
    const site = await openWorkspaceSite(defer);
    const his = new LabHis(site.box, clock);
    defer(() => his.stop());
    await his.start();
    await his.connectSms();
    await his.ask('feed', { patients: 2 });
    await fillIndex(context, site.box);
    await measureDesk(context, site);
  });
}
