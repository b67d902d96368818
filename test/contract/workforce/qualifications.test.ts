/** Licences and training through the panel's API, and call control's view of them, on a test store. */
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer, json } from 'node:stream/consumers';
import PdfDocument from 'pdfkit';
import type { CourseView, Notice, Overview } from '#appliance/business/workforce/qualifications/schemas.js';
import { QualificationFollower } from '#appliance/call-control/config/qualification-follower.js';
import { endOfDay } from '#cluster/base/calendar.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { clusterErrors } from '#cluster/errors.js';
import { listBarredQueues } from '#cluster/rules/qualifications/eligibility.js';
import { readQualifications } from '#cluster/store/read-qualifications.js';
import { queryRows } from '#cluster/store/result-rows.js';
import { SignedFile } from '#appliance/call-control/config/signed-file.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { sampleCertificate } from '#ops/tooling/lab/demo/qualifications.js';
import { resetStore } from '#test/support/business/business-node.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { findSchemaMismatches } from '#test/support/panel/find-schema-mismatches.js';
import { demoDirectory } from '#test/support/panel/qualification-site.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const DEADLINE_MS = 20_000;
const HOUR_MS = 3_600_000;
/** 10:00 in the hospital. */
const START_WALL_MS = Date.parse('2027-03-01T10:00:00+08:00');
const TABLES = [
  'licences',
  'courses',
  'course_attempts',
  'qualification_overrides',
  'qualification_settings',
];
const PDF = sampleCertificate(['SECRET-CERTIFICATE']);
/** Written by libjpeg. */
const JPEG = Buffer.from(
  '/9j/4AAQSkZJRgABAQEABAAEAAD/2wBDABALDA4MChAODQ4SERATGCgaGBYWGDEjJR0oOjM9PDkzODdASFxOQERXRTc4UG1RV19i' +
    'Z2hnPk1xeXBkeFxlZ2P/2wBDARESEhgVGC8aGi9jQjhCY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2Nj' +
    'Y2NjY2NjY2P/wAARCAARABgDASIAAhEBAxEB/8QAFgABAQEAAAAAAAAAAAAAAAAAAAIG/8QAGxABAAICAwAAAAAAAAAAAAAAAAES' +
    'AhEhInH/xAAUAQEAAAAAAAAAAAAAAAAAAAAA/8QAFBEBAAAAAAAAAAAAAAAAAAAAAP/aAAwDAQACEQMRAD8A33e87nGvnKgAAAAA' +
    'AB//2Q==',
  'base64',
);
const LICENCE = {
  number: 'N2021007',
  scope: 'nurse',
  expiresOn: '2027-12-31',
  base64: PDF.toString('base64'),
};
const ENDED = {
  transitionEndsOn: '2027-01-01',
  recheckDays: 180,
  isRecheckEnforced: false,
  isConfirmed: true,
};
const OF_1010 = 'qualifications/agents/1010';
const FEVER = [{ id: 'fever-clinic' }];

spec('licences and training', { deadlineMs: 120_000 }, (it, before) => {
  let store: StorePort;

  /** Opens a panel some hours after the start. Agent 1010 works in the fever clinic, and `boss` supervises it. */
  async function open(t: TestContext, hours = 0) {
    const clock = new FakeClock({ wallMs: START_WALL_MS + hours * HOUR_MS });
    const panel = await openTicketPanel(t, store, { clock });
    const agent = await panel.user(['agent']);
    const boss = await panel.user(['supervisor'], ['fever-clinic']);
    const manager = await panel.user(['dutyManager']);
    panel.answers.set('directory', demoDirectory({ '1010': 'someone-0', '1009': 'someone-1' }));
    panel.answers.set('queueSms', { ids: [] });
    await panel.live.refreshDirectory();
    const audited = (action: string) => panel.store.entries.filter((entry) => entry.action === action);
    /** Runs the scheduled work, and returns the alarms that follow from it. */
    const upkeep = async (): Promise<readonly string[]> => {
      await panel.runTask('qualifications');
      await panel.runTask('qualifications');
      const { alarms } = await panel.live.snapshot();
      return alarms.map(({ code, params }) => [code, ...Object.values(params ?? {})].join(' '));
    };
    return { ...panel, agent, boss, manager, audited, upkeep };
  }

  async function start(t: TestContext) {
    await store.execute(
      [...TABLES, 'ticket_attachments'].map((table) => [`DELETE FROM ${table}`]),
      DEADLINE_MS,
    );
    return open(t);
  }

  async function upload(user: User, fields: object = {}): Promise<string> {
    const answer = await user<{ licenceId: string }>('POST', `${OF_1010}/licences`, {
      ...LICENCE,
      ...fields,
    });
    assert.is(answer.httpStatus, 200, JSON.stringify(answer));
    return `licences/${answer.licenceId}`;
  }

  async function decide(
    user: User,
    path: string,
    action = 'verify',
    from = 'pending',
    comment = '',
  ): Promise<string> {
    return (await user('POST', `${path}/decision`, { action, from, comment })).error?.code ?? 'done';
  }

  async function standingOf(user: User): Promise<string> {
    const { agents } = await user<{ agents: Notice[] }>('GET', 'qualifications/notices');
    const [queue] = agents.find(({ agentId }) => agentId === '1010')?.queues ?? [];
    return queue === undefined
      ? 'ok'
      : [queue.exemption ?? 'barred', ...queue.gaps.map(({ reason }) => reason)].join(' ');
  }

  before(async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  it('bars nobody on the day of the upgrade, warns after 30 days, and enforces licences after 60', async (t) => {
    const first = await start(t);
    assert.equal([await first.upkeep(), await standingOf(first.agent)], [[], 'transition licenceMissing']);
    assert.equal(await (await open(t, 31 * 24)).upkeep(), ['licenceTransitionEnds 2027-04-30 7']);
    assert.is(await standingOf((await open(t, 60 * 24)).agent), 'transition licenceMissing');
    assert.is(await standingOf((await open(t, 61 * 24)).agent), 'barred licenceMissing');
    const refused = await first.manager('PUT', 'qualifications/policy', { ...ENDED, isConfirmed: false });
    assert.match(refused.error?.fields?.[0]?.fix ?? '', /: 7\. Confirm/);
  });

  it('stores a licence encrypted, and counts it only after a second person has verified it', async (t) => {
    const { agent, boss, manager, user, folder, audited, store: identities } = await start(t);
    await manager('PUT', 'qualifications/policy', ENDED);
    const byBoss = await upload(boss);
    assert.is(await decide(boss, byBoss), 'QUALIFICATION_SECOND_PERSON');
    const path = await upload(agent, { mobile: '13800130999' });
    assert.is(await standingOf(agent), 'barred licencePending');
    const [stranger, colleague] = [
      await user(['supervisor'], ['complaints']),
      await user(['agent'], ['fever-clinic']),
    ];
    assert.equal(
      [
        await decide(manager, byBoss),
        await decide(agent, path),
        await decide(stranger, path),
        (await colleague('GET', `${path}/file`)).error?.code,
        (await colleague('POST', `${OF_1010}/licences`, LICENCE)).error?.code,
        await decide(boss, path, 'reject'),
        await decide(boss, path),
        await decide(manager, path, 'reject', 'pending', 'blurred'),
      ],
      [
        'PANEL_NOT_FOUND',
        'PANEL_NOT_ALLOWED',
        'PANEL_NOT_FOUND',
        'PANEL_NOT_FOUND',
        'PANEL_NOT_FOUND',
        'PANEL_BAD_REQUEST',
        'done',
        'PANEL_CONFLICT',
      ],
    );
    assert.is(await standingOf(agent), 'ok');
    assert.ok(PDF.equals((await boss<{ file: Buffer }>('GET', `${path}/file`)).file));
    assert.equal(
      audited('licenceVerified').map(({ outcome }) => outcome),
      ['refused', 'done'],
    );
    const rows = await store.query(['SELECT * FROM licences, ticket_attachments'], 'weak', DEADLINE_MS);
    const files = readdirSync(folder).map((name) => readFileSync(`${folder}/${name}`, 'latin1'));
    assert.not.match(JSON.stringify([rows, files, identities.entries]), /N2021007|13800130999|SECRET|%PDF/);
    const { agents } = await agent<Overview>('GET', 'qualifications');
    assert.equal(
      agents.map(({ licences }) => licences.map(({ number }) => number)),
      [['N2021007']],
    );
    const own = await manager<{ licenceId: string }>('POST', 'qualifications/agents/1009/licences', LICENCE);
    assert.is(await decide(boss, `licences/${own.licenceId}`), 'QUALIFICATION_SECOND_PERSON');
  });

  it('accepts real PDFs and images, and refuses disguised, truncated and scripted files', async (t) => {
    const { agent } = await start(t);
    const document = new PdfDocument().text('licence');
    document.end();
    const pdf = await buffer(document);
    const png = readFileSync(`${projectRoot}/docs/panel/tickets.png`);
    const real = [pdf, png, JPEG];
    for (const file of real) await upload(agent, { base64: file.toString('base64') });
    const forged = [
      ...real.map((file) => file.subarray(0, -40)),
      ...real.map((file) => Buffer.concat([file.subarray(0, 16), Buffer.from('<script>alert(1)</script>')])),
      Buffer.from(pdf.toString('latin1').replace('/Producer', '/Launch  '), 'latin1'),
      Buffer.concat([png, Buffer.alloc(5 * 1024 * 1024 - png.length + 1)]),
      Buffer.alloc(0),
    ];
    const bodies = [
      ...forged.map((file) => ({ base64: file.toString('base64') })),
      { expiresOn: '2027-02-28' },
      { expiresOn: '2028-02-30' },
    ];
    const fields = [];
    for (const body of bodies)
      fields.push(
        (await agent('POST', `${OF_1010}/licences`, { ...LICENCE, ...body })).error?.fields?.[0]?.path,
      );
    assert.equal(fields, [...forged.map(() => 'base64'), 'expiresOn', 'expiresOn']);
  });

  it('sends one notice each at 60, 30 and 7 days, and bars the agent after the last day', async (t) => {
    const { agent, boss, manager } = await start(t);
    await manager('PUT', 'qualifications/policy', ENDED);
    await decide(boss, await upload(agent, { expiresOn: '2027-05-01', mobile: '13800130999' }));
    const seen = [];
    for (const hours of [0, 16, 24, 49, 30 * 24, 31 * 24, 54 * 24, 56 * 24]) {
      const panel = await open(t, hours);
      const alarms = await panel.upkeep();
      const texts = panel.commands.filter(({ method }) => method === 'queueSms');
      if (alarms.length + texts.length > 0)
        seen.push([hours / 24, alarms, texts.length, panel.audited('licenceNoticeSent').length]);
    }
    assert.equal(
      seen,
      [
        [1, 60],
        [31, 30],
        [54, 7],
      ].map(([day, within]) => [day, [`licenceExpiring ${String(within)} 2027-05-01`], 1, 1]),
    );
    const [lastHour, expired] = [await open(t, 61 * 24 + 13.99), await open(t, 61 * 24 + 14)];
    assert.equal(
      [await standingOf(lastHour.agent), await standingOf(expired.agent), await standingOf(expired.boss)],
      ['ok', 'barred licenceExpired', 'barred licenceExpired'],
    );
    await decide(expired.boss, await upload(expired.agent));
    const { agents } = await expired.agent<Overview>('GET', 'qualifications');
    assert.equal(
      agents[0]?.licences.map(({ state }) => state),
      ['verified', 'replaced'],
    );
    assert.is(endOfDay('2027-03-27', 'Europe/Berlin'), Date.parse('2027-03-28T00:00:00+01:00'));
  });

  it('verifies again through the registry, and stops calls only if it reports a revocation', async (t) => {
    const requests: unknown[] = [];
    let answer = '';
    const server = createServer((request, response) => {
      void json(request).then((body) => {
        requests.push([request.headers.authorization, body]);
        response.end(answer);
      });
    }).listen(0, '127.0.0.1');
    t.defer(() => void server.close());
    await once(server, 'listening');
    const url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/check`;
    const { agent, boss, manager } = await start(t);
    await manager('PUT', 'qualifications/policy', { ...ENDED, recheckDays: 30, isRecheckEnforced: true });
    await manager('PUT', 'qualifications/registry', { url, authorization: 'Bearer key' });
    await manager('PUT', 'qualifications/registry', { url });
    const path = await upload(agent);
    const says = (status: string, more = {}): string =>
      JSON.stringify({ number: LICENCE.number, status, ...more });
    answer = says('valid');
    assert.is((await boss<{ result: string }>('POST', `${path}/registry-check`)).result, 'valid');
    assert.is(await standingOf(agent), 'barred licencePending');
    assert.equal(requests, [
      ['Bearer key', { number: 'N2021007', name: '吴昊', scope: 'nurse', expiresOn: '2027-12-31' }],
    ]);
    await decide(boss, path);
    const days = [
      [22, says('revoked'), [], 'ok'],
      [23, '<html>', [], 'ok'],
      [25, says('revoked', { number: 'other' }), ['licencesNeedRecheck 1'], 'ok'],
      [27, says('valid', { expiresOn: '2027-06-01' }), ['licencesNeedRecheck 1'], 'ok'],
      [30, says('notFound'), ['licencesNeedRecheck 1'], 'barred recheckOverdue'],
      [31, says('valid'), [], 'ok'],
      [54, says('suspended'), ['licencesRevoked 1'], 'barred licenceRevoked'],
    ] as const;
    for (const [day, text, ...expected] of days) {
      answer = text;
      const panel = await open(t, day * 24);
      assert.equal([await panel.upkeep(), await standingOf(panel.agent)], expected, `day ${String(day)}`);
    }
    assert.is(requests.length, 7);
    assert.is(await decide(boss, path, 'verify', 'revoked', 'registry error'), 'done');
    await manager('PUT', 'qualifications/registry', { url: `${url}2` });
    assert.is(
      (await manager<{ hasAuthorization: boolean }>('GET', 'qualifications/registry')).hasAuthorization,
      false,
    );
  });

  it('requires a course, limits quiz attempts, and lets a completion expire', async (t) => {
    const { agent, boss, manager } = await start(t);
    const questions = [0, 1].map((answer) => ({ text: 'q', options: ['a', 'b'], answer }));
    const course = {
      title: 'Triage',
      material: '',
      validDays: 10,
      passPercent: 100,
      isArchived: false,
      questions,
      revision: 0,
    };
    const rule = { isClinical: false, scopes: [], courseIds: ['triage'], isConfirmed: true };
    const statuses = [
      await manager('PUT', 'qualifications/queues/fever-clinic', rule),
      await boss('PUT', 'courses/triage', course),
      await (await open(t, 1)).boss('PUT', 'courses/triage', course),
      await boss('PUT', 'qualifications/queues/fever-clinic', rule),
      await manager('PUT', 'qualifications/queues/fever-clinic', { ...rule, isConfirmed: false }),
      await manager('PUT', 'qualifications/queues/fever-clinic', rule),
    ].map(({ httpStatus }) => httpStatus);
    assert.equal(statuses, [400, 200, 409, 403, 400, 200]);
    const { revision, questions: shown } = await agent<CourseView>('GET', 'courses/triage');
    assert.not.match(JSON.stringify(shown), 'answer');
    const submit = async (user: User, answers: number[]) => {
      const { error, percent } = await user<{ percent: number }>('POST', 'courses/triage/attempts', {
        revision,
        answers,
      });
      return error?.code ?? percent;
    };
    const guesses = await Promise.all([1, 2, 3, 4].map(() => submit(agent, [0, 0])));
    assert.equal(guesses.sort(), [50, 50, 50, 'QUIZ_ATTEMPTS_USED']);
    assert.is(await standingOf(agent), 'barred courseMissing');
    const nextDay = await open(t, 24);
    assert.equal([await submit(nextDay.agent, [0, 1]), await standingOf(nextDay.agent)], [100, 'ok']);
    const later = await open(t, 11 * 24);
    assert.is(await standingOf(later.agent), 'barred courseExpired');
    await later.boss('POST', `${OF_1010}/attempts`, { courseId: 'triage', completedOn: '2027-03-12' });
    assert.is(await standingOf(later.agent), 'ok');
    const attempts = await later.agent<Record<number, { attemptId: string }>>('GET', `${OF_1010}/attempts`);
    await later.boss('DELETE', `${OF_1010}/attempts/${attempts[0]?.attemptId ?? ''}`);
    assert.is(await standingOf(later.agent), 'barred courseExpired');
  });

  it("limits and audits an override, and forgets a deleted agent's records", async (t) => {
    const { agent, boss, manager, audited, answers } = await start(t);
    await manager('PUT', 'qualifications/policy', ENDED);
    const grant = async (agentId: string, department: string, hours: number) =>
      (
        await boss('PUT', `qualifications/agents/${agentId}/overrides/${department}`, {
          hours,
          reason: 'flu peak',
        })
      ).httpStatus;
    assert.equal(
      [
        await grant('1010', 'fever-clinic', 73),
        await grant('1010', 'pharmacy', 1),
        await grant('1009', 'fever-clinic', 1),
        await grant('1010', 'fever-clinic', 2),
      ],
      [400, 404, 403, 200],
    );
    assert.equal(audited('overrideGranted').at(-1)?.detail, {
      qualificationQueue: 'fever-clinic',
      overrideHours: '2',
      qualificationGaps: 'licenceMissing',
      qualificationReason: 'flu peak',
    });
    assert.equal(
      [await standingOf(agent), await standingOf((await open(t, 2)).agent)],
      ['override licenceMissing', 'barred licenceMissing'],
    );
    const path = await upload(agent);
    await decide(boss, path);
    answers.set('changeStaff', { done: true });
    await manager('DELETE', 'staff/agents/1010');
    assert.equal(
      [await standingOf(agent), (await boss('GET', `${path}/file`)).httpStatus],
      ['barred licenceMissing', 404],
    );
  });

  it('keeps enforcing in call control after a restart without the store, and ignores a stale replica', async (t) => {
    const { agent, boss, manager } = await start(t);
    await manager('PUT', 'qualifications/policy', ENDED);
    await decide(boss, await upload(agent, { expiresOn: '2027-03-01' }));
    const folder = makeFolder(t);
    const clock = new FakeClock({ wallMs: START_WALL_MS });
    const follow = async (query: StorePort['query']): Promise<unknown> => {
      let barred: unknown;
      const follower = new QualificationFollower({
        store: { query },
        file: await SignedFile.open(`${folder}/facts.json`, `${folder}/key.pem`),
        onPoll: (facts) => {
          barred = [0, DAY_MS].map((ms) => listBarredQueues(facts, '1010', FEVER, START_WALL_MS + ms).length);
        },
        clock,
        log: openLog({ name: 'calls', level: 'silent' }),
      });
      await follower.open();
      await follower.poll();
      return barred;
    };
    const down = (): Promise<never> => Promise.reject(clusterErrors.STORE_CLOSED());
    assert.equal(await follow(down), [0, 0]);
    assert.equal(await follow(store.query.bind(store)), [0, 1]);
    assert.equal(await follow(down), [0, 1]);
    const empty = await openTestStore(t);
    await resetStore(empty);
    assert.equal(
      await follow((statement, level) =>
        level === 'none' ? empty.query(statement, level, DEADLINE_MS) : down(),
      ),
      [0, 1],
    );
    // The same store stands for a promoted DR site that lacks the licence until the failback.
    await salvageRecords({ outdated: store, current: empty }, START_WALL_MS);
    const merged = await readQualifications((statement) => queryRows(empty, statement, 'weak', DEADLINE_MS));
    assert.is(merged.agents['1010']?.licences[0]?.state, 'verified');
  });

  it('stops clinical calls at midnight although the store is down, and tells both why', async (t) => {
    const { agent, boss } = await start(t);
    await decide(boss, await upload(agent, { expiresOn: '2027-03-01' }));
    const clock = new FakeClock({ wallMs: START_WALL_MS + 14 * HOUR_MS - 10_000 });
    const node = new FakeCallNode('a', clock);
    const { control } = node;
    let isDown = false;
    const follower = new QualificationFollower({
      store: {
        query: (...request) =>
          isDown ? Promise.reject(clusterErrors.STORE_CLOSED()) : store.query(...request),
      },
      file: { read: async () => undefined, write: async () => undefined },
      onPoll: (facts) => control.eligibility.update(facts),
      clock,
      log: openLog({ name: 'calls', level: 'silent' }),
    });
    await follower.poll();
    isDown = true;
    follower.start({ subscribe: () => undefined });
    t.defer(() => follower.stop());
    node.register('8009');
    await control.phones.command('seat-8009', { kind: 'login', agentId: '1010', pin: '4010' });
    /** In a queue, key 3 asks for the fever clinic and key 1 raises an emergency. */
    const ringingAfter = async (key: string): Promise<readonly string[]> => {
      const callId = node.calls('13800138000', '01065129000');
      await clock.advance(500);
      control.triggers.trigger(callId, { kind: 'key', key, departmentId: 'reception' });
      await clock.advance(500);
      const seatIds = control.acd.state.entries[callId]?.offer?.seatIds ?? [];
      control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
      await clock.advance(500);
      return seatIds;
    };
    assert.equal(await ringingAfter('3'), ['seat-8009']);
    await clock.advance(15_000);
    assert.equal([await ringingAfter('3'), await ringingAfter('1')], [[], ['seat-8009']]);
    const after = await open(t, 14);
    assert.equal(
      [await standingOf(after.agent), await standingOf(after.boss)],
      ['barred licenceExpired', 'barred licenceExpired'],
    );
  });

  it('has demo data that bars only agent 1010 and raises no alarm', async (t) => {
    const { manager, upkeep, ...panel } = await start(t);
    await seedPanel(panel, 'qualifications');
    const { httpStatus, ...overview } = await manager<Overview>('GET', 'qualifications');
    const unqualified = overview.agents.filter(({ queues }) => queues.some(({ gaps }) => gaps.length > 0));
    assert.equal(
      [httpStatus, unqualified.map(({ agentId }) => agentId), await upkeep()],
      [200, ['1010'], []],
    );
    assert.equal(findSchemaMismatches('GET /api/qualifications', overview), []);
  });
});
