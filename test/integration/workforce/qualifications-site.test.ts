/** An agent's licence expires on a lab site. The calls arrive at node A, and the supervisor uses node B. */
import type { Notice } from '#appliance/business/workforce/qualifications/schemas.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import { seedDemo } from '#ops/tooling/lab/demo/lab-demo.js';
import { sampleCertificate } from '#ops/tooling/lab/demo/qualifications.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { CallLab, isOver, rings } from '#test/support/box/call-lab.js';
import {
  clock,
  makeTestBox,
  RELAXED_TIMERS,
  requestStore,
  SERVICE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { EMERGENCY_NUMBER, MAIN_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENTLY = { deadlineMs: 40_000, intervalMs: 700 };
const PDF = sampleCertificate(['renewed']);
const OVERRIDE = 'qualifications/agents/1001/overrides/reception';

function makeCalls() {
  const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true);
  return {
    routing,
    telephony: { ...linkDemoAgent(telephony), dispatch: { ...telephony.dispatch, reserve: 0 } },
  };
}

spec('an expiring licence in a lab site', { deadlineMs: 120_000 }, (it, before) => {
  const { box } = makeTestBox({ hasDemoLogin: true, calls: makeCalls(), site: RELAXED_TIMERS });
  let site: StorySite;
  let atB: RecordingClient;
  let licenceId: string;

  const untilLive = (what: string, isTrue: (snapshot: SiteSnapshot) => boolean) =>
    waitFor(
      what,
      () =>
        atB
          .call<SiteSnapshot>('supervisor', 'live')
          .then((live) => isTrue(live) || notYet(live.seats[0]), notYet),
      PATIENTLY,
    );
  const isBarred = ({ seats }: SiteSnapshot): boolean =>
    seats[0]?.barredDepartmentIds?.includes('reception') === true;

  /** Waits until the agent's phone rings, and then lets the caller hang up, which avoids a wrap-up. */
  async function ringsFor(callerLeg: string): Promise<void> {
    const { lab } = site;
    const { id } = await lab.until(lab.phones, '8001', undefined, rings, '8001 rings', 30_000);
    await lab.trunk.command({ do: 'hangUp', call: callerLeg });
    await lab.until(lab.phones, '8001', id, isOver, '8001 stops ringing');
  }

  /** The ACD offers a call in the step that queues it, so a queued call that rings nowhere has been withheld. */
  async function dialAndWait(callerNumber: string): Promise<string> {
    const callerLeg = await site.dial(MAIN_NUMBER, callerNumber);
    await site.hearsMusic(callerLeg);
    await untilLive('the call waits although the agent is ready', ({ calls, seats }) => {
      const waiting = calls.filter(({ waitingSinceWallMs }) => waitingSinceWallMs !== null);
      return seats[0]?.state === 'ready' && waiting.length === 1 && waiting[0]?.ringingSeatIds.length === 0;
    });
    return callerLeg;
  }

  before({ deadlineMs: 180_000 }, async (t) => {
    site = new StorySite(box, await CallLab.start(t, box));
    await site.lab.openCarrier();
    await site.logInAgent('8001');
    const openPanel = (address: string) =>
      waitFor('the panel accepts a login', () => RecordingClient.open(box, address).catch(notYet), PATIENTLY);
    const atA = await openPanel(SERVICE_ADDRESSES.a);
    atB = await openPanel(SERVICE_ADDRESSES.b);
    await atA.call('agent', 'session/demo', { role: 'agent' });
    for (const role of ['supervisor', 'agent'] as const) await atB.call(role, 'session/demo', { role });
    await seedDemo(box, ['qualifications']);
    const rule = { isClinical: true, scopes: [], courseIds: [], isConfirmed: true };
    await atB.call('dutyManager', 'qualifications/queues/reception', rule, 'PUT');
    const licence = {
      number: 'N2021007',
      scope: 'nurse',
      expiresOn: '2099-12-31',
      base64: PDF.toString('base64'),
    };
    ({ licenceId } = await atA.call<{ licenceId: string }>(
      'agent',
      'qualifications/agents/1001/licences',
      licence,
    ));
    await atB.call('supervisor', `licences/${licenceId}/decision`, { action: 'verify', from: 'pending' });
  });

  it('stops clinical calls when the licence expires, and tells the agent and the supervisor why', async () => {
    await ringsFor(await site.dial(MAIN_NUMBER, '13900000401'));
    // The API takes only whole days. No write follows, so the licence expires by the passage of time alone.
    const sql =
      'UPDATE licences SET expires_wall_ms = ?, changed_wall_ms = changed_wall_ms + 1 WHERE licence_id = ?';
    const body = [[sql, Math.floor(clock.wallMs()) + 8000, licenceId]];
    assert.match(
      await requestStore(box, 'a', { path: 'db/execute', user: 'admin', body }),
      '"rows_affected":1',
    );
    await untilLive('the agent is barred', isBarred);
    const callerLeg = await dialAndWait('13900000402');
    for (const role of ['agent', 'supervisor'] as const) {
      const { agents } = await atB.call<{ agents: Notice[] }>(role, 'qualifications/notices');
      const queue = agents[0]?.queues.find(({ departmentId }) => departmentId === 'reception');
      assert.equal(
        [agents[0]?.agentId, queue?.isBarred, queue?.gaps[0]?.reason],
        ['1001', true, 'licenceExpired'],
      );
    }
    await untilLive('an alarm is raised', ({ alarms }) =>
      alarms.some(({ code }) => code === 'noQualifiedAgent'),
    );
    await atB.call('supervisor', OVERRIDE, { hours: 1, reason: 'no other nurse' }, 'PUT');
    await ringsFor(callerLeg);
    await atB.call('supervisor', OVERRIDE, {}, 'DELETE');
    await untilLive('the agent is barred again', isBarred);
  });

  it('keeps the rule and the certificate after a node failure, and still connects an emergency call', async () => {
    await box.kill('a');
    await untilLive('node B dispatches the seat', (live) => live.seats[0]?.node === 'b' && isBarred(live));
    assert.ok(PDF.equals(await atB.download('supervisor', `licences/${licenceId}/file`)));
    await dialAndWait('13900000403');
    await site.answer(site.phones[0]!, await site.dial(EMERGENCY_NUMBER, '13900000404'));
  });
});
