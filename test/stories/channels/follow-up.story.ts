import { EXAMPLE_PLANS } from '#appliance/business/channels/follow-up/model/examples.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { rings } from '#test/support/box/call-lab.js';
import { openSeedWriter } from '#test/support/box/seed-writer.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { story, type HospitalSite } from '#test/support/site/story.js';
import { assert, type TestContext } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

/** The plans differ in their trigger, so that neither enrols the patient of the other story. */
const PLANS = {
  link: { trigger: 'discharge', diagnoses: ['I50'], channels: ['link'] },
  keypad: { trigger: 'visit', diagnoses: ['M17'], channels: ['call'] },
} as const;

/** Has a plan with the example's first question approved, and the HIS report a patient for it. */
async function enrol(
  site: HospitalSite,
  t: TestContext,
  index: number,
  channel: keyof typeof PLANS,
): Promise<void> {
  const [manager, clinician] = await Promise.all([site.panel('dutyManager'), site.panel('clinician')]);
  const example = EXAMPLE_PLANS.get('example-heart-failure')!;
  const path = `follow-up/plans/story-${channel}`;
  const saved = await manager.get<{ version: number }>('follow-up/settings');
  const settings = { publicUrl: site.hospital.url, fromHour: 0, toHour: 24, version: saved.version };
  const save = () => manager.post('follow-up/settings', settings);
  // A new address of the links needs a second person.
  await save().catch(async () => {
    const approvals = await manager.get<ApiResponse<'GET /api/approvals'>>('approvals');
    const { approvalId } = approvals.find(({ kind, state }) => kind === 'smsWording' && state === 'pending')!;
    await (await site.panel('operations')).post(`approvals/${approvalId}/decision`, { decision: 'approve' });
    await save();
  });
  const { version } = await manager.get<{ version: number }>('clinic-map');
  if (version === 0) await manager.post('clinic-map', { version, allClinics: ['reception'], clinics: [] });
  await manager.post(path, {
    ...example,
    department: 'reception',
    ...PLANS[channel],
    days: [0],
    questions: example.questions.slice(0, 1),
    revision: 0,
  });
  await site.hospital.his.ask('feedEncounters', { kind: PLANS[channel].trigger, from: index, count: 1 });
  await clinician.post(`${path}/approve`, { revision: 1 });
  t.defer(() => clinician.post(`${path}/enrolling`, { isEnrolling: false }));
}

story(
  'a discharged patient gives a worrying answer by link, which reaches a nurse and the HIS',
  async (site, t) => {
    const patient = PATIENTS.followUpByLink;
    await enrol(site, t, patient.index, 'link');
    const link = await site.hospital.untilSms(patient.phone, /http\S+\/f\/\S+/);
    const submit = async (fields: Record<string, string>): Promise<string> =>
      (await fetch(`${link}?lang=en`, { method: 'POST', body: new URLSearchParams(fields) })).text();
    const [, session = ''] =
      /name="session" value="([^"]+)"/.exec(await submit({ birth: patient.birthDate })) ?? [];
    assert.match(await submit({ session, question: 'breath', value: '3' }), 'A nurse will contact you');

    assert.match(await site.hospital.untilHisMessage('ORU^R01', patient), '比出院时加重|||A');
    const nurse = await site.panel('agent');
    const { tickets } = await nurse.post<ApiResponse<'POST /api/tickets/search'>>('tickets/search', {});
    assert.ok(tickets.some(({ type, priority }) => type === 'followUp' && priority === 'high'));
  },
);

story(
  'an outpatient gives an emergency answer by keypad, and is put through to an emergency seat',
  async (site, t) => {
    const { lab } = site;
    const patient = PATIENTS.followUpByKeypad;
    const calls = new Map<string, string>();
    t.defer(
      lab.trunk.onEvent((event) => {
        if (event.event === 'incoming') calls.set(event.dialled.slice(-patient.phone.length), event.call);
      }),
    );
    // No agent is at a panel, so the emergency report would wait in the inbox for the agent of a later story.
    const endReport = "UPDATE conversations SET state = 'ended' WHERE id LIKE 'follow-up-%'";
    const unlist = "DELETE FROM emergencies WHERE id LIKE 'follow-up-%'";
    t.defer(() => openSeedWriter(site.box).execute([[endReport], [unlist]], 10_000));
    const phone = await site.logInAgent('8001');
    await enrol(site, t, patient.index, 'keypad');
    const call = await eventually('the patient is called', () => calls.get(patient.phone) ?? notYet(calls));
    await lab.trunk.command({ do: 'answer', call });
    await lab.until(lab.trunk, 'carrier', call, ({ audio }) => audio.received > 50, 'the greeting is spoken');
    await lab.trunk.command({ do: 'press', call, keys: patient.birthDate });
    await eventually('the patient is verified', async () => {
      const sql = "SELECT 1 FROM follow_up_contacts WHERE channel = 'call' AND session_hash IS NOT NULL";
      return (await lab.query(sql)).length > 0;
    });
    await lab.trunk.command({ do: 'press', call, keys: '4' });

    await lab.until(lab.phones, phone.extension, undefined, rings, 'the emergency seat rings');
    assert.match(await site.hospital.untilHisMessage('ORU^R01', patient), '胸痛|||AA');
  },
);
