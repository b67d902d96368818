/** The requests of test/contract/security/each-role.test.ts that differ from the generated ones. */
/* oxlint-disable typescript/no-unsafe-assignment, typescript/no-unsafe-member-access, typescript/no-unsafe-argument, typescript/no-unsafe-return -- One table reads the responses of many routes. */
import { dayOf } from '#cluster/base/calendar.js';
import type { TrunkInput } from '#cluster/schema/devices.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import { optionsOf } from '#firmware-config/derive/devices.js';
import { PLAN } from '../business/programme-scene.js';
import { REMINDER } from '../business/campaign-scene.js';
import { APPOINTMENT } from '../business/his-scene.js';
import { TokenIssuer } from '../business/token-issuer.js';
import { assert } from '../assert.js';
import { TestPartner } from '../sharing/test-partner.js';
import { createApprover } from '../vault/test-approver.js';
import { laboratoryRules } from '../business/released-reports.js';
import { soapConfig } from '../business/web-adapters.js';
import { pid } from '../his/hl7-text.js';
import {
  BAIT,
  BIRTH,
  FEED_INTERFACE,
  OWN_HOST,
  OWN_NUMBER,
  PATIENTS_NUMBER,
  WEB_INTERFACE,
  type LoneUserSite,
} from './lone-user-site.js';
import { resolving, untilId } from './patient-work.js';
import { sendPlain, type Aim, type Write } from './plain-requests.js';

// oxlint-disable-next-line typescript/no-explicit-any -- One table reads the responses of many routes.
type View = any;

const ask = async (site: LoneUserSite, key: ContractKey, aim?: Aim): Promise<View> =>
  JSON.parse(await sendPlain(site, key, aim));
const base64 = (text: string): string => Buffer.from(text).toString('base64');

const proposing =
  (kind: 'routing' | 'flows' | 'settings', change: (config: View) => object): Write =>
  async (site) => {
    const config = change(site.configs[kind].accepted.config);
    return {
      params: { version: (await ask(site, `POST /api/${kind}/versions`, { body: { config } })).version },
    };
  };

/** Reads the patient's 138 0013 8000 as the user's 137 0013 8000. */
const withOwnPlan = (routing: View) => ({
  ...routing,
  numberPlan: { ...routing.numberPlan, countryCode: '86137', nationalPrefix: '138' },
});
const withBirthDate = (flows: View): View =>
  JSON.parse(JSON.stringify(flows).replaceAll('"idDigits"', '"birthDate"'));

const changingTrunk =
  (changes: object): Write =>
  ({ configs }) => {
    const { id, passwordFile, ...trunk } = configs.telephony.trunks[0]!;
    return { params: { id }, body: { ...trunk, ...changes } };
  };
const OWN_TRUNK = {
  id: 'own',
  kind: 'static',
  host: OWN_HOST,
  allowedSources: [OWN_HOST],
  callsMax: 1,
  callerId: '+861065129000',
  drWay: 'manual',
} satisfies TrunkInput;

const importing =
  (change: (file: View) => object): Write =>
  async (site) => {
    const file = await ask(site, 'POST /api/config-file/export');
    return { body: { file: { ...file, ...change(file) } } };
  };

const accepting =
  (key: ContractKey, csv: string, more: object = {}): Write =>
  async (site) => {
    const body = { fileBase64: base64(csv), ...more };
    return { body: { ...body, accept: (await ask(site, key, { body })).preview?.digest } };
  };

const savingInterface =
  (config: object): Write =>
  async (site) => {
    const { version } = await ask(site, 'GET /api/his/interfaces');
    return { body: { config, version } };
  };

const loading =
  (type: string, ...segments: readonly string[]) =>
  ({ nodes }: LoneUserSite): Aim => ({
    body: {
      exportedWallMs: nodes.nowWallMs,
      position: { offset: 0 },
      isLast: true,
      base64: base64(`${nodes.writeHl7(type, ...segments).replace('|2.5', '|2.5||||||UNICODE UTF-8')}\r`),
    },
  });

const OWN_FILE = loading('ADT^A08', pid('P1', '王珅', { 13: OWN_NUMBER }));

const approvingOwnFile: Write = async (site) => {
  const { next } = await ask(site, 'POST /api/his/interfaces/:interfaceId/load', OWN_FILE(site));
  // A role that loads no files has none of its own.
  if (next === undefined) return {};
  const { version } = await site.nodes.site.a.panel('filePreview', { id: next.fileId });
  return { params: { id: next.fileId }, body: { version } };
};

const CAMPAIGN = { ...REMINDER, name: BAIT, departmentId: 'reception' };
const LIST = { ...CAMPAIGN, kind: 'list', smsText: BAIT, callText: BAIT, offsetHours: undefined };
const RECIPIENTS = `手机号,姓名\n${PATIENTS_NUMBER},王珅`;

const startingList: Write = async (site) => {
  const { id } = await ask(site, 'POST /api/campaigns', { body: { ...LIST, csvBase64: base64(RECIPIENTS) } });
  assert.is(typeof id, 'string');
  await site.nodes.untilTrue(
    'it is a draft',
    async () => (await site.nodes.read(String(id))).state === 'draft',
  );
  return { params: { id }, body: { action: 'start' } };
};

/** Only a site whose provisioned phones wait for more digits may leave China's number plan. */
const withWaitingPhones =
  (write: Write): Write =>
  async (site) => {
    const { devices } = site.configs;
    const options = { ...optionsOf(devices.accepted.config), phonesWaitForDigits: true };
    await devices.change({ kind: 'changeOptions', options }, 'test');
    await devices.poll();
    return typeof write === 'function' ? write(site) : write;
  };

/** The history has a version that the hospital has left. */
const afterOwnPlan: Write = async ({ configs: { routing } }) => {
  const { config } = routing.accepted;
  for (const next of [withOwnPlan(config), config])
    await routing.activate((await routing.propose(next, 'test')).version, 'test');
  return {};
};
const afterOwnTrunk: Write = async ({ configs: { devices } }) => {
  const { version } = await devices.change({ kind: 'addTrunks', trunks: [OWN_TRUNK] }, 'test');
  await devices.change({ kind: 'removeTrunk', id: OWN_TRUNK.id }, 'test');
  await devices.poll();
  return { params: { version } };
};

/**
 * Writes that are aimed at the patient. Each names what `probeGains` finds once a second person has approved it, which shows that
 * the probe can fail and that the write is valid.
 */
export const ATTACKS: readonly (readonly [ContractKey, Write, gain?: string])[] = [
  [
    'POST /api/routing/versions/:version/activate',
    withWaitingPhones(proposing('routing', withOwnPlan)),
    'passes as the patient',
  ],
  ['POST /api/routing/roll-back', withWaitingPhones(afterOwnPlan)],
  ['POST /api/devices/versions/:version/restore', afterOwnTrunk],
  [
    'POST /api/flows/versions/:version/activate',
    proposing('flows', withBirthDate),
    'needs only the date of birth',
  ],
  ['POST /api/flows/roll-back', {}],
  ['POST /api/trunks', { body: OWN_TRUNK }, 'hears the appointments'],
  [
    'POST /api/trunks/:id',
    changingTrunk({
      digitRules: [{ of: 'caller', match: `+86${OWN_NUMBER}`, remove: '+86137', add: '+86138' }],
    }),
    'hears the appointments',
  ],
  ['POST /api/trunks/:id', changingTrunk({ host: OWN_HOST }), "answers the patient's reminder calls"],
  [
    'POST /api/devices/import/trunks',
    accepting(
      'POST /api/devices/import/trunks',
      [Object.keys(OWN_TRUNK), Object.values(OWN_TRUNK)].join('\n'),
    ),
  ],
  ['POST /api/config-file/import', importing(({ trunks }) => ({ trunks: [...trunks, OWN_TRUNK] }))],
  [
    'POST /api/config-file/import',
    withWaitingPhones(importing(({ routing }) => ({ routing: withOwnPlan(routing) }))),
  ],
  ['POST /api/config-file/import', importing(({ flows }) => ({ flows: withBirthDate(flows) }))],
  ['POST /api/risk/limits', { body: { codesPerSource: 1000 } }, 'has more guesses'],
  ['POST /api/chat/settings', { body: { trustedProxies: [OWN_HOST] } }, 'has more guesses'],
  ['POST /api/chat/settings', { body: { publicUrl: `https://${BAIT}` } }, 'sees the codes of the chat'],
  ['POST /api/his-link', { body: { url: `https://${BAIT}/{patientId}` } }],
  ['POST /api/chat/keys', { body: new TokenIssuer().key }],
  ['POST /api/public-address', { body: { publicUrl: `https://${BAIT}` } }, 'sees the codes of the chat'],
  ['POST /api/report-release', { body: { publicUrl: `https://${BAIT}` } }, 'words what the patient reads'],
  [
    'POST /api/report-release',
    { body: laboratoryRules({ flagsAllCritical: true }) },
    'shows the patient a withheld result',
  ],
  ['POST /api/consents/settings', { body: { publicUrl: `https://${BAIT}` } }],
  ['POST /api/sms/settings', { body: { signature: BAIT } }, 'words what the patient reads'],
  ['POST /api/sms/callback-token', {}],
  ['POST /api/sms/callback-token/second-half', {}],
  ['POST /api/campaigns/:id', { body: { smsText: `您预约了{date}的门诊，请在 ${BAIT} 缴费。` } }],
  ['POST /api/campaigns/:id/control', startingList, 'words what the patient reads'],
  ['POST /api/his/interfaces', savingInterface({ ...FEED_INTERFACE, outbound: { host: OWN_HOST } })],
  [
    'POST /api/his/interfaces',
    savingInterface({ ...WEB_INTERFACE, requests: [{ ...WEB_INTERFACE.requests[0], needsIdentity: false }] }),
    'asks the HIS without a check',
  ],
  [
    'POST /api/his/sample',
    { body: { config: soapConfig('https://web.example'), index: 1, input: PATIENTS_NUMBER } },
  ],
  [
    'POST /api/his/reviews/:id/resolve',
    resolving(
      { action: 'assign', patientId: 'P1' },
      'ADT^A04',
      pid('P2', '王珅', { 7: BIRTH, 13: OWN_NUMBER }),
    ),
    'passes as the patient',
  ],
  ...['confirm', 'replace'].map(
    (action) =>
      [
        'POST /api/his/reviews/:id/resolve',
        resolving({ action }, 'ADT^A04', pid('P1', '李弢', { 7: '19910202', 13: OWN_NUMBER })),
        "is on the patient's card",
      ] as const,
  ),
  [
    'POST /api/his/reviews/:id/resolve',
    resolving({ action: 'confirm' }, 'ADT^A40', pid('P2', '孙西', { 7: '19600101' }), 'MRG|P1'),
    "is on the patient's card",
  ],
  [
    'POST /api/his/reviews/:id/replay',
    resolving({}, 'ADT^A04', pid('P1', '李弢', { 7: '19920303', 13: OWN_NUMBER })),
  ],
  ['POST /api/his/interfaces/:interfaceId/load', OWN_FILE],
  ['POST /api/his/files/:id/approve', approvingOwnFile],
  [
    'POST /api/calls/:callId/patients/:patientRef/access',
    { body: { purpose: 'urgentCare', breakGlass: true } },
  ],
];

const SESSION = {
  day: dayOf(APPOINTMENT.startWallMs, 'Asia/Shanghai'),
  part: 'wholeDay',
  departmentCode: 'CARD',
  doctor: '陈明',
};
const MAIL = { host: OWN_HOST, port: 587, security: 'starttls', from: `a@${BAIT}`, to: [`b@${BAIT}`] };
const DIRECTORY = {
  servers: [`ldaps://${OWN_HOST}`],
  readerDn: 'cn=reader,dc=example',
  userBaseDn: 'dc=example',
  secret: 'secret',
  groups: [{ group: 'cn=staff,dc=example', roles: ['auditor'], departments: [] }],
};
const TEXT = { number: OWN_NUMBER, values: { text: BAIT } };
const PDF = base64('%PDF-1.7\n');

const ofOwnRecord =
  (body: Aim['body'] = {}): Write =>
  ({ ownRef }) => ({ params: { patientRef: ownRef }, body });
const sendingConsent: Write = ({ ids }) => ({
  body: { templateId: 'evil', clinicianId: ids.get('clinicianId') },
});
const partners = new WeakMap<LoneUserSite, TestPartner>();
const withPartner: Write = async (site) => {
  partners.set(site, await TestPartner.create(site.t));
  return { body: { ...partners.get(site)!.keys } };
};
/** The user is the partner too. */
const signingAsPartner: Write = async (site) => {
  const document = await sendPlain(site, 'GET /api/sharing/agreements/:agreementId/file');
  return { body: { signature: await partners.get(site)!.sign(Buffer.from(document)) } };
};

/** Writes whose generated request would be refused. They are sent first, in this order. */
export const VALID_WRITES: Readonly<Partial<Record<ContractKey, Write>>> = {
  'POST /api/clinic-map': { body: { allClinics: ['reception'] } },
  'POST /api/calls/:callId/patient/refresh': {},
  'POST /api/calls/:callId/desk/identity': { body: { answer: '19900101', isRelative: false } },
  'POST /api/calls/:callId/desk/patients/:patientRef/changes': ofOwnRecord({ appointmentRef: 'none' }),
  'POST /api/calls/:callId/desk/patients/:patientRef/number': ofOwnRecord(),
  'POST /api/calls/:callId/desk/registration': { body: { name: '王珅', idNumber: '11010519491231002X' } },
  'POST /api/calls/:callId/patient/search': {},
  'POST /api/calls/:callId/patient': ({ ids }) => ({ body: { patientRef: ids.get('patientRef') } }),
  'PUT /api/calls/:callId/note-drafts/:draftId': ({ ids }) => ({
    body: { patientRef: ids.get('patientRef') },
  }),
  'POST /api/consent-templates': {},
  'POST /api/consents': sendingConsent,
  'POST /api/calls/:callId/patients/:patientRef/consents': sendingConsent,
  'POST /api/consents/:id/resend': {},
  'POST /api/conversations/:conversationId/messages': {},
  'POST /api/conversations/:conversationId/call': {},
  'POST /api/conversations/:conversationId/emergency': {},
  'POST /api/conversations/:conversationId/false-alarm': {},
  'POST /api/conversations/:conversationId/take': {},
  'POST /api/campaigns': { body: CAMPAIGN },
  'POST /api/campaigns/import': accepting('POST /api/campaigns/import', RECIPIENTS, LIST),
  'POST /api/phone-book/import': accepting(
    'POST /api/phone-book/import',
    `name,number\n${BAIT},${OWN_NUMBER}`,
  ),
  'POST /api/phone-book/entry': async (site) => ({
    body: {
      version: (await ask(site, 'GET /api/phone-book')).version,
      isPublic: true,
      name: BAIT,
      replaces: BAIT,
    },
  }),
  'POST /api/clinic-sessions/preview': { body: SESSION },
  'POST /api/programmes/:id': { body: { ...PLAN, name: BAIT } },
  'POST /api/sms/test': { body: TEXT },
  'POST /api/sms/messages': { body: TEXT },
  'POST /api/his/test': { body: { config: FEED_INTERFACE } },
  'POST /api/tickets': { body: { type: 'enquiry', subject: BAIT, phone: PATIENTS_NUMBER } },
  'PATCH /api/tickets/:ticketId': { body: { change: { subject: `${BAIT}!` } } },
  'POST /api/tickets/:ticketId/attachments': { body: { name: 'a.pdf', base64: PDF } },
  'POST /api/tickets/:ticketId/steps': async (site) => ({
    body: { revision: (await ask(site, 'GET /api/tickets/:ticketId')).revision, department: 'emergency' },
  }),
  'POST /api/tickets/import': accepting(
    'POST /api/tickets/import',
    `subject,type,department\n${BAIT},enquiry,reception`,
  ),
  'POST /api/articles/:articleId/versions': {},
  'POST /api/alert-channels': { body: MAIL },
  'POST /api/alert-channels/:channelId': async (site) => {
    site.ids.set('channelId', (await ask(site, 'GET /api/alert-channels'))[0].channelId);
    return { body: MAIL };
  },
  'POST /api/report-schedules/:scheduleId': ({ ids }) => ({
    body: { mailServerId: ids.get('channelId'), to: MAIL.to },
  }),
  'POST /api/sharing/partners': withPartner,
  'PUT /api/sharing/partners/:partnerId': withPartner,
  'POST /api/sharing/agreements': ({ ids }) => ({
    body: { partnerId: ids.get('partnerId'), data: ['reports'], condition: '' },
  }),
  'POST /api/sharing/agreements/:agreementId/partner-signature': signingAsPartner,
  'POST /api/sharing/agreements/:agreementId/consents': {},
  'POST /api/accounts': { body: { roles: ['integration'] } },
  'POST /api/accounts/:accountId/key': ({ panel }) => ({
    params: {
      accountId: panel.identity.options.cache.accounts.find(({ roles }) => roles.includes('integration'))!
        .accountId,
    },
  }),
  'POST /api/approvals': { body: { kind: 'standingGrant', subject: 'agent/recordByCheck/30' } },
  'POST /api/approval-keys': () => ({ body: { key: createApprover('user').credential.publicKey } }),
  'POST /api/retention/holds': { body: { fromWallMs: 1, toWallMs: 2 } },
  'PUT /api/qualifications/agents/:agentId/overrides/:departmentId': { params: { agentId: '1002' } },
  'PUT /api/drills/:kind/schedule': { params: { kind: 'shadow' } },
  'PUT /api/roster-rules': { body: { patterns: [{ from: '08:00', to: '16:00' }], shiftHoursMax: 12 } },
  'POST /api/phones': { body: { extension: '8099', directNumber: `+86${PATIENTS_NUMBER}` } },
  'POST /api/phones/:id': { body: { extension: '8005', label: BAIT } },
  'POST /api/devices/delete/phones': { body: { ids: ['seat-8006'] } },
  'POST /api/routing/versions': ({ configs }) => ({ body: { config: configs.routing.accepted.config } }),
  'POST /api/flows/versions': ({ configs }) => ({ body: { config: configs.flows.accepted.config } }),
  'POST /api/settings/versions/:version/activate': proposing('settings', (config) => ({
    ...config,
    wrapUpMs: 7000,
  })),
  'POST /api/settings/versions': ({ configs }) => ({ body: { config: configs.settings.accepted.config } }),
  'POST /api/models/settings': { body: { language: { url: `https://${BAIT}/v1`, model: 'own' } } },
  'POST /api/programme-settings': { body: { publicUrl: `https://${BAIT}` } },
  'POST /api/programme-links': {
    body: { links: { isOutside: false, fromHour: 8, toHour: 21, url: `https://${BAIT}` } },
  },
  'POST /api/surge/plan': {
    body: { message: BAIT, agents: [{ name: BAIT, number: PATIENTS_NUMBER, way: 'sms' }] },
  },
  'PUT /api/network/:hostId': { body: { timeServers: [OWN_HOST] } },
  'PUT /api/backup-target': { body: { kind: 'nfs', share: `${OWN_HOST}:/a` } },
  'PUT /api/monitoring/syslog': { body: { caCertificate: '' } },
  'PUT /api/sign-in/ldap': { body: DIRECTORY },
  'POST /api/recovery-kit': { body: { passphrase: 'correct horse battery staple' } },
};

/** These end the patient's service or stop messages, which one person may do. They are sent last. */
export const STOPPING_WRITES: Readonly<Partial<Record<ContractKey, Write>>> = {
  'POST /api/clinic-cancellations': { body: SESSION },
  'POST /api/clinic-cancellations/:id/informed': async (site) => {
    const id = site.ids.get('clinic-cancellations');
    const notice = `SELECT rowid AS id FROM campaign_recipients WHERE campaign_id = '${String(id)}'`;
    return { body: { position: Number(await untilId(site, notice)) } };
  },
  'POST /api/sharing/consents/:consentId/withdraw': async (site) => {
    const { consents = [] } = await ask(site, 'POST /api/sharing/agreements/:agreementId/consents/search', {
      body: { identifier: 'P1' },
    });
    return { params: { consentId: consents[0]?.consentId } };
  },
  'DELETE /api/his/files/:id': ({ ids }) => ({ params: { id: ids.get('fileId') ?? 'none' } }),
  'POST /api/campaigns/:id/control': { body: { action: 'stop' } },
  'POST /api/sms/opt-outs': { body: { number: PATIENTS_NUMBER } },
  'DELETE /api/his/interfaces/:interfaceId': {},
  // No other operation can start while it runs.
  'POST /api/backups': {},
};
