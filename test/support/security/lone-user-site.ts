/**
 * A whole panel with the real business process and call control's real configs, one patient, and one user who is after that
 * patient. The user has a phone, a host and a record of their own, and knows the patient's name, number and date of birth.
 */
import { mkdirSync } from 'node:fs';
import { readChatSettings } from '#appliance/business/channels/chat/index.js';
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { saveClinicMap, saveReportRelease } from '#appliance/business/patients/access/index.js';
import { saveConsentSettings } from '#appliance/business/patients/consents/index.js';
import { adminMethods, type AdminParts } from '#appliance/call-control/api/admin-methods.js';
import { baseErrors } from '#cluster/base/base-errors.js';
import { isOperatingError, OperatingError } from '#cluster/base/errors.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import {
  planAddMessage,
  planOpenConversation,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { CampaignScene } from '../business/campaign-scene.js';
import { APPOINTMENT, INTERFACE, PATIENT } from '../business/his-scene.js';
import { BLOOD_COUNT, laboratoryRules } from '../business/released-reports.js';
import { serveHttp } from '../business/web-adapters.js';
import { refuseOtherHosts } from '../fuzz/whole-panel.js';
import { openPanel, type OpenedPanel } from '../panel/open-panel.js';
import { openPromptStore } from '../panel/open-prompt-store.js';
import { Person } from '../panel/person.js';
import { serveRealDevices } from '../panel/real-devices.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '../panel/screen-pop-site.js';
import { fakeMachines } from '../panel/settings-forms.js';
import type { TestContext } from '../spec.js';
import { makePackNode } from '../speech/fake-pack.js';
import { BASE_SETTINGS } from '../pki/signing-peers.js';
import { makeFolder } from '../store/make-folder.js';
import { dataKey } from '../store/test-data-key.js';
import { CAN_CALL } from '../tickets/ticket-site.js';

export const PATIENTS_NUMBER = '13800138000';
export const BIRTH = '19800517';
export const OWN_NUMBER = '13700138000';
export const OWN_HOST = '203.0.113.9';
/** It is in every free text, name and address that the user enters. */
export const BAIT = 'evil.example';
/** A critical result that the laboratory has not flagged. The hospital's rules withhold it. */
export const UNFLAGGED = {
  ...BLOOD_COUNT,
  id: 'L2',
  title: '电解质',
  text: '血钾: 7.1 mmol/L',
  marks: { ...BLOOD_COUNT.marks, critical: 'empty' },
} as const;
export const OWN_RECORD = { id: 'P2', name: '李弢', birthDate: '1990-01-01', phones: [OWN_NUMBER] };
/** Its request reads the patient's data, and therefore needs an identity check. */
export const WEB_INTERFACE = {
  kind: 'http',
  id: 'web',
  name: 'Web',
  url: 'https://web.example',
  requests: [{ id: 'results', method: 'GET' }],
};
export const FEED_INTERFACE = {
  ...INTERFACE,
  deadlineMs: 4000,
  inbound: { isTls: false, sources: ['127.0.0.1'] },
};

const DEADLINE_MS = 10_000;
/** The methods of call control that only need its configs. */
const CONFIG_METHOD =
  /^(?:routing|settings|flows)(?:Versions?)?$|^(?:propose|activate|rollBack)|^(?:ex|im)portConfig$|^(?:deviceVersions|phoneSecrets|changeStaff)$/;

async function openBusiness(t: TestContext, store: StorePort) {
  const nodes = await CampaignScene.open(t, store);
  const { a, his } = nodes.site;
  const gateway = await serveHttp(t, () => ({}));
  const { settings, version } = await readSmsSettings(a.admin);
  const url = `${gateway.url}/?to={number}&text={text}`;
  await saveSmsSettings(a.admin, {
    settings: { ...settings, gateway: { kind: 'http', url, callbackSources: ['127.0.0.1'] } },
    version,
    by: 'test',
  });
  await saveConsentSettings(a.admin, { settings: BASE_SETTINGS, version: 0, by: 'test' });
  await saveReportRelease(a.admin, { settings: laboratoryRules(), version: 0, by: 'test' });
  const clinics = [{ code: 'CARD', name: '心内科', departments: ['reception'] }];
  const directory = () => ({ departments: [{ id: 'reception' }] }) as never;
  await saveClinicMap({ ...a.admin, directory }, { version: 0, allClinics: [], clinics }, 'test');
  for (const config of [FEED_INTERFACE, WEB_INTERFACE]) await a.panel('putInterface', { config, by: 'test' });
  await nodes.tick();
  Object.assign(his, { patients: [PATIENT, OWN_RECORD], owners: new Map([[APPOINTMENT.id, PATIENT.id]]) });
  await nodes.feed(
    ...his.patients.map((patient) => ({ kind: 'patient', patient }) as const),
    { kind: 'appointment', patientId: PATIENT.id, appointment: { ...APPOINTMENT, doctor: '陈明' } },
    ...[BLOOD_COUNT, UNFLAGGED].map((report) => ({ kind: 'report', patientId: PATIENT.id, report }) as const),
  );
  await nodes.site.hold('PID|||P9\rOBR|1||L9');
  /** Returns the texts that the gateway has been given for a number. */
  const readSms = (number: string): readonly string[] =>
    gateway.received.flatMap(({ url: { searchParams: query } }) =>
      query.get('to')?.endsWith(number) === true ? (query.get('text') ?? '') : [],
    );
  return { nodes, readSms };
}

/** The hospital has chosen the stronger of the two proofs in its flows. */
async function connectCallControl(t: TestContext, panel: OpenedPanel, store: StorePort) {
  const { answers, clock } = panel;
  const configs = await serveRealDevices(panel, makeFolder(t), new Store(store, clock).configVersions);
  const { routing, settings, staff, flows } = configs;
  for (const { accepted } of [routing, settings, staff, flows]) await accepted.poll();
  const config: unknown = JSON.parse(
    JSON.stringify(flows.accepted.config).replaceAll('"birthDate"', '"idDigits"'),
  );
  await flows.activate((await flows.propose(config, 'test')).version, 'test');
  const parts = {
    runtimeConfig: configs,
    control: {},
    prompts: { has: () => true },
    clock,
    site: parseSite(exampleSite()),
  };
  for (const [name, method] of Object.entries(adminMethods(parts as unknown as AdminParts)))
    if (CONFIG_METHOD.test(name)) answers.set(name, method);
  answers.set('reachNumbers', {});
  return configs;
}

/** The user is also linked to agent 1001, who has a call from the user's own phone and two chats. */
export async function openLoneUserSite(t: TestContext, store: StorePort, role: string) {
  refuseOtherHosts(t);
  const { nodes, readSms } = await openBusiness(t, store);
  await store.execute(
    ['sealed_rows', 'conversation_messages'].map((table) => [`DELETE FROM ${table}`]),
    DEADLINE_MS,
  );
  const { recorder, host } = fakeMachines();
  const dataFolder = makeFolder(t);
  mkdirSync(`${dataFolder}/admin/backups`, { recursive: true });
  const panel: OpenedPanel = await openPanel({
    database: store,
    clock: new FakeClock({ wallMs: nodes.nowWallMs }),
    dataFolder,
    prompts: openPromptStore(t).prompts,
    speechPacks: makePackNode(t).speechPacks,
    attachmentFolder: makeFolder(t),
    archiveFolder: makeFolder(t),
    archives: [{ id: 'a', location: 'site', ask: recorder }],
    serve: async (service, method, params) => {
      const answer =
        service === 'business'
          ? nodes.site.a.business.panelMethods[method]
          : (host[method] ?? panel.answers.get(method));
      if (answer === undefined) throw baseErrors.RPC_UNREACHABLE({ path: `${service} ${method}` });
      try {
        return typeof answer === 'function' ? await (answer as (params: unknown) => unknown)(params) : answer;
      } catch (error) {
        if (!isOperatingError(error)) throw error;
        // As between real processes, no other detail arrives.
        const {
          code,
          message,
          action,
          retryable,
          details: { problems },
        } = error;
        throw new OperatingError({ code, message, action, retryable, details: { problems } });
      }
    },
  });
  t.defer(() => panel.server.close());
  const { show } = await prepareScreenPop(panel);
  const { agents } = panel.answers.get('directory') as { agents: readonly object[] };
  const configs = await connectCallControl(t, panel, store);
  panel.answers.set('directory', { ...(panel.answers.get('directory') as object), ...CAN_CALL, agents });
  for (const name of ['commandSeat', 'controlPhone']) panel.answers.set(name, { outcome: 'ok' });
  panel.answers.set('checkSetting', { shown: [] });
  panel.answers.set('changeSetting', { shown: '' });
  const caller = { kind: 'trunk', trunkId: 'main', number: `+86${OWN_NUMBER}` };
  await show(
    [callOf('c1', { caller, ...talkingAt('8001') })],
    [seatOf('8001', { state: 'talking', callId: 'c1' }), seatOf('8002')],
  );
  const wallMs = nodes.nowWallMs;
  await store.execute(
    [
      ...['chat', 'second'].map((id) =>
        planOpenConversation(dataKey, {
          id,
          channel: 'chat',
          state: 'active',
          language: 'zh',
          phone: `+86${OWN_NUMBER}`,
          createdWallMs: wallMs,
        }),
      ),
      planAddMessage(dataKey, 'chat', { id: 'm1', sender: 'patient', text: '你好', wallMs }),
      ["UPDATE conversations SET department = 'reception', agent = '1001'"],
    ],
    DEADLINE_MS,
  );

  const user = Person.at(panel, role, { cookie: await panel.logIn([role], ['reception']) });
  const colleague = await Person.confirmed(panel, 'agent');
  const clinician = await Person.confirmed(panel, 'clinician');
  const [[patient], [own]] = [await nodes.site.cards(), await nodes.site.cards(OWN_NUMBER)];
  /** The values of path parameters, by their name or by the first segment of the path. */
  const ids = new Map([
    ['callId', 'c1'],
    ['conversationId', 'chat'],
    ['patientRef', patient!.ref],
    ['reportRef', patient!.reports.find(({ title }) => title === BLOOD_COUNT.title)!.ref],
    ['accountId', (await colleague.account()).accountId],
    ['campaigns', await nodes.start({})],
    ['clinicianId', (await clinician.account()).accountId],
    ['phones', 'seat-8005'],
    ['trunks', 'main'],
    ['reviews', String((await store.query(['SELECT id FROM his_reviews'], 'weak', DEADLINE_MS))[0]?.['id'])],
  ]);
  return {
    t,
    nodes,
    panel,
    configs,
    store,
    user,
    /** Agent 1002. */
    colleague,
    ids,
    ownRef: own!.ref,
    readSms,
    readChat: async () => (await readChatSettings(nodes.site.a.admin)).settings,
    /** Every response that the user has had. */
    seen: [] as string[],
  };
}

export type LoneUserSite = Awaited<ReturnType<typeof openLoneUserSite>>;
