/** Every settings form of the panel, with two panels on one store through which it can be saved. */
/* oxlint-disable typescript/no-unsafe-argument, typescript/no-unsafe-assignment, typescript/no-unsafe-call, typescript/no-unsafe-member-access, typescript/no-unsafe-return -- One table reads the responses of forty routes. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { FakeClock } from '#cluster/base/clock.js';
import { createClient } from '#cluster/base/contract.js';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import { LICENCE_SCOPES } from '#cluster/schema/qualifications.js';
import { ROLES } from '#cluster/schema/roles.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { describeFiles } from '#ops/settings/file-settings.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import { BusinessNode, resetStore } from '../business/business-node.js';
import { REMINDER } from '../business/campaign-scene.js';
import { INTERFACE } from '../business/his-scene.js';
import { HEALTHY } from '../hardware/example-hardware.js';
import { HospitalCa } from '../hospital-ca.js';
import { createTestCa } from '../pki/test-credentials.js';
import { HOST_NAME, openSettingsHosts, SITE_CA } from '../settings-hosts.js';
import { TestPartner } from '../sharing/test-partner.js';
import { assert, type TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { startTestVault } from '../vault/test-vault.js';
import { approveUnkept } from './approve-pending.js';
import { enterLdap, enterOidc } from './entered-sign-in.js';
import { EXAMPLE_NETWORK } from './example-network.js';
import { importFile } from './import-file.js';
import { makeLoopbackCertificate } from './loopback-certificate.js';
import { EMPTY_CONTROL, openPanel } from './open-panel.js';
import { startSlapd } from './slapd.js';
import { PANEL_URL, startOidcProvider } from './test-oidc-provider.js';

// oxlint-disable-next-line typescript/no-explicit-any -- One table reads the responses of forty routes.
type View = any;

/** No two nodes agree on the time, so a later save may have an earlier timestamp. */
const CLOCK_AHEAD_MS = { a: 0, b: 1000 };

export interface SettingsForm {
  /** Below `/api/`, if the route has parameters. */
  readonly path?: string;
  /** The path of the GET route. Default: that of the save. */
  readonly read?: string;
  /** Returns the part of the response from which the form is filled. It has the version or the revision. */
  readonly pick?: (view: View) => View;
  /** Returns the body, without a version. `mark` is from 1 to 7, and differs between the saves. */
  readonly edit: (loaded: View, mark: number) => object;
  /** Returns the mark of the save that is in force. */
  readonly markOf: (loaded: View) => number;
  readonly needsApproval?: true | undefined;
}

/** The recorders and the hosts' hardware and network, which both panels share. */
export function fakeMachines() {
  const state = { s3: { settings: null, updatedWallMs: 0 } as View, ups: HEALTHY, network: EXAMPLE_NETWORK };
  const recorder = createClient<ArchiveContract>(async (name, { settings }: View) => {
    if (name === 'setS3') state.s3 = { settings, updatedWallMs: Number(state.s3.updatedWallMs) + 1 };
    const shown = state.s3.settings && { ...state.s3.settings, secretAccessKey: undefined };
    return name === 's3Settings'
      ? { ...state.s3, settings: shown }
      : { alarms: [], compression: { opusMs: 0, fallbackMs: 0 } };
  });
  const host: Readonly<Record<string, (params: View) => unknown>> = {
    membership: () => ({ hosts: [{ id: 'a' }, { id: 'b' }, { id: 'v' }], invitations: [] }),
    monitoringStatus: () => ({ isSnmpInstalled: true }),
    nodeBackups: () => ({ backups: [] }),
    hardwareStatus: () => state.ups,
    setUps: ({ settings }) => (state.ups = { ...HEALTHY, power: { ...HEALTHY.power, settings } }),
    networkStatus: () => state.network,
    checkNetwork: () => ({}),
    changeNetwork: ({ settings }) => (state.network = { ...EXAMPLE_NETWORK, settings }),
  };
  return { recorder, host, state };
}

export async function openSettingsSite(t: TestContext, store: StorePort, ca = SITE_CA) {
  await resetStore(store);
  const { recorder, host, state } = fakeMachines();
  const hosts = await openSettingsHosts(t, ca, state);
  /** The forms change the network and the UPS of machine V. */
  const fileSettings = ({ hostId }: View) => {
    if (hosts.faults.get(hostId) === 'off') throw new Error('no answer');
    const { network, ups } = hostId === 'v' ? state : { network: EXAMPLE_NETWORK, ups: HEALTHY };
    const [site, node] = [parseSite(exampleSite()), hosts.a.node];
    return describeFiles({ site, node, network: network.settings, ups: ups.power.settings });
  };
  /** Replaces a method of a process, by node and method. */
  const overrides = new Map<string, () => unknown>();
  const vault = await startTestVault(t, {
    issue: createTestCa(),
    siteId: 'box',
    vaultId: 'v',
    isDemoLogin: false,
  });
  const open = async (nodeId: 'a' | 'b') => {
    const node = new BusinessNode(t, store, createAdapter);
    const methods: View = {
      ...node.business.panelMethods,
      ...hosts[nodeId].service.handlers,
      ...host,
      fileSettings,
    };
    const dataFolder = makeFolder(t);
    mkdirSync(`${dataFolder}/admin/backups`, { recursive: true });
    const panel = await openPanel({
      nodeId,
      dataFolder,
      database: store,
      clock: new FakeClock({ wallMs: Date.now() + CLOCK_AHEAD_MS[nodeId] }),
      archives: [{ id: 'a', location: 'site', ask: recorder }],
      vaults: [{ id: 'v', location: 'site', ask: vault.panel }],
      serve: async (service, method, params) =>
        service === 'calls'
          ? (EMPTY_CONTROL[method] ?? panel.answers.get(method))
          : (overrides.get(`${nodeId} ${method}`) ?? methods[method])?.(params),
    });
    t.defer(() => panel.server.close());
    await panel.server.ready();
    await panel.live.snapshot();
    const headers = { ...panel.headers(await panel.logIn(ROLES)), host: new URL(PANEL_URL).host };
    const send = async (method: string, path: string, payload?: object, more: object = {}) => {
      const request = { method: method as 'GET', url: `/api/${path}`, headers: { ...headers, ...more } };
      const response = await panel.server.inject({ ...request, ...(payload && { payload }) });
      return response.json();
    };
    return { node, panel, send };
  };
  return {
    a: await open('a'),
    b: await open('b'),
    settle: hosts.settle,
    hosts: { ...hosts, overrides },
    machines: state,
  };
}

export type SettingsSite = Awaited<ReturnType<typeof openSettingsSite>>;

/** Loads a form as its page does, and returns the function that submits it. */
export async function fillIn(
  { send, panel }: SettingsSite['a'],
  route: string,
  form: SettingsForm,
  mark: number,
) {
  const [method = '', url = ''] = route.split(' ');
  const { path = url.replace('/api/', ''), read = path, pick = (view: unknown) => view } = form;
  const load = async () => {
    const view = await send('GET', read);
    assert.is(view.error, undefined, JSON.stringify(view.error));
    return pick(view);
  };
  const loaded = await load();
  const { version, revision } = loaded;
  const isInHeader = typeof revision === 'string';
  const body = { ...form.edit(loaded, mark), version, ...(!isInHeader && { revision }) };
  const submit = async (): Promise<string> => {
    const { error } = await send(method, path, body, isInHeader ? { 'x-wardline-revision': revision } : {});
    if (error === undefined) return 'saved';
    return error.code === 'PANEL_CONFLICT' ? 'told' : JSON.stringify(error);
  };
  if (form.needsApproval) {
    assert.match(await submit(), 'PANEL_APPROVAL_REQUIRED');
    await approveUnkept(panel);
  }
  return { submit, readMark: async () => form.markOf(await load()) };
}

const MARKS = [1, 2, 3, 4, 5, 6, 7];

/** For a form that has only choices: the items of `choices` whose bit is set in `mark`. */
const toChoices = (mark: number, choices: readonly string[]) =>
  choices.filter((_, bit) => (mark >> bit) % 2 === 1);
const toMark = (choices: readonly string[], isChosen: (choice: string) => boolean): number =>
  choices.reduce((mark, choice, bit) => mark + (isChosen(choice) ? 2 ** bit : 0), 0);
const SCOPES = LICENCE_SCOPES.slice(0, 3);

const lastDigit = (text: unknown): number => Number(/(\d)\D*$/.exec(String(text))?.[1]);

/** A form whose GET route returns `{ version, [part]: settings }`, marked in one number. */
const nested = (field: string, base: number, part = 'settings'): SettingsForm => ({
  edit: (view, mark) => ({ ...view[part], [field]: base + mark }),
  markOf: (view) => view[part][field] - base,
});

/** A form whose GET route returns the body, marked in one number. */
const flat = (field: string, base: number): SettingsForm => ({
  edit: ({ version, revision, ...fields }, mark) => ({ ...fields, [field]: base + mark }),
  markOf: (view) => view[field] - base,
});

/** A setting of the host service. */
const ofHost = (read: string, name: string) =>
  ({
    read,
    pick: (view: View) => ({ ...view, revision: view.rollout.revisions?.[name] }),
    needsApproval: true,
  }) as const;

const MAIL = { kind: 'email', language: 'en', severity: 'warning', isEnabled: true, security: 'starttls' };
const MAIL_SERVER = { ...MAIL, host: '10.0.0.25', port: 587, from: 'a@example.org', to: ['b@example.org'] };

async function create({ a }: SettingsSite, path: string, body: object): Promise<View> {
  const created = await a.send('POST', path, body);
  if (created.error !== undefined) throw new Error(JSON.stringify(created.error));
  return created;
}

async function addMailServer(site: SettingsSite, name: string): Promise<string> {
  await create(site, 'alert-channels', { ...MAIL_SERVER, name });
  return (await site.a.send('GET', 'alert-channels')).find((one: View) => one.name === name).channelId;
}

type Setup = SettingsForm | ((t: TestContext, site: SettingsSite) => SettingsForm | Promise<SettingsForm>);

export const SETTINGS_FORMS: Readonly<Partial<Record<ContractKey, Setup>>> = {
  'POST /api/chat/settings': nested('openChatsMax', 100),
  'POST /api/sms/settings': nested('perSecond', 20),
  'POST /api/models/settings': nested('understandingDeadlineMs', 1000),
  'POST /api/surge/plan': nested('waitSeconds', 100, 'plan'),
  'POST /api/contact-limit': flat('perWeek', 30),
  'POST /api/programme-settings': flat('toHour', 12),
  'POST /api/risk/limits': flat('upcomingPerPhone', 30),
  'POST /api/programme-links': {
    edit: ({ settings }, mark) => ({ ...settings, links: { ...settings.links, toHour: 12 + mark } }),
    markOf: ({ settings }) => settings.links.toHour - 12,
  },
  'POST /api/consents/settings': {
    edit: (_, mark) => ({
      hospital: { zh: '医院', en: `Hospital ${mark}` },
      // The same as below, because features with different addresses have no public address.
      publicUrl: `https://hospital.example:844${mark}`,
      validHours: 24,
      provider: 'demo',
    }),
    markOf: ({ settings }) => lastDigit(settings.hospital.en),
    needsApproval: true,
  },
  'POST /api/public-address': {
    edit: (_, mark) => ({ publicUrl: `https://hospital.example:844${mark}` }),
    markOf: ({ publicUrl }) => lastDigit(publicUrl),
    needsApproval: true,
  },
  'POST /api/report-release': {
    edit: ({ kinds, sensitiveWords }, mark) => ({
      publicUrl: '',
      kinds,
      sensitiveWords: [...sensitiveWords, `word ${mark}`],
    }),
    markOf: ({ sensitiveWords }) => lastDigit(sensitiveWords),
  },
  'POST /api/campuses': {
    edit: (_, mark) => ({ campuses: [], ignored: [`value ${mark}`] }),
    markOf: ({ ignored }) => lastDigit(ignored),
  },
  'POST /api/his-link': {
    edit: (_, mark) => ({ url: `https://his.example/${mark}` }),
    markOf: ({ url }) => lastDigit(url),
    needsApproval: true,
  },
  'POST /api/phone-book/entry': async (_t, { a, b }) => {
    for (const { panel } of [a, b]) panel.answers.set('reachNumbers', {});
    await importFile((body) => a.send('POST', 'phone-book/import', body), '名称,号码\n病案室,6300');
    return {
      read: 'phone-book',
      edit: (_, mark) => ({ name: '病案室', replaces: '病案室', number: `630${mark}` }),
      markOf: ({ entries }) => lastDigit(entries[0].number),
    };
  },
  'POST /api/clinic-map': {
    edit: (_, mark) => ({ allClinics: [], clinics: [{ code: `C${mark}`, name: '', departments: [] }] }),
    markOf: ({ clinics }) => lastDigit(clinics[0].code),
  },
  'POST /api/specialties': {
    edit: (_, mark) => ({ rows: [{ code: '03', clinics: [], phrases: [`phrase ${mark}`], examples: [] }] }),
    markOf: ({ draft }) => lastDigit(draft[0].phrases),
  },
  'POST /api/his/interfaces': {
    edit: (_, mark) => ({
      config: { ...INTERFACE, isEnabled: false, outbound: { host: `10.0.0.${mark}` } },
    }),
    markOf: ({ interfaces }) => lastDigit(interfaces.at(-1).config.outbound.host),
    needsApproval: true,
  },
  'PUT /api/canned-replies': {
    pick: ({ sets }) => sets[0],
    edit: ({ departmentId }, mark) => ({
      departmentId,
      replies: [{ title: `Reply ${mark}`, text: 'Hello' }],
    }),
    markOf: ({ replies }) => lastDigit(replies[0].title),
  },
  'POST /api/quality/forms/:department': { ...flat('passMark', 50), path: 'quality/forms/reception' },
  'POST /api/queue-metrics/targets/:department': {
    ...flat('seconds', 30),
    path: 'queue-metrics/targets/reception',
    read: 'queue-metrics/today',
    pick: ({ departments }) => departments[0].target,
  },
  'PUT /api/roster-rules': {
    ...flat('shiftHoursMax', 12),
    read: 'rosters/2027-01-18',
    pick: ({ rules }) => rules,
  },
  'PUT /api/failback': flat('afterMinutes', 10),
  'PUT /api/backups/schedule': {
    read: 'backups',
    edit: ({ schedule }, mark) => ({ ...schedule, time: `03:0${mark}` }),
    markOf: ({ schedule }) => lastDigit(schedule.time),
  },
  'PUT /api/drills/:kind/schedule': {
    path: 'drills/shadow/schedule',
    read: 'drills',
    pick: (drills) => drills.find(({ kind }: View) => kind === 'shadow'),
    edit: ({ schedule }, mark) => ({ ...schedule, time: `03:0${mark}` }),
    markOf: ({ schedule }) => lastDigit(schedule.time),
  },
  'POST /api/recovery/targets': {
    ...flat('rtoSeconds', 60),
    read: 'recovery',
    pick: ({ targets }) => targets,
  },
  'PUT /api/ticket-forms': {
    edit: ({ types, causes }, mark) => ({
      types,
      causes,
      sources: [{ id: 'phone', names: { zh: `来源 ${mark}`, en: `Source ${mark}` } }],
    }),
    markOf: ({ sources }) => lastDigit(sources[0].names.en),
  },
  'PUT /api/ticket-settings': {
    edit: ({ targets }, mark) => ({ targets: targets.with(0, { ...targets[0], responseMinutes: mark }) }),
    markOf: ({ targets }) => targets[0].responseMinutes,
  },
  'PUT /api/risk/source': {
    read: 'risk/packs',
    edit: (_, mark) => ({
      feedUrl: '',
      publishers: [{ name: `Publisher ${mark}`, publicKey: 'A'.repeat(43) }],
    }),
    markOf: ({ source }) => lastDigit(source.publishers[0].name),
  },
  'PUT /api/qualifications/policy': {
    read: 'qualifications',
    pick: ({ policy }) => policy,
    edit: (_, mark) => ({
      transitionEndsOn: '2099-01-01',
      recheckDays: 100 + mark,
      isRecheckEnforced: false,
      isConfirmed: true,
    }),
    markOf: ({ recheckDays }) => recheckDays - 100,
  },
  'PUT /api/qualifications/queues/:departmentId': {
    path: 'qualifications/queues/reception',
    read: 'qualifications',
    pick: ({ rules }) => rules[0],
    edit: (_, mark) => ({
      isClinical: true,
      scopes: toChoices(mark, SCOPES),
      courseIds: [],
      isConfirmed: true,
    }),
    markOf: ({ scopes }) => toMark(SCOPES, (scope) => scopes.includes(scope)),
  },
  'PUT /api/qualifications/registry': {
    edit: (_, mark) => ({ url: `https://10.0.0.${mark}/` }),
    markOf: ({ url }) => lastDigit(url),
  },
  'PUT /api/retention/codecs': {
    edit: ({ codecs }, mark) => ({
      ...Object.fromEntries(
        Object.keys(codecs).map((name) => [
          name,
          toChoices(mark, Object.keys(codecs)).includes(name) ? 'opus' : 'g711',
        ]),
      ),
      reason: 'to save space',
    }),
    markOf: ({ codecs }) => toMark(Object.keys(codecs), (name) => codecs[name] === 'opus'),
  },
  'POST /api/retention/periods': {
    edit: ({ years }, mark) => ({ ...years, outpatient: 40 + mark, reason: 'a new regulation' }),
    markOf: ({ years }) => years.outpatient - 40,
  },
  'POST /api/recording-storage/s3': {
    edit: (_, ageDays) => ({
      endpoint: 'https://10.0.0.9',
      region: 'east',
      bucket: 'calls',
      accessKeyId: `key-${ageDays}`,
      secretAccessKey: 'hidden-value',
      ageDays,
    }),
    markOf: ({ settings }) => settings.ageDays,
    needsApproval: true,
  },
  'PUT /api/hardware/:node/ups': {
    path: 'hardware/v/ups',
    read: 'hardware',
    pick: (machines) => machines.at(-1),
    edit: (_, mark) => ({ kind: 'usb', delayMinutes: 10 + mark }),
    markOf: ({ status }) => status.power.settings.delayMinutes - 10,
    needsApproval: true,
  },
  'PUT /api/network/:hostId': {
    path: 'network/v',
    edit: ({ settings }, mark) => ({ ...settings, timeServers: [`10.0.0.${mark}`] }),
    markOf: ({ settings }) => lastDigit(settings.timeServers),
    needsApproval: true,
  },
  'PUT /api/monitoring/snmp': {
    ...ofHost('monitoring', 'snmp'),
    edit: (_, mark) => ({
      user: `nms${mark}`,
      authProtocol: 'SHA',
      authPassword: 'hush-hush',
      privacyPassword: 'hush-hush',
    }),
    markOf: ({ snmp }) => lastDigit(snmp.user),
  },
  'PUT /api/monitoring/syslog': async (t) => {
    const files = makeLoopbackCertificate(makeFolder(t));
    const [cert, key] = [readFileSync(files.certificate, 'utf8'), readFileSync(files.key)];
    const listen = async (): Promise<number> => {
      const server = createServer({ cert, key }, (socket) => socket.on('error', () => undefined).resume());
      await once(server.listen(0, '127.0.0.1'), 'listening');
      t.defer(() => server.close());
      return (server.address() as AddressInfo).port;
    };
    const ports = await Promise.all(MARKS.map(listen));
    return {
      ...ofHost('monitoring', 'syslog'),
      edit: (_, mark) => ({ host: '127.0.0.1', port: ports[mark - 1], caCertificate: cert }),
      markOf: ({ syslog }) => ports.indexOf(syslog.port) + 1,
    };
  },
  'PUT /api/certificates': (t) => {
    const ca = new HospitalCa(makeFolder(t));
    const pems = MARKS.map((mark) => ca.issueWithKey(`chat${mark}.${HOST_NAME}`));
    return {
      ...ofHost('certificates', 'chatCertificate'),
      edit: (_, mark) => ({ use: 'chatCertificate', pem: pems[mark - 1] }),
      markOf: ({ uses }) =>
        lastDigit(uses.find(({ use }: View) => use === 'chatCertificate').certificates[0].names),
    };
  },
  'PUT /api/sign-in/ldap': async (t) => {
    const entered = enterLdap((await startSlapd(t)).settings);
    return {
      ...ofHost('sign-in', 'ldap'),
      edit: (_, mark) => ({
        ...entered,
        groups: entered.groups.map((group) => ({ ...group, departments: [`ward${mark}`] })),
      }),
      markOf: ({ ldap }) => lastDigit(ldap.groups[0].departments),
    };
  },
  'PUT /api/sign-in/oidc': async (t) => {
    const entered = enterOidc((await startOidcProvider(t)).settings);
    return {
      ...ofHost('sign-in', 'oidc'),
      edit: (_, mark) => ({ ...entered, names: { zh: '医院', en: `Hospital ${mark}` } }),
      markOf: ({ oidc }) => lastDigit(oidc.names.en),
    };
  },
  'PUT /api/backup-target': (t) => {
    // The target must be on another file system than the data.
    const folder = mkdtempSync('/dev/shm/wardline-');
    t.defer(() => rmSync(folder, { recursive: true, force: true }));
    for (const mark of MARKS) mkdirSync(`${folder}/${mark}`);
    return {
      edit: (_, mark) => ({ kind: 'folder', folder: `${folder}/${mark}` }),
      markOf: ({ location }) => lastDigit(location.folder),
      needsApproval: true,
    };
  },
  'POST /api/alert-channels/:channelId': async (_t, site) => {
    const id = await addMailServer(site, 'Alerts');
    return {
      path: `alert-channels/${id}`,
      read: 'alert-channels',
      pick: (channels) => channels.find(({ channelId }: View) => channelId === id),
      edit: (_, mark) => ({ ...MAIL_SERVER, name: `Alerts ${mark}` }),
      markOf: ({ name }) => lastDigit(name),
    };
  },
  'POST /api/report-schedules/:scheduleId': async (_t, site) => {
    const mailServerId = await addMailServer(site, 'Reports');
    const report = {
      name: 'Daily',
      frequency: 'daily',
      format: 'csv',
      language: 'en',
      to: ['b@example.org'],
    };
    return {
      path: 'report-schedules/daily',
      read: 'report-schedules',
      pick: ({ schedules }) => schedules[0] ?? { revision: '' },
      edit: (_, hour) => ({ ...report, mailServerId, hour }),
      markOf: ({ settings }) => settings.hour,
    };
  },
  'PUT /api/sharing/partners/:partnerId': async (t, site) => {
    const { keys } = await TestPartner.create(t);
    const { partnerId } = await create(site, 'sharing/partners', { name: 'Clinic', ...keys });
    return {
      path: `sharing/partners/${String(partnerId)}`,
      read: 'sharing',
      pick: ({ partners }) => partners[0],
      edit: (_, mark) => ({ name: `Clinic ${mark}`, ...keys }),
      markOf: ({ name }) => lastDigit(name),
    };
  },
  'POST /api/campaigns/:id': async (_t, site) => {
    await site.a.node.panel('putInterface', { config: INTERFACE, by: 'test' });
    const settings = { ...REMINDER, channels: ['call'] };
    return {
      path: `campaigns/${String((await create(site, 'campaigns', settings)).id)}`,
      edit: (_, mark) => ({ ...settings, name: `Reminder ${mark}` }),
      markOf: (campaign) => lastDigit(campaign.settings.name),
    };
  },
};
