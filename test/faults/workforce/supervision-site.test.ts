/** Tests the supervisor's API in a lab site. The calls arrive at node A, and the supervisor uses node B. */
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import type { TodayView } from '#web-admin/features/telephony/queue-metrics/schemas.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { CallLab, rings } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, RELAXED_TIMERS, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { MAIN_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENTLY = { deadlineMs: 40_000, intervalMs: 1000 };

function makeCalls() {
  const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true, true);
  return {
    routing,
    telephony: { ...linkDemoAgent(telephony), dispatch: { ...telephony.dispatch, reserve: 0 } },
  };
}

spec('supervision in a lab site', { deadlineMs: 120_000 }, (it, before) => {
  const { box } = makeTestBox({ hasDemoLogin: true, calls: makeCalls(), site: RELAXED_TIMERS });
  let site: StorySite;
  let atA: RecordingClient;
  let atB: RecordingClient;

  const untilLive = (
    what: string,
    isTrue: (snapshot: SiteSnapshot) => boolean,
    role: 'supervisor' | 'agent' = 'supervisor',
  ) => waitFor(what, async () => isTrue(await atB.call<SiteSnapshot>(role, 'live')), PATIENTLY);

  before({ deadlineMs: 180_000 }, async (t) => {
    site = new StorySite(box, await CallLab.start(t, box));
    await site.lab.openCarrier();
    await site.logInAgent('8001');
    atA = await RecordingClient.logIn(box, SERVICE_ADDRESSES.a);
    atB = await RecordingClient.logIn(box, SERVICE_ADDRESSES.b);
    for (const client of [atA, atB])
      for (const role of ['supervisor', 'agent'] as const) await client.call(role, 'session/demo', { role });
  });

  it('counts an answered and an abandoned call, and samples the recorded one', async () => {
    const callerLeg = await site.dial(MAIN_NUMBER, '13900000301');
    await clock.sleep(2000);
    const waitingLeg = await site.dial(MAIN_NUMBER, '13900000302');
    await site.lab.until(site.lab.phones, '8001', undefined, rings, 'the notice has ended', 30_000);
    await site.answer(site.phones[0]!, callerLeg);
    // Longer than a short abandon, and than the shortest call that is sampled.
    await clock.sleep(11_000);
    const forced = await atB.call('supervisor', 'supervision/agents/1001/state', {
      state: 'notReady',
      reason: '1',
    });
    assert.equal(forced, { done: true, outcome: 'notReadyOk' });
    for (const call of [waitingLeg, callerLeg]) await site.lab.trunk.command({ do: 'hangUp', call });
    const counts = await waitFor(
      'both calls are counted',
      async () => {
        const { departments } = await atB.call<TodayView>('supervisor', 'queue-metrics/today');
        const found = departments.find(({ departmentId }) => departmentId === 'reception')?.counts;
        return found?.offered === 2 ? found : notYet(found);
      },
      PATIENTLY,
    );
    assert.equal([counts.answered, counts.answeredInTime, counts.abandoned], [1, 1, 1]);
    const sample = { from: Date.now() - 3_600_000, to: Date.now(), count: 5 };
    await waitFor(
      'the recording is indexed',
      async () => (await atB.call<{ sampled: number }>('supervisor', 'quality/samples', sample)).sampled > 0,
      PATIENTLY,
    );
    const pending = await atB.call<ApiResponse<'GET /api/quality/pending'>>('supervisor', 'quality/pending');
    assert.equal(
      pending.map(({ agentId }) => agentId),
      ['1001'],
    );
  });

  it('lets the supervisor add an agent who can log in, and log that agent out', async () => {
    const agent = {
      name: '孙丽',
      pin: '4099',
      departments: ['reception'],
      skills: ['english'],
      language: 'zh',
      isNew: true,
    };
    await atB.call('supervisor', 'staff/agents/1099', agent);
    await waitFor(
      'node A knows the agent',
      async () => JSON.stringify(await site.lab.request('a', 'directory')).includes('1099'),
      PATIENTLY,
    );
    await site.lab.dialCode(await site.registerPhone('8005'), '*11*1099*4099#');
    await untilLive('the agent is logged in', ({ seats }) =>
      seats.some(({ agentId, stateSinceWallMs }) => agentId === '1099' && stateSinceWallMs !== undefined),
    );
    const forced = await atB.call('supervisor', 'supervision/agents/1099/state', { state: 'loggedOut' });
    assert.equal(forced, { done: true, outcome: 'loggedOut' });
    await untilLive('the agent is logged out', ({ seats }) =>
      seats.every(({ agentId }) => agentId !== '1099'),
    );
  });

  it("keeps a request for help and today's figures when the agent's node fails", async () => {
    await atA.call('agent', 'help-request', {});
    await untilLive('the request arrives', ({ helpRequests }) => helpRequests?.[0]?.state === 'open');
    await box.kill('a');
    await atB.call('supervisor', 'supervision/agents/1001/help', {});
    await untilLive(
      'the agent sees it',
      ({ helpRequests }) => helpRequests?.[0]?.state === 'acknowledged',
      'agent',
    );
    const { agents } = await atB.call<TodayView>('supervisor', 'queue-metrics/today');
    assert.equal(agents[0], { agentId: '1001', answered: 1 });
  });
});
