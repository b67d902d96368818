import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { openSeedWriter } from '#test/support/box/seed-writer.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { story, type HospitalSite } from '#test/support/site/story.js';
import { assert, type TestContext } from '#test/support/spec.js';
import { CALL_QUESTIONS } from '#test/support/speech/call-questions.js';
import { withScriptedSpeech } from '#test/support/speech/scripted-speech.js';
import { eventually, notYet, waitFor } from '#test/support/wait.js';

const { wound, medicine } = CALL_QUESTIONS;
const SLOW = { deadlineMs: 60_000, intervalMs: 200 };
/** Each plan also enrols the patients of earlier stories with its trigger. They get at most a link. */
const PLANS = {
  link: { trigger: 'discharge', diagnoses: ['I50'], channels: ['link'] },
  voice: {
    trigger: 'discharge',
    diagnoses: ['I50'],
    channels: ['link', 'call'],
    questions: [wound, medicine],
  },
  emergency: { trigger: 'visit', diagnoses: ['M17'], channels: ['call'] },
} as const;

/** Has a plan approved, by default with the example's first question, and the HIS report a patient for it. */
async function enrol(
  site: HospitalSite,
  t: TestContext,
  index: number,
  channel: keyof typeof PLANS,
): Promise<void> {
  const [manager, clinician] = await Promise.all([site.panel('dutyManager'), site.panel('clinician')]);
  const example = EXAMPLE_PLANS.get('example-heart-failure')!;
  const path = `programmes/story-${channel}`;
  const saved = await manager.get<{ version: number }>('programme-settings');
  const settings = { publicUrl: site.hospital.url, fromHour: 0, toHour: 24, version: saved.version };
  const save = () => manager.post('programme-settings', settings);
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
    days: [0],
    questions: example.questions.slice(0, 1),
    ...PLANS[channel],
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

/** Returns the function that answers the next call to this number. */
function expectCall({ lab }: HospitalSite, t: TestContext, phone: string): () => Promise<string> {
  let call: string | undefined;
  t.defer(
    lab.trunk.onEvent((event) => {
      if (event.event === 'incoming' && event.dialled.endsWith(phone)) call = event.call;
    }),
  );
  return async () => {
    const id = await waitFor('the patient is called', () => call ?? notYet('no call'), SLOW);
    await lab.trunk.command({ do: 'answer', call: id });
    return id;
  };
}

/** Waits until Wardline has spoken and fallen silent. It sends no RTP while it waits for an answer. */
async function listen({ lab }: HospitalSite, call: string): Promise<void> {
  const counts: number[] = [];
  await waitFor(
    'Wardline has asked a question',
    async () => {
      const { audio } = (await lab.trunk.calls('carrier')).find(({ id }) => id === call)!;
      counts.push(audio.received);
      return (audio.received > counts[0]! + 50 && audio.received === counts.at(-6)) || notYet(audio.received);
    },
    SLOW,
  );
}

story(
  'a discharged patient ignores the link, answers the call by voice across a power cut, and a flagged answer reaches a nurse',
  { needs: 'pair' },
  (site, t) =>
    withScriptedSpeech(site, t, async (funasr) => {
      const { box, lab, hospital } = site;
      const patient = PATIENTS.followUpByVoice;
      const pickUp = expectCall(site, t, patient.phone);
      await enrol(site, t, patient.index, 'voice');
      await hospital.untilSms(patient.phone, /http\S+\/f\/\S+/);
      const supervisor = await site.panel('dutyManager');
      const enrolments = await supervisor.post<ApiResponse<'POST /api/enrolments/search'>>(
        'enrolments/search',
        {},
      );
      const { id } = enrolments.find(({ patientName }) => patientName === patient.name)!;
      // The link has had its day.
      const sql =
        'UPDATE follow_up_contacts SET due_wall_ms = ?, revision = revision + 1 WHERE enrolment_id = ?';
      await openSeedWriter(box).execute([[sql, Date.now(), id]], 10_000);

      const call = await pickUp();
      const birthDate = patient.birthDate.replace(/(....)(..)(..)/, '$1年$2月$3日');
      for (const words of ['方便', '是我', birthDate, '比以前更红', '没错']) {
        await listen(site, call);
        await funasr.say(lab.trunk, call, words);
      }
      await listen(site, call);
      const { calls } = await box.requestCallControl('a', 'status');
      const [serving, partner] = calls > 0 ? (['a', 'b'] as const) : (['b', 'a'] as const);
      await box.kill(serving);
      await listen(site, call);
      // These words answer only the second question.
      await funasr.say(lab.trunk, call, '是的');

      assert.match(
        await hospital.untilHisMessage('ORU^R01', patient),
        /比以前更红\|\|\|A[^]*按时吃药[^]*\|是/,
      );
      const nurse = await site.panel('agent', partner);
      const { tickets } = await nurse.post<ApiResponse<'POST /api/tickets/search'>>('tickets/search', {});
      const own = tickets.filter(({ phone }) => phone.endsWith(patient.phone.slice(-4)));
      assert.equal(
        own.map(({ type, priority }) => `${type} ${priority}`),
        ['followUp high'],
      );
    }),
);

story(
  'an outpatient reports an emergency during the greeting, and is put through to an emergency seat',
  (site, t) =>
    withScriptedSpeech(site, t, async (funasr) => {
      const { lab } = site;
      const patient = PATIENTS.followUpInEmergency;
      const pickUp = expectCall(site, t, patient.phone);
      const phone = await site.logInAgent('8001');
      await enrol(site, t, patient.index, 'emergency');
      const call = await pickUp();
      await lab.until(
        lab.trunk,
        'carrier',
        call,
        ({ audio }) => audio.received > 50,
        'the greeting is spoken',
      );
      await funasr.say(lab.trunk, call, '我胸口疼得厉害');

      await site.answer(phone, call);
      await eventually('the call is listed as an emergency', async () => {
        const sql = "SELECT 1 FROM call_steps WHERE kind = 'announcementEnded' AND detail LIKE '%emergency%'";
        return (await lab.query(sql)).length > 0;
      });
    }),
);
