/** The `single` layout: one node with one address, alone behind NAT or with a DR node that does not vote. */
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { CallLab, CARRIER_HZ } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, requestStore, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { mainToneOf, RecordingClient } from '#test/support/panel/recording-client.js';
import { EMERGENCY_NUMBER, StorySite } from '#test/support/site/story.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENT = { deadlineMs: 40_000, intervalMs: 300 };
const PUBLIC_ADDRESS = '203.0.113.10';
const ADDRESS = SERVICE_ADDRESSES.a;
const NODE = { id: 'a', location: 'site', role: 'full', address: ADDRESS, serviceAddress: ADDRESS };
const DR_NODE = { id: 'd', location: 'dr', role: 'full', address: '10.78.0.1', serviceAddress: '10.78.0.1' };

async function startSingle(t: TestContext, nodes: readonly object[]): Promise<Box> {
  const site = { ...(exampleSite() as object), layout: 'single', nodes, vaults: [] };
  const { box } = makeTestBox({ isAllDay: true, hasDemoLogin: true, site });
  t.defer(() => box.stop());
  await box.start();
  return box;
}

/** Makes the phones and the carrier see the node only at its public address, as they would through a 1:1 NAT. */
async function translateAddress(box: Box): Promise<void> {
  const rules = `table ip nat {
    chain out { type filter hook output priority 0; ip daddr ${ADDRESS} meta l4proto udp drop; ip daddr ${PUBLIC_ADDRESS} ip daddr set ${ADDRESS}; }
    chain in { type filter hook prerouting priority 0; ip saddr ${ADDRESS} meta l4proto udp ip saddr set ${PUBLIC_ADDRESS}; }
  }`;
  for (const client of ['phones', 'trunk']) await box.runIn(client, ['nft', rules]);
}

async function waitForAlarms(panel: RecordingClient, codes: readonly string[]): Promise<void> {
  await waitFor(
    `the alarms are [${codes.join(', ')}]`,
    async () => {
      const { alarms } = await panel.call<SiteSnapshot>('dutyManager', 'live');
      // The test's carrier serves one trunk, and the lab's disk and vault are not set up as in production.
      const shown = alarms.map(({ code }) => code).filter((code) => !/^trunk|^vault|^backup/.test(code));
      return shown.join() === codes.join() || notYet(alarms);
    },
    PATIENT,
  );
}

spec('a single site', { deadlineMs: 180_000 }, (it) => {
  it('takes, records and plays a call behind NAT, and raises no alarm', async (t) => {
    const box = await startSingle(t, [{ ...NODE, publicAddress: PUBLIC_ADDRESS }]);
    await translateAddress(box);
    const lab = await CallLab.open(box);
    t.defer(() => lab.close());
    const site = new StorySite(box, lab);
    const server = { address: PUBLIC_ADDRESS, port: 5060 };
    await lab.openCarrier({ server });
    const phone = await site.logInAgent('8001', 'a', { server });
    const call = await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800130701'));
    const panel = await waitFor('the store is ready', () => RecordingClient.open(box, ADDRESS), PATIENT);
    await lab.waitForTwoWayAudio(call.caller, call.agent);
    // The BYE reaches the node only if its Contact has the public address.
    await lab.untilConversations();
    await lab.trunk.command({ do: 'hangUp', call: call.callerLeg });
    await site.untilCallCount('a', 0);

    const callId = await waitFor(
      'the recording is indexed',
      async () => (await panel.search({ number: '13800130701' }))[0]?.callId ?? notYet('none'),
      PATIENT,
    );
    const { caller, callee } = await panel.listen(callId);
    assert.equal([mainToneOf(caller), mainToneOf(callee)], [CARRIER_HZ, phone.hz]);
    await waitFor(
      'the audit log proves the access',
      async () => {
        const found = await panel.call<{ accesses: unknown[]; report: { isComplete: boolean } | null }>(
          'complianceOfficer',
          `audit/accesses/${callId}`,
        );
        return (found.report?.isComplete === true && found.accesses.length === 1) || notYet(found);
      },
      PATIENT,
    );
    await waitForAlarms(panel, []);
  });

  it('copies its store to a DR node, and saves changes after booting without it', async (t) => {
    const box = await startSingle(t, [NODE, DR_NODE]);
    const countAccounts = async (): Promise<number> => {
      const body = ['SELECT count(*) FROM accounts'];
      const { results } = JSON.parse(await requestStore(box, 'd', { path: 'db/query?level=none', body })) as {
        results: { values?: number[][] }[];
      };
      return results[0]?.values?.[0]?.[0] ?? 0;
    };
    await box.kill('d');
    await box.kill('a');
    await box.powerOn('a');
    // The first demo login writes the accounts.
    await waitFor('the store accepts writes', () => RecordingClient.open(box, ADDRESS), PATIENT);
    await box.powerOn('d');
    await waitFor('the DR node has the accounts', async () => (await countAccounts()) > 0, PATIENT);
  });

  it('repairs a snapshot after a power cut, and rings for an emergency even if it cannot', async (t) => {
    const box = await startSingle(t, [NODE, DR_NODE]);
    await waitFor('the store accepts writes', () => RecordingClient.open(box, ADDRESS), PATIENT);
    // The DR node's panel works from its own replica.
    const panel = await waitFor(
      'the DR panel opens',
      () => RecordingClient.open(box, DR_NODE.address),
      PATIENT,
    );
    const lab = await CallLab.open(box);
    t.defer(() => lab.close());
    const site = new StorySite(box, lab);
    const cutPowerAfter = async (damage: string, alarm: string): Promise<void> => {
      const script = `cd /var/lib/wardline/rqlite/rsnapshots; ${damage}; chown -R --reference=. .`;
      await run(diesWithParent(await box.commandOn('a', ['sh', '-ec', script])), { clock });
      await box.kill('a');
      await box.powerOn('a');
      await waitFor(
        `the alarm ${alarm} is raised`,
        async () => {
          const codes = (await panel.call<SiteSnapshot>('dutyManager', 'live')).alarms.map(
            ({ code }) => code,
          );
          return codes.includes(alarm) || notYet(codes);
        },
        PATIENT,
      );
    };
    await cutPowerAfter('mkdir 9-999999-1; true >9-999999-1/meta.json', 'snapshotRepaired');
    await waitFor('the store is back', () => RecordingClient.open(box, ADDRESS), PATIENT);

    const withoutData = `rm -rf ./*; mkdir 9-999999-1; echo '{"ID":"9-999999-1"}' >9-999999-1/meta.json`;
    await cutPowerAfter(withoutData, 'snapshotDamaged');
    await lab.openCarrier();
    const phone = await site.logInAgent('8001');
    await site.answer(phone, await site.dial(EMERGENCY_NUMBER, '13800130702'));
  });
});
