/** The node page's API and the host service's repairs, on a lab site with a call in progress. */
import { appendFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import { examplePassword } from '#ops/tooling/lab/example-telephony.js';
import { makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Operation } from '#ops/runner/plan.js';
import type { MachineView } from '#web-admin/features/site/machines/schemas.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { findHolders, isEverythingInSync, makeTestBox, NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { EMERGENCY_NUMBER, StorySite, type ConnectedCall } from '#test/support/site/story.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENT = { deadlineMs: 100_000, intervalMs: 1000 };
const CALLER = '13800130801';

// The debug level prints SIP messages, which the support bundle must not reveal.
const { box } = makeTestBox({
  isAllDay: true,
  hasDemoLogin: true,
  node: { logLevel: 'debug' },
  site: { vrrp: { advertIntervalMs: 100 }, callLink: { heartbeatIntervalMs: 500 } },
});
let lab: CallLab;
let panel: RecordingClient;
let call: ConnectedCall;

const ask = <T>(path: string, body?: object): Promise<T> => panel.call<T>('operations', path, body);

spec('node maintenance', { deadlineMs: 200_000 }, (it, before) => {
  before({ deadlineMs: 120_000 }, async (t) => {
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), PATIENT);
    lab = await CallLab.open(box);
    t.defer(() => lab.close());
    panel = await waitFor(
      'the panel answers',
      () => RecordingClient.logIn(box, NODE_ADDRESSES['a'] ?? ''),
      PATIENT,
    );
    await ask('session/demo', { role: 'operations' });
    const site = new StorySite(box, lab);
    await lab.openCarrier();
    call = await site.answer(await site.logInAgent('8001'), await site.dial(EMERGENCY_NUMBER, CALLER));
  });

  it('gives a support bundle without the numbers and secrets that the logs contain', async () => {
    const password = makeLiveStatePassword(parseExampleCalls(parseSite(exampleSite())).telephony);
    const planted = `cannot reach ${password}@127.0.0.1 for ${CALLER}, password=${examplePassword('8001')}\n`;
    await appendFile(`${box.stateFolder}/a/log/rtpengine.log`, planted);
    const bundle = gunzipSync(await panel.download('operations', 'nodes/a/support-bundle')).toString();
    assert.match(bundle, /cannot reach \[removed\]/);
    assert.match(bundle, /keepalived changed state/);
    for (const secret of [CALLER, password, examplePassword('8001'), '*4001', box.dataKey.trim()])
      assert.not.ok(bundle.includes(secret), secret);
    assert.not.match(bundle, /inline:\w|one-time code [A-Z2-7]/);
    await assertRejects(ask('nodes/a/services/ssh/log'), /HOST_BAD_COMMAND/);
  });

  it('measures the capacity only of a drained node, and refuses to reboot its partner meanwhile', async () => {
    await assertRejects(ask('nodes/b/capacity', {}), /NODE_NOT_IDLE/);
    await ask('nodes/b/drain', { isDraining: true });
    const capacity = await waitFor('node b is measured', () => ask<object>('nodes/b/capacity', {}), PATIENT);
    assert.equal((await ask<MachineView>('nodes/b')).capacity, capacity);
    await assertRejects(ask('nodes/a/restart', { scope: 'reboot' }), /NODE_RESTART_UNSAFE/);
    await ask('nodes/b/drain', { isDraining: false });
  });

  it('reboots the node that runs the operation, and keeps its call', async () => {
    const { bootWallMs } = await ask<MachineView>('nodes/a');
    const start = () => ask<Operation>('nodes/a/restart', { scope: 'reboot' });
    const { operationId } = await waitFor('the reboot starts', start, PATIENT);
    const operation = await waitFor(
      'the operation ends',
      async () => {
        const found = await ask<Operation>(`operations/${operationId}`);
        return found.endedWallMs === undefined ? notYet(found) : found;
      },
      PATIENT,
    );
    assert.is(operation.state, 'passed', JSON.stringify(operation.steps));
    assert.ok((await ask<MachineView>('nodes/a')).bootWallMs > bootWallMs);
    assert.equal(await findHolders(box), ['a', 'b']);
    await lab.waitForTwoWayAudio(call.caller, call.agent);
  });

  it('repairs a flushed firewall and frozen daemons, raises alarms, and fails back by itself', async () => {
    await panel.call('operations', 'failback', { afterMinutes: 1 }, 'PUT');
    await box.runIn('b', ['nft', 'flush ruleset']);
    // The thaw never comes in time. Freezing keepalived makes node a take over the address of node b.
    const frozen = [
      ['b', 'keepalived'],
      ['d', 'redis-own'],
      ['d', 'rqlited'],
    ] as const;
    for (const [node, service] of frozen)
      void box.freezeService(node, service, 190_000).catch(() => undefined);
    const expected = ['firewallReloaded b', ...frozen.map((one) => `serviceFrozen ${one.join(' ')}`)];
    await waitFor(
      'the repairs are reported',
      async () => {
        const ids = (await ask<SiteSnapshot>('live')).alarms.map(({ alarmId }) => alarmId);
        const reported = ids.filter((id) => /^(firewall|serviceFrozen)/.test(id)).toSorted();
        return reported.join() === expected.join() || notYet(ids);
      },
      PATIENT,
    );
    assert.match(await box.runIn('b', ['nft', 'list ruleset']), /policy drop/);
    await waitFor(
      'node a holds both addresses',
      async () => (await findHolders(box)).join() === 'a,a',
      PATIENT,
    );
    await waitFor('node b has its address back', () => isEverythingInSync(box), PATIENT);
    await lab.waitForTwoWayAudio(call.caller, call.agent);
  });
});
