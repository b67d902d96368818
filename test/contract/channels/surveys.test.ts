/** Surveys on a test store with two nodes, an SMS centre, and the outside service as its own process over TLS. */
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { readChatSettings, saveChatSettings } from '#appliance/business/channels/chat/index.js';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import type { Plan, PlanView, Remark, Results } from '#appliance/business/channels/programmes/schemas.js';
import {
  countUnsentLinks,
  readSurveySettings,
  saveSurveySettings,
} from '#appliance/business/channels/programmes/index.js';
import { HospitalFolder } from '#appliance/survey-service/hospital-folder.js';
import { lastDays } from '#cluster/base/calendar.js';
import type { ChatView } from '#cluster/contracts/chat.js';
import { HOLD_UNFINISHED, planHeldDecision } from '#cluster/dr/held-work.js';
import { sendHttp } from '#cluster/outbound/http.js';
import { encryptCallNumbers } from '#cluster/store/cdr/call-numbers.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';
import { hashToken } from '#cluster/rules/surveys/answers.js';
import { OUTBOUND_FIELDS } from '#cluster/schema/survey-types.js';
import type { SurveySettings } from '#cluster/schema/surveys.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { HOUR_MS, SmsScene } from '#test/support/business/sms-scene.js';
import { connector } from '#test/support/loopback-connector.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { notYet, waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const PROGRAM = join(projectRoot, 'dist/appliance/survey-service/main.js');
const DEADLINE_MS = 20_000;
const NUMBER = '+8613800138000';
const PATIENT = 'P0012345';
const COMMENT = `我是张伟，病历号 ${PATIENT}，电话 13800138000 <script>`;
const LOW_SCORE = new URLSearchParams({ q0: '1', q1: '0', q2: COMMENT }).toString();

let store: StorePort;

const query = (sql: string): Promise<readonly Row[]> => store.query([sql], 'weak', DEADLINE_MS);
const rowsOf = async (sql: string): Promise<string[]> =>
  (await query(sql)).map((row) => String(Object.values(row)[0]));

/** A `User` adds the status to the items of a list. */
const listOf = async <Item>(user: User, path: string): Promise<Item[]> =>
  Object.values(await user<Item[]>('GET', path)).filter((one) => typeof one === 'object') as Item[];

interface Call {
  readonly id: string;
  readonly number?: string;
  readonly department?: string;
  readonly isEmergency?: boolean;
  /** The details of its `surveyExit` step. */
  readonly survey?: { readonly answers: string; readonly exit: string };
}

function planCall({ id, number = NUMBER, department = 'reception', isEmergency, survey }: Call): Statement[] {
  const detail = JSON.stringify({ department, questionnaire: 'standard', ...survey });
  const step: Statement = [
    "INSERT INTO call_steps VALUES (?, 1, ?, 'surveyExit', 'a', ?)",
    id,
    Date.now(),
    detail,
  ];
  return [
    [
      `INSERT INTO calls (call_id, generation, revision, direction, caller, department, agent, is_emergency, opened_wall_ms,
        ended_wall_ms, end_reason) VALUES (?1, 1, 1, 'inbound', ?2, ?3, '1001', ?4, ?5, ?5, 'completed')`,
      id,
      encryptCallNumbers(dataKey, number, '').caller,
      department,
      Number(isEmergency === true),
      Date.now(),
    ],
    ['INSERT INTO call_patients VALUES (?, ?, 0)', id, PATIENT],
    ...(survey === undefined ? [] : [step]),
  ];
}

async function open(t: TestContext, links: Partial<SurveySettings['links']> = {}) {
  const tables = ['calls', 'call_steps', 'call_patients', 'tickets'];
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());
  const port = await centre.listen(HOST, 0);
  const scene = await SmsScene.open(t, store, { kind: 'smpp', host: HOST, port, ...DEMO_SMS_LOGIN });
  await store.execute(
    tables.map((table) => [`DELETE FROM ${table}`]),
    DEADLINE_MS,
  );
  const panel = await openTicketPanel(t, store);
  const manager = await panel.user(['dutyManager'], []);
  const setLinks = async (change: typeof links): Promise<void> => {
    const { settings, version } = await readSurveySettings(scene.a.admin);
    const changed = { links: { ...settings.links, ...change } };
    await saveSurveySettings(scene.a.admin, { settings: changed, version, by: 'test' });
    await scene.b.panel('reloadSettings');
  };
  /** Saves and starts a version of a survey, as the form does. */
  const configure = async (change: Partial<Plan>, id = 'survey.standard', user = manager): Promise<void> => {
    const known = (await listOf<PlanView>(manager, 'programmes')).find((one) => one.id === id);
    const { draft = STANDARD_SURVEY, revision = 0 } = known ?? {};
    const saved = await user('POST', `programmes/${id}`, { ...draft, ...change, revision });
    const { error } = saved.error
      ? saved
      : await user('POST', `programmes/${id}/start`, { revision: revision + 1 });
    if (error !== undefined) throw new Error(JSON.stringify(error));
  };
  await setLinks({ url: 'https://chat.example.org', fromHour: 0, toHour: 24, ...links });
  await configure({ rules: [{ channel: 'sms', percent: 100 }] });
  /** Ticks until the query returns exactly these rows. */
  const until = (sql: string, wanted: readonly string[]): Promise<unknown> =>
    waitFor(
      `${sql} gives ${wanted.join()}`,
      async () => {
        await scene.tick();
        const rows = await rowsOf(sql);
        return rows.join() === wanted.join() || notYet(rows);
      },
      { deadlineMs: DEADLINE_MS, intervalMs: 100 },
    );
  return {
    scene,
    centre,
    panel,
    manager,
    setLinks,
    configure,
    until,
    addCalls: (...calls: Call[]) => store.execute(calls.flatMap(planCall), DEADLINE_MS),
    readLinks: async (count: number): Promise<string[]> => {
      await scene.until({ delivered: count });
      return centre.smsReceived().map(({ text }) => /https:\S+/.exec(text)![0]);
    },
    visit: async (link: string, body?: string) => {
      const request = { path: new URL(link).pathname, body: body ?? '', acceptLanguage: 'en' };
      const method = body === undefined ? 'GET' : 'POST';
      return (await scene.b.business.publicMethods['surveyPage']!({ ...request, method })) as {
        status: number;
        html: string;
      };
    },
  };
}

async function startService(t: TestContext) {
  const [data, files] = [makeFolder(t), makeLoopbackCertificate(makeFolder(t))];
  const caCertificate = readFileSync(files.certificate, 'utf8');
  const addHospital = (id: string): string =>
    /key: (\S+)/.exec(
      execFileSync(process.execPath, [PROGRAM, 'add-hospital', id, '--data', data]).toString(),
    )![1]!;
  const keys = { renmin: addHospital('renmin'), xiehe: addHospital('xiehe') };
  const words = ['serve', '--data', data, '--port', '0', '--cert', files.certificate, '--key', files.key];
  const program = new RunningProgram(process.execPath, [PROGRAM, ...words]).endWith(t, 'SIGKILL');
  await program.shows(/is ready/);
  const origin = `https://${HOST}:${/"port":(\d+)/.exec(program.output)![1]!}`;
  return {
    data,
    keys,
    origin,
    links: { isOutside: true, url: `${origin}/renmin`, key: keys.renmin, caCertificate },
    send: async (url: string, body?: string, key = '') => {
      const headers = { authorization: `Bearer ${key}`, 'accept-language': 'en' };
      const method = body === undefined ? 'GET' : 'POST';
      const signal = AbortSignal.timeout(DEADLINE_MS);
      const response = await sendHttp(connector, {
        method,
        url: new URL(url),
        headers,
        body,
        tls: { ca: caCertificate },
        signal,
      });
      return `${String(response.status)} ${response.body.toString()}`;
    },
    /** Returns the name and content of every file, and the log. */
    dump: (): string => {
      const entries = readdirSync(data, { recursive: true, withFileTypes: true }).filter((one) =>
        one.isFile(),
      );
      const paths = entries.map(({ parentPath, name }) => join(parentPath, name));
      return [
        ...paths.map((path) => `${path.slice(data.length)}\n${readFileSync(path, 'utf8')}`),
        program.output,
      ].join('\n');
    },
  };
}

/** Returns the dotted path of every value that is not an object or an array of objects. */
function pathsOf(value: unknown, path: readonly string[] = []): string[] {
  if (Array.isArray(value))
    return value.length === 0 ? [path.join('.')] : value.flatMap((one) => pathsOf(one, path));
  if (typeof value !== 'object' || value === null) return [path.join('.')];
  return Object.entries(value).flatMap(([name, one]) => pathsOf(one, [...path, name]));
}

spec('surveys', { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('keeps no name, number or patient ID at the outside service, and fetches the answer', async (t) => {
    const service = await startService(t);
    const { scene, addCalls, readLinks, until } = await open(t, service.links);
    await addCalls({ id: 'call-7f3k' });
    const [link = ''] = await readLinks(1);
    assert.match(await service.send(link), /^200 [^]*How would you rate/);
    assert.match(await service.send(link, LOW_SCORE), /^200 [^]*have been submitted/);
    assert.match(await service.send(link, 'q0=5'), 'already been submitted');

    const dump = service.dump();
    assert.match(
      dump,
      /answers\/\w{64}\n\S{100}[^]*您对本次服务满意吗/,
      'the dump has the answer and the questions',
    );
    const decoded = dump.split(/[^\w-]/).map((word) => Buffer.from(word, 'base64url').toString());
    const secrets = ['张伟', '13800138000', PATIENT, 'call-7f3k', 'reception', '"1001"', HOST];
    for (const secret of [...secrets, link.slice(-22), service.keys.renmin])
      assert.not.match(`${dump} ${decoded.join(' ')}`, secret);

    scene.a.storeState = 'lost';
    scene.skip(60_000);
    await until("SELECT concat_ws(' ', channel, agent, score, ticket) FROM survey_responses", [
      'sms 1001 1 opened',
    ]);
    const [ticket, ...others] = await query('SELECT * FROM tickets');
    assert.equal([ticket!['priority'], ticket!['patient_ref'], others], ['high', PATIENT, []]);
    assert.is(dataKey.decrypt('tickets.phone', String(ticket!['phone'])), NUMBER);
    assert.match(dataKey.decrypt('tickets.description', String(ticket!['description'])), COMMENT);
    await waitFor('the service has deleted the answer', () => !service.dump().includes('answers/'));
    assert.not.match(service.dump(), '您对本次服务满意吗');
    assert.match(await service.send(link, 'q0=5'), 'already been submitted');
    const stored = [await query('SELECT * FROM survey_responses'), await query('SELECT * FROM survey_links')];
    assert.not.match(JSON.stringify(stored), new RegExp(`张伟|13800138000|${link.slice(-22)}`));
  });

  it('sends exactly the fields that the panel lists, and no link while the service fails', async (t) => {
    const files = makeLoopbackCertificate(makeFolder(t));
    const tls = { key: readFileSync(files.key), cert: readFileSync(files.certificate, 'utf8') };
    const bodies: unknown[] = [];
    const server = createServer(tls, (request, response) => {
      void readText(request).then(
        (body) => (bodies.push(JSON.parse(body)), response.writeHead(502).end('<html>')),
      );
    });
    t.defer(() => void server.close());
    await new Promise<void>((resolve) => server.listen(0, HOST, resolve));
    const url = `https://${HOST}:${String((server.address() as AddressInfo).port)}/h`;
    const { scene, addCalls } = await open(t, {
      isOutside: true,
      url,
      key: 'k'.repeat(20),
      caCertificate: tls.cert,
    });
    await addCalls({ id: 'c1' });
    await scene.tick();
    const status = await waitFor('the failure is reported', async () => {
      await scene.tick();
      const found = await scene.a.panel('surveyServiceStatus');
      return found.problem === null ? notYet(found) : found;
    });
    assert.match(status.problem!, 'HTTP 502');
    assert.is(await countUnsentLinks(scene.a.admin), 1);
    assert.equal([...new Set(pathsOf(bodies))].toSorted(), OUTBOUND_FIELDS.toSorted());
    assert.equal(await query('SELECT id FROM sms_messages'), []);
    scene.skip(4 * 24 * HOUR_MS);
    await scene.tick();
    assert.equal(
      await query('SELECT contact_id FROM survey_responses'),
      [],
      'an unsent survey is not counted',
    );
  });

  it('isolates hospitals, and survives bad requests and a forged answer', async (t) => {
    const { origin, keys, links, send, data, dump } = await startService(t);
    const { scene, addCalls, readLinks, setLinks } = await open(t, links);
    await addCalls({ id: 'c1' });
    const [link = ''] = await readLinks(1);
    const tokenHash = hashToken(link.slice(-22));
    assert.match(await send(link.replace('renmin', 'xiehe')), /^404/);
    assert.match(await send(link, 'q0=9&q2=<script>'), /^400 [^]*&#60;script/);
    assert.match(await send(link, 'q0=4'), /^200/);
    const request = { publicKey: 'A'.repeat(43), invitations: [], received: [tokenHash] };
    const exchange = (id: string, key: string, change: object = {}) =>
      send(`${origin}/${id}/exchange`, JSON.stringify({ ...request, ...change }), key);
    assert.match(await exchange('renmin', keys.xiehe), /^401/);
    assert.is(await exchange('xiehe', keys.xiehe), '200 {"answers":[]}');
    assert.match(
      await exchange('xiehe', keys.xiehe, { received: [`../../renmin/answers/${tokenHash}`] }),
      /^400 .*tokenHash/,
    );
    for (const body of ['null', '{', '[]'])
      assert.match(await send(`${origin}/xiehe/exchange`, body, keys.xiehe), /^400/);
    assert.match(await send(link, 'x'.repeat(50_000)).catch(() => '400'), /^400/);
    assert.match(dump(), `/renmin/answers/${tokenHash}`);

    writeFileSync(join(data, 'renmin/answers', tokenHash), 'forged.answer');
    scene.skip(60_000);
    await scene.tick();
    await waitFor(
      'the forged answer is discarded',
      () => readdirSync(join(data, 'renmin/answers')).length === 0,
    );
    assert.equal(await rowsOf('SELECT COUNT(score) FROM survey_responses'), ['0']);
    assert.equal(await scene.a.panel('testSurveyService'), { problem: null });
    await setLinks({ key: keys.xiehe });
    assert.match((await scene.a.panel('testSurveyService')).problem!, /HTTP 401, .*access key/);

    const [hospital, later] = [HospitalFolder.find(data, 'renmin')!, Date.now() + 73 * HOUR_MS];
    assert.equal(hospital.visit(link.slice(-22), undefined, later), { state: 'closed' });
    await hospital.deleteExpired(later);
    assert.not.match(dump(), tokenHash);
  });

  it('sends one link to a served mobile caller, which works once and expires', async (t) => {
    const { scene, addCalls, readLinks, visit, until, configure } = await open(t);
    const rule = { channel: 'sms' } as const;
    await configure({
      rules: [
        { ...rule, percent: 100 },
        { ...rule, departmentId: 'pharmacy', percent: 0 },
      ],
    });
    await addCalls(
      { id: 'c1' },
      { id: 'c2-same-number' },
      { id: 'c3', number: '+8613800138003' },
      { id: 'emergency', number: '+8613800138004', isEmergency: true },
      { id: 'landline', number: '+861065120000' },
      { id: 'withheld', number: '' },
      { id: 'unsampled', number: '+8613800138005', department: 'pharmacy' },
    );
    const [first = '', second = ''] = await readLinks(2);
    assert.match((await visit(first, 'q1=1')).html, 'answer the first question');
    assert.match((await visit(first, 'q0=3')).html, 'have been submitted');
    assert.match((await visit(first, 'q0=1')).html, 'already been submitted');
    await until("SELECT concat_ws(' ', COUNT(*), SUM(score), COUNT(ticket)) FROM survey_responses", [
      '2 3 0',
    ]);
    assert.is((await visit(`${first.slice(0, -22)}${'A'.repeat(22)}`)).status, 404);
    assert.is((await visit(second)).status, 200);
    scene.skip(73 * HOUR_MS);
    assert.is((await visit(second, 'q0=5')).status, 404);
    scene.skip(180 * 24 * HOUR_MS);
    await until(
      "SELECT concat_ws(' ', SUM(score), COUNT(sealed) + COUNT(phone_hash) + COUNT(patient_ref)) FROM survey_responses",
      ['3 0'],
    );
    assert.equal(await query('SELECT 1 FROM survey_links'), []);
  });

  it('holds links outside the sending hours, and does nothing on standby', async (t) => {
    const start = new Date();
    const hour = (start.getUTCHours() + 8 + 3) % 24;
    const { scene, addCalls, readLinks, until } = await open(t, { fromHour: hour, toHour: hour + 1 });
    await addCalls({ id: 'c1' });
    scene.a.isServing = scene.b.isServing = false;
    await scene.tick();
    assert.equal(await query('SELECT 1 FROM survey_responses'), []);
    scene.a.isServing = scene.b.isServing = true;
    await until('SELECT state FROM survey_links', ['new']);
    await scene.tick();
    assert.equal(await query('SELECT id FROM sms_messages'), []);
    scene.skip((3 * 60 + 5 - start.getUTCMinutes()) * 60_000);
    assert.is((await readLinks(1)).length, 1);
  });

  it('holds a link that the primary site may have sent, until an operator releases it at the promoted site', async (t) => {
    const start = new Date();
    const hour = (start.getUTCHours() + 8 + 3) % 24;
    const { scene, addCalls, readLinks, until } = await open(t, { fromHour: hour, toHour: hour + 1 });
    await addCalls({ id: 'c1' });
    await until('SELECT state FROM survey_links', ['new']);
    await store.execute(HOLD_UNFINISHED, DEADLINE_MS);
    scene.skip((3 * 60 + 5 - start.getUTCMinutes()) * 60_000);
    await scene.tick();
    await scene.tick();
    assert.equal(await query('SELECT id FROM sms_messages'), []);
    await store.execute(planHeldDecision('surveys', 'release', Date.now()), DEADLINE_MS);
    assert.is((await readLinks(1)).length, 1);
  });

  it('creates no link for a call from before a promotion, which the primary site may have surveyed', async (t) => {
    const { addCalls, until } = await open(t);
    t.defer(() => store.execute([['DELETE FROM site_merges']], DEADLINE_MS));
    await store.execute(
      [
        ...planCall({ id: 'before' }),
        ['UPDATE calls SET ended_wall_ms = ended_wall_ms - 60000'],
        [
          "INSERT INTO site_merges (epoch, node_id, promoted_wall_ms) VALUES (1, 'a', ?)",
          Date.now() - 30_000,
        ],
      ],
      DEADLINE_MS,
    );
    await addCalls({ id: 'after', number: '+8613800138003' });
    await until('SELECT contact_id FROM survey_links', ['after']);
  });

  it('samples keypad surveys, stores their results once, and keeps each answer and its ticket from the rated department', async (t) => {
    const { scene, panel, addCalls, until, configure } = await open(t);
    await configure({ rules: [{ channel: 'call', percent: 25 }], lowScoreDepartment: 'complaints' });
    const plan = async (callId: string, number = '') =>
      JSON.stringify(
        await scene.a.business.callMethods['planCallSurvey']!({ callId, departmentId: 'reception', number }),
      );
    const ids = Array.from({ length: 400 }, (_, at) => `call-${String(at)}`);
    const plans = await Promise.all(ids.map((id) => plan(id)));
    const sampled = ids.filter((_, at) => plans[at]!.includes('surveyOverall'));
    assert.ok(sampled.length > 75 && sampled.length < 125, String(sampled.length));

    panel.answers.set('patientCard', { patient: { name: '王珅' } });
    const rated = await panel.logIn(['supervisor'], ['complaints']);
    const agents = [{ id: '1001', account: panel.identity.options.cache.accounts.at(-1)!.name }];
    const addStaff = `INSERT INTO config_versions (kind, version, sha256, json, created_by, created_wall_ms, is_active)
      VALUES ('staff', 1, '', ?, '', 0, 1)`;
    await store.execute([[addStaff, JSON.stringify({ config: { agents } })]], 5000);
    await addCalls(
      { id: 'c1', survey: { answers: 'overall=2&resolved=0', exit: 'interrupted' } },
      { id: 'c2', survey: { answers: '', exit: 'callerHungUp' } },
      { id: 'c3', survey: { answers: 'overall=5', exit: 'callerHungUp' }, department: 'pharmacy' },
      { id: 'c4', survey: { answers: 'overall=1', exit: 'emergency' } },
    );
    await until("SELECT concat_ws(' ', contact_id, score, ticket) FROM survey_responses ORDER BY 1", [
      'c1 2 opened',
      'c2',
      'c3 5',
    ]);
    assert.equal(await rowsOf("SELECT concat_ws(' ', contact_id, type, department) FROM tickets"), [
      'c1 complaint complaints',
    ]);
    assert.is(await plan(sampled[0]!, NUMBER), '{"survey":null}', 'the number was asked recently');

    const read = async (role: string, path: string, departments = ['reception']) => {
      const headers = panel.headers(await panel.logIn([role], departments));
      return panel.server.inject({ url: `/api/${path}`, headers });
    };
    const days = lastDays(2, Date.now(), 'Asia/Shanghai');
    const results = `programmes/survey.standard/results?from=${days[0]}&to=${days[1]}`;
    const reachOf = async (role: string) =>
      (await read(role, results)).json<Results>().reach.map(({ due, answered }) => [due, answered]);
    assert.equal([await reachOf('supervisor'), await reachOf('dutyManager')], [[[2, 1]], [[3, 2]]]);
    assert.is((await read('agent', results)).statusCode, 403);
    const responseOf = async (contactId: string, departments: string[]) =>
      (await read('dutyManager', `contacts/${contactId}/survey`, departments)).json<{
        response: Row | null;
      }>().response;
    assert.is((await read('supervisor', 'contacts/c1/survey')).statusCode, 403);
    assert.is(await responseOf('c1', ['reception']), null);
    assert.is((await responseOf('c3', ['reception']))?.['ticketId'], null);
    assert.is((await responseOf('c1', []))?.['ticketId'], 'survey-c1');
    assert.is(panel.store.entries.at(-1)?.action, 'surveyResponsesRead');
    assert.equal(await reachOf('integration'), [[2, 1]]);
    assert.is((await read('integration', results.replace('results', 'remarks'))).statusCode, 403);

    const readTicket = async (cookie: string) => {
      const headers = panel.headers(cookie);
      const [ticket, ...lists] = await Promise.all([
        panel.server.inject({ url: '/api/tickets/survey-c1', headers }),
        panel.server.inject({ url: '/api/tasks', headers }),
        panel.server.inject({ url: '/api/tickets/search', method: 'POST', payload: {}, headers }),
      ]);
      return [ticket.statusCode, ...lists.map(({ body }) => body.includes('Low survey score'))];
    };
    assert.equal(await readTicket(await panel.logIn(['supervisor'], ['complaints'])), [200, true, true]);
    assert.equal(await readTicket(await panel.logIn(['dutyManager'], ['pharmacy'])), [200, true, true]);
    assert.equal(await readTicket(rated), [404, false, false]);
    for (const role of ['supervisor', 'dutyManager', 'complianceOfficer'])
      assert.equal(await readTicket(await panel.logIn([role], ['reception'])), [404, false, false], role);
    const inBoth = await panel.logIn(['supervisor'], ['complaints', 'reception']);
    assert.equal(await readTicket(inBoth), [404, false, false]);
  });

  it('shows a rated department closed months without the calls, and the others each answer on the same day', async (t) => {
    const { scene, panel, addCalls, readLinks, visit, until } = await open(t);
    await addCalls(
      ...[1, 2, 3, 4, 5].map((at) => ({ id: `c${String(at)}`, number: `+861380013801${String(at)}` })),
    );
    for (const link of await readLinks(5)) await visit(link, 'q0=4&q2=ok');
    await until('SELECT COUNT(*) FROM programme_figures', ['5']);
    const [from, to] = lastDays(1, scene.a.clock.wallMs(), 'Asia/Shanghai');
    const read = async (role: string, departments: string[]) => {
      const user = await panel.user([role], departments);
      const path = (what: string): string => `programmes/survey.standard/${what}?from=${from}&to=${to}`;
      const { questions, waiting } = await user<Results>('GET', path('results'));
      const remarks = await listOf<Remark>(user, path('remarks'));
      const withCall = remarks.filter(({ contactId }) => contactId !== undefined);
      return [questions[0]!.average, waiting?.answers, remarks.length, withCall.length];
    };
    panel.clock.jumpWall(scene.a.clock.wallMs() - panel.clock.wallMs());
    assert.equal(await read('dutyManager', []), [4, undefined, 5, 5]);
    for (const role of ['supervisor', 'dutyManager'])
      assert.equal(await read(role, ['reception']), [null, 5, 0, 0], role);
    panel.clock.jumpWall(40 * 24 * HOUR_MS);
    assert.equal(await read('supervisor', ['reception']), [4, undefined, 5, 0]);
  });

  it('gives the duty managers a low score that no other department can take, and a complaint in a remark', async (t) => {
    const { panel, manager, addCalls, readLinks, visit, until, configure } = await open(t);
    await addCalls({ id: 'c1', department: 'complaints' });
    const [link = ''] = await readLinks(1);
    await visit(link, new URLSearchParams({ q0: '3', q2: '态度很差我要投诉' }).toString());
    await until('SELECT quote(department) FROM tickets', ["''"]);
    panel.answers.set('patientCard', { patient: { name: '王珅' } });
    const supervisor = await panel.user(['supervisor'], ['complaints']);
    const statusOf = async (user: User) => (await user('GET', 'tickets/survey-c1')).httpStatus;
    assert.equal([await statusOf(manager), await statusOf(supervisor)], [200, 404]);
    assert.match(JSON.stringify(await manager('GET', 'tasks')), 'Low survey score');
    const moved = await manager('POST', 'tickets/survey-c1/steps', {
      step: 'dispatch',
      text: '',
      department: 'pharmacy',
      revision: 1,
    });
    assert.is(moved.error, undefined);

    const rules = [{ channel: 'call', departmentId: 'complaints', percent: 100 }] as const;
    await assertRejects(configure({ rules, lowScoreDepartment: 'complaints' }), /lowScoreDepartment/);
    await assertRejects(configure({ rules }, 'survey.standard', supervisor), /department/);
  });

  it('continues the results of a question after a spelling correction, and not after a rewording', async (t) => {
    const { scene, manager, addCalls, until, configure } = await open(t);
    for (const [at, [zh, corrections]] of (
      [
        ['您满义吗？', []],
        ['您满意吗？', ['overall']],
        ['您等得久吗？', []],
      ] as const
    ).entries()) {
      await configure({ questions: [{ ...STANDARD_SURVEY.questions[0]!, texts: { zh } }], corrections });
      await addCalls({ id: `c${String(at)}`, survey: { answers: 'overall=4', exit: 'callerHungUp' } });
      await until('SELECT COUNT(*) FROM programme_figures', [String(at + 1)]);
    }
    const [from, to] = lastDays(2, scene.a.clock.wallMs(), 'Asia/Shanghai');
    const { questions } = await manager<Results>(
      'GET',
      `programmes/survey.standard/results?from=${from}&to=${to}`,
    );
    assert.equal(
      questions.map(({ question, answers }) => [question.texts.zh, answers]),
      [
        ['您等得久吗？', 1],
        ['您满意吗？', 2],
      ],
    );
  });

  it('lets one running survey follow a channel, and asks no caller once it is paused', async (t) => {
    const { scene, manager, configure } = await open(t);
    const rules = [{ channel: 'call', percent: 100 }] as const;
    const plan = async () =>
      JSON.stringify(
        await scene.a.business.callMethods['planCallSurvey']!({
          callId: 'c',
          departmentId: 'reception',
          number: '',
        }),
      );
    const setRunning = (isEnrolling: boolean) =>
      manager('POST', 'programmes/survey.standard/enrolling', { isEnrolling });
    await configure({ rules });
    await assertRejects(configure({ rules }, 'survey.second'), /rules\.0\.departmentId/);
    await assertRejects(configure({ rules }, 'second'), /trigger/);
    await setRunning(false);
    assert.is(await plan(), '{"survey":null}');
    await configure({ rules }, 'survey.second');
    assert.match(await plan(), '"questionnaireId":"second"');
    assert.is((await setRunning(true)).httpStatus, 400);
  });

  it('offers one rating form after a chat with an agent, but none after an emergency', async (t) => {
    const { scene, visit, until, configure } = await open(t);
    await configure({ rules: [{ channel: 'chat', percent: 100 }] });
    const { settings, version } = await readChatSettings(scene.a.admin);
    await saveChatSettings(scene.a.admin, {
      settings: { ...settings, isEnabled: true, publicUrl: 'https://chat.example.org' },
      version,
      by: 'test',
    });
    await scene.tick();
    const [a, b] = [scene.a, scene.b].map(({ business }) => business.publicMethods);
    const chat = async (change: string): Promise<(string | undefined)[]> => {
      const token = randomUUID();
      await a!['chatSend']!({ token, id: 'm1', text: '你好', language: 'zh', mayOpen: true });
      await store.execute(
        [[`UPDATE conversations SET department = 'reception', ${change} WHERE state = 'bot'`]],
        DEADLINE_MS,
      );
      await a!['chatEnd']!({ token });
      const views = await Promise.all([a, b].map((node) => node!['chatWait']!({ token, revision: 0 })));
      return (views as ChatView[]).map(({ ratingPath }) => ratingPath);
    };
    assert.equal(await chat('agent = NULL'), [undefined, undefined]);
    assert.equal(await chat("agent = '1001', emergency_wall_ms = 1"), [undefined, undefined]);
    const [path, pathAtPartner] = await chat("agent = '1001'");
    assert.is(path, pathAtPartner);
    assert.is((await visit(`https://chat.example.org${path!}`, 'q0=2')).status, 200);
    await until("SELECT concat_ws(' ', channel, agent, score, ticket) FROM survey_responses", [
      'chat 1001 2 opened',
    ]);
  });

  it('names the field of invalid settings, and keeps the key only for its address', async (t) => {
    const outside = { isOutside: true, url: 'https://a.example.org/h', key: 'k'.repeat(20) };
    const { scene, setLinks, configure } = await open(t, outside);
    assert.not.match(JSON.stringify(await readSurveySettings(scene.b.admin)), /kkkk|privateKey/);
    await setLinks({ toHour: 23 });
    await assertRejects(setLinks({ url: 'https://b.example.org/h' }), /links\.key/);
    await assertRejects(setLinks({ ...outside, url: 'http://a.example.org/h' }), /links\.url/);
    await assertRejects(
      configure({ rules: [{ channel: 'chat', departmentId: 'x', percent: 1 }] }),
      /department/,
    );
    const { settings } = await readSurveySettings(scene.a.admin);
    await assertRejects(saveSurveySettings(scene.b.admin, { settings, version: 1, by: 't' }), /another user/);
  });
});
