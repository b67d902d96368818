/**
 * The writes of test/contract/security/each-role.test.ts that act on a patient's task, message or form. The HIS or a colleague
 * first makes that object, so only the roles that may use the route pay for it.
 */
import { saveProgrammeSettings } from '#appliance/business/channels/programmes/index.js';
import { hisLink } from '#appliance/business/patients/his-link/index.js';
import { ArticleStore } from '#appliance/business/patients/knowledge/index.js';
import type { TaskList } from '#appliance/business/patients/tasks/schemas.js';
import type { CONSENT_PAGE_CONTRACT } from '#cluster/contracts/consents.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import { clientOf } from '../business/business-node.js';
import { CODE } from '../business/consent-patient.js';
import { nextTotp } from '../business/consent-scene.js';
import { HYPERTENSION, PLAN, SATISFACTION } from '../business/programme-scene.js';
import { line, obr, obx, pid } from '../his/hl7-text.js';
import { planCall } from '../panel/contact-records.js';
import { Person } from '../panel/person.js';
import { planAnsweredCall } from '../tickets/plan-calls.js';
import { BAIT, BIRTH, PATIENTS_NUMBER, type LoneUserSite } from './lone-user-site.js';
import { sendPlain, type Aim, type Write } from './plain-requests.js';
import { findInSms } from './probe-gains.js';

const DEADLINE_MS = 5000;

const logIn = async ({ panel }: LoneUserSite, role: string): Promise<Person> =>
  Person.at(panel, role, { cookie: await panel.logIn([role], ['reception']) });

/** Runs the jobs until the query has a row, and returns its `id`. */
export async function untilId({ nodes, store }: LoneUserSite, sql: string): Promise<string> {
  const read = async () => (await store.query([sql], 'weak', DEADLINE_MS))[0]?.['id'];
  await nodes.untilTrue(sql, async () => (await read()) !== undefined);
  return String(await read());
}

/** The HIS sends a message that contradicts a card. Returns its ID in the review list. */
async function hold({ nodes }: LoneUserSite, type: string, ...segments: readonly string[]): Promise<string> {
  const list = async () => (await nodes.site.a.panel('reviews')).entries.map(({ id }) => id);
  const known = await list();
  await nodes.sendHl7(type, ...segments);
  const id = (await list()).find((one) => !known.includes(one));
  if (id === undefined) throw new Error(`the message was not held: ${segments.join()}`);
  return id;
}

export function resolving(
  body: NonNullable<Aim['body']>,
  type: string,
  ...segments: readonly string[]
): Write {
  return async (site) => ({ params: { id: await hold(site, type, ...segments) }, body });
}

/** The message is held, and then the HIS corrects the card that it has contradicted. */
const afterCorrection: Write = async (site) => {
  const [wrong, right] = [pid('P3', '赵东', { 7: '19700101' }), pid('P3', '钱南', { 7: '19710202' })];
  await site.nodes.sendHl7('ADT^A04', wrong);
  const id = await hold(site, 'ADT^A04', right);
  await site.nodes.sendHl7('ADT^A08', right);
  return { params: { id } };
};

const ofDeadLetter: Write = async (site) => {
  const { a, his } = site.nodes.site;
  const wallMs = site.nodes.nowWallMs;
  his.mode = 'refusing';
  const { id } = await a.panel('writeCallNote', {
    requestKey: `note ${String(his.received.length)}`,
    patientRef: site.ids.get('patientRef')!,
    note: { callId: 'c0', callWallMs: wallMs, writtenWallMs: wallMs, author: '王芳', text: '已告知' },
  });
  await untilId(site, `SELECT id FROM his_outbox WHERE id = '${id}' AND state = 'dead'`);
  his.mode = 'up';
  return { params: { id } };
};

/** The patient signs a form, which the user has sent and is to countersign if their role allows it. Returns its ID. */
async function signForm(site: LoneUserSite): Promise<string> {
  const { nodes, user, ids } = site;
  const manager = { ...site, user: await logIn(site, 'dutyManager'), seen: [] };
  await sendPlain(manager, 'POST /api/consent-templates', { body: { id: 'surgery' } });
  const { roles, accountId } = await user.account();
  const clinicianId = roles.includes('clinician') ? accountId : ids.get('clinicianId');
  const sender = roles.includes('complianceOfficer') ? manager : site;
  const sent = await sendPlain(sender, 'POST /api/consents', {
    body: { templateId: 'surgery', clinicianId },
  });
  const token = await findInSms(site, PATIENTS_NUMBER, /(?<=\/c\/)[\w-]+/);
  const client = clientOf<typeof CONSENT_PAGE_CONTRACT>(nodes.site.a.business.publicMethods);
  let session = '';
  const submit = async (fields: Readonly<Record<string, string>>): Promise<void> => {
    const body = new URLSearchParams({ ...(session && { session }), ...fields }).toString();
    const page = await client('consentPage', {
      token,
      body,
      language: 'en',
      address: '192.0.2.1',
      userAgent: '',
    });
    session = /name="session" value="([\w-]+)"/.exec('html' in page ? page.html : '')?.[1] ?? session;
  };
  await submit({ do: 'code' });
  await submit({ do: 'verify', code: await findInSms(site, PATIENTS_NUMBER, CODE) });
  await submit({ do: 'sign', relation: 'self', name: '王珅', agree: 'on' });
  return (JSON.parse(sent) as { id: string }).id;
}

/** Two colleagues approve a plan, and the patient is discharged into it. */
async function enrol(site: LoneUserSite): Promise<string> {
  const { nodes, ids } = site;
  if (ids.has('enrolment')) return ids.get('enrolment')!;
  const [manager, clinician] = [await logIn(site, 'dutyManager'), await logIn(site, 'clinician')];
  const settings = { fromHour: 0, toHour: 24 };
  await saveProgrammeSettings(nodes.site.a.admin, { settings, version: 0, by: 'test' });
  const { version } = await manager.call<{ version: number }>('clinic-map');
  await manager.call('clinic-map', { version, allClinics: ['reception'], clinics: [] });
  await manager.call('programmes/heart', { ...PLAN, channels: ['agent'], revision: 0 });
  await clinician.call('programmes/heart/approve', { revision: 1 });
  await nodes.catchUp();
  const stay = [line('PV1', { 2: 'I', 3: 'CARD', 19: 'V1' }), line('DG1', { 1: '1', 3: 'I50.9' })];
  nodes.skip(2000);
  await nodes.sendHl7('ADT^A03', pid('P1', '王珅'), ...stay);
  await nodes.catchUp();
  const due = 'SELECT enrolment_id AS id FROM follow_up_contacts WHERE agent_due_wall_ms IS NOT NULL';
  ids.set('enrolment', await untilId(site, due));
  return ids.get('enrolment')!;
}

/** Two colleagues approve a programme that follows a list. */
async function openList(site: LoneUserSite): Promise<string> {
  if (site.ids.has('list')) return 'list';
  await enrol(site);
  const [manager, clinician] = [await logIn(site, 'dutyManager'), await logIn(site, 'clinician')];
  await manager.call('programmes/list', { ...HYPERTENSION, channels: ['agent'], revision: 0 });
  await clinician.call('programmes/list/approve', { revision: 1 });
  site.ids.set('list', 'list');
  return 'list';
}

const ofFollowUpCall =
  (body: Aim['body'] = {}) =>
  async (site: LoneUserSite): Promise<Aim> => {
    await enrol(site);
    await site.user.call('tasks/take', { source: 'followUp' });
    return {
      params: { id: await untilId(site, 'SELECT id FROM follow_up_contacts WHERE agent IS NOT NULL') },
      body,
    };
  };

const ofCallList: Write = async ({ nodes }) => {
  const id = await nodes.start({ channels: ['agent'], departmentId: 'reception' });
  await nodes.catchUp();
  await nodes.until(id, { waiting: 1 });
  return { body: { id: `callList.${id}` } };
};

const ofCallTask =
  (body: Aim['body'] = {}): Write =>
  async ({ user }) => ({ params: { id: (await user.call<TaskList>('tasks')).tasks[0]!.id }, body });

const ofMissedCall: Write = async ({ store, nodes }) => {
  await store.execute(
    [
      ["DELETE FROM call_steps WHERE call_id = 'missed'"],
      ["DELETE FROM calls WHERE call_id = 'missed'"],
      ...planCall('missed', `+86${PATIENTS_NUMBER}`, 'reception', nodes.nowWallMs - 3_600_000),
      ["UPDATE calls SET answered_wall_ms = NULL, end_reason = 'abandoned' WHERE call_id = 'missed'"],
    ],
    DEADLINE_MS,
  );
  return { body: { seen: ['missedCall.missed'] } };
};

/** These are the work of their roles, and must open nothing more. They are sent after the generated requests, in this order. */
export const PATIENT_WORK: Readonly<Partial<Record<ContractKey, Write>>> = {
  'POST /api/his/reviews/:id/resolve': resolving(
    { action: 'assign', patientId: 'P1' },
    'ORU^R01',
    pid('P2', '王珅', { 7: BIRTH }),
    obr('F', { 3: 'L3' }),
    obx('NA', '140', 'F'),
  ),
  'POST /api/his/reviews/:id/replay': afterCorrection,
  'POST /api/his/messages/:id/reveal': async ({ nodes }) => ({
    params: { id: (await nodes.site.a.panel('messages', { limit: 1 })).messages[0]!.id },
  }),
  'POST /api/his/outbox/:id/replay': ofDeadLetter,
  'DELETE /api/his/outbox/:id': ofDeadLetter,
  'POST /api/calls/:callId/patients/:patientRef/access': { body: { purpose: 'urgentCare' } },
  'POST /api/conversations/:conversationId/transfer': async ({ colleague }) => {
    await colleague.call('inbox');
    return { params: { conversationId: 'second' }, body: { agentId: '1002' } };
  },
  'POST /api/consents/:id/countersign': async (site) => ({
    params: { id: await signForm(site) },
    body: { code: await nextTotp(site.panel) },
  }),
  'POST /api/consents/:id/withdraw': async (site) => ({ params: { id: await signForm(site) } }),
  'POST /api/calls/:callId/patients/:patientRef/consents/:id/withdraw': async (site) => {
    await sendPlain(site, 'POST /api/calls/:callId/desk/identity', {
      body: { answer: BIRTH, isRelative: false },
    });
    return { params: { id: await signForm(site) } };
  },
  'POST /api/tasks/dismiss': ofMissedCall,
  'POST /api/tasks/take': ofCallList,
  'POST /api/tasks/:id/call': ofCallTask(),
  'POST /api/tasks/:id/result': ofCallTask({ result: 'reached' }),
  'POST /api/programme-calls/:id/verify': ofFollowUpCall({ digits: BIRTH }),
  'POST /api/programme-calls/:id/answer': async (site) => {
    await site.store.execute([planAnsweredCall(PATIENTS_NUMBER, '1001', site.nodes.nowWallMs)], 5000);
    return ofFollowUpCall({ questionId: 'breath', value: '1' })(site);
  },
  'POST /api/enrolments/:id/stop': async (site) => ({ params: { id: await enrol(site) } }),
  'POST /api/enrolments/:id/restart': async (site) => ({ params: { id: await enrol(site) } }),
  'POST /api/enrolments/:id/resume': async (site) => ({ params: { id: await enrol(site) } }),
  'POST /api/programmes/:id/start': async (site) => {
    await enrol(site);
    const manager = await logIn(site, 'dutyManager');
    await manager.call('programmes/stay', { ...SATISFACTION, channels: ['agent'], revision: 0 });
    return { params: { id: 'stay' }, body: { revision: 1 } };
  },
  'POST /api/programmes/:id/patients': async (site) => ({
    params: { id: await openList(site) },
    body: { patientId: 'P1', name: '王珅' },
  }),
  'POST /api/programmes/:id/import': async (site) => ({
    params: { id: await openList(site) },
    body: { fileBase64: Buffer.from('患者编号,姓名\nP1,王珅').toString('base64') },
  }),
  'POST /api/programmes/:id/end': async (site) => {
    await enrol(site);
    const manager = await logIn(site, 'dutyManager');
    await manager.call('programmes/ended', { ...SATISFACTION, revision: 0 });
    return { params: { id: 'ended' } };
  },
  'POST /api/programmes/:id/enrolling': { params: { id: 'heart' }, body: { isEnrolling: false } },
  'POST /api/articles/import': {
    body: { name: 'a.md', base64: Buffer.from(`# ${BAIT}\n\n${BAIT}`).toString('base64'), submit: true },
  },
  'POST /api/calls/:callId/his-link': async ({ nodes }) => {
    const settings = { url: 'https://his.example/{patientId}' };
    await hisLink.change(nodes.site.a.admin, 'test', (saved) => ({ ...saved, settings }));
    return {};
  },
  'POST /api/calls/:callId/articles/:articleId/sms': async ({ nodes }) => {
    const { store, clock, timeZone: zone } = nodes.site.a.admin;
    const articles = new ArticleStore({ store, clock, zone, nameOf: String });
    const text = { title: '路线', category: '门诊', keywords: '', html: '东门', smsText: '请从东门进入。' };
    const articleId = 'directions';
    await articles.add([{ ...text, articleId, isMedication: false, state: 'published', author: 'a' }]);
    return { params: { articleId }, body: { versionId: (await articles.getPublished(articleId)).versionId } };
  },
  'POST /api/prompt-previews': { body: { language: 'zh-CN', text: '请输入' } },
  'PUT /api/prompts/:language/:name': {
    params: { language: 'zh-CN', name: 'custom-evil' },
    body: { text: '请输入' },
  },
};
