import type { ListedTest } from '#appliance/call-control/diagnostics/test-calls.js';
import { untested } from '#appliance/call-control/diagnostics/model/test-results.js';
import { TrunkGuard } from '#appliance/call-control/diagnostics/trunk-guard.js';
import { TrunkMonitor } from '#appliance/call-control/trunks/trunk-monitor.js';
import { TrunkRegistrar } from '#appliance/call-control/trunks/trunk-registration.js';
import { TrunkSecrets } from '#appliance/call-control/trunks/trunk-secrets.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
const [STATIC, BACKUP] = telephony.trunks as [TelephonyTrunk, TelephonyTrunk];
const IMS = { ...STATIC, kind: 'registering', domain: 'ims', user: 'ward', password: 'right' } as const;
const NUMBER = '+861065129120';

/** A node with a carrier that listens on the ports below 6000, and knows one account and one caller ID. */
async function open(...first: TelephonyTrunk[]) {
  const shared = { clock: new FakeClock(), log: openLog({ name: 'test', level: 'silent' }), trunks: [] };
  const { clock } = shared;
  const site = { trunks: first, isServing: true, isTester: true, isStoreUp: true, isBound: false };
  const secrets = new TrunkSecrets();
  const signalling = {
    probe: (uri: string) => Promise.resolve({ status: uri.includes(':6') ? 408 : 200, isUntrusted: false }),
  };
  const monitor = new TrunkMonitor({ ...shared, signalling });
  const registrar = new TrunkRegistrar({
    ...shared,
    addresses: new Map([['a', '10.77.0.11']]),
    ports: { sip: 5060, sipTls: 5061 },
    credentialsOf: (id) => secrets.find(id),
    signalling: {
      register: ({ aor, credentials, expiresSeconds }) => {
        const isKnown =
          [aor, credentials?.username, credentials?.password].join() === 'sip:ward@ims,ward,right';
        if (isKnown) site.isBound = expiresSeconds > 0;
        return Promise.resolve({ status: isKnown ? 200 : 403, expiresSeconds });
      },
    },
    isIsolated: () => Promise.resolve(false),
    isStandby: () => false,
    onServiceRoute: () => undefined,
    newCallId: () => 'call',
  });
  const results: ListedTest[] = [];
  const test = (): Promise<ListedTest> => {
    const outcome = site.trunks[0]?.callerId === STATIC.callerId ? 'ok' : 'notAnswered';
    results[0] = { ...untested(NUMBER, 'main'), outcome, atWallMs: clock.wallMs(), isOverdue: false };
    return Promise.resolve(results[0]);
  };
  const guard = new TrunkGuard({
    ...shared,
    telephony: { ...telephony, trunks: first },
    control: { registrar, trunks: monitor, tests: { list: () => results, run: test } },
    devices: {
      undoTrunks: (tried, earlier) => {
        if (!site.isStoreUp) return Promise.reject(new Error('no leader'));
        apply([...earlier, ...tried.slice(earlier.length)]);
        return Promise.resolve();
      },
    },
    signalling,
    isServing: () => site.isServing,
    isTester: () => site.isTester,
  });
  function apply(trunks: TelephonyTrunk[]): void {
    site.trunks = trunks;
    guard.onChange({ ...telephony, trunks });
    for (const part of [secrets, monitor, registrar]) part.setTrunks(trunks);
  }
  /** @returns The trunks that are in use after that time. */
  const save = async (trunks: TelephonyTrunk[], ms = 60_000) => {
    apply(trunks);
    await clock.advance(ms);
    return site.trunks;
  };
  monitor.start();
  registrar.setHeld('a', true);
  await save(first);
  return { site, save, test };
}

spec('a change of the last working emergency trunk', (it) => {
  it('is undone if the carrier refuses it, cannot be reached or is shut out', async () => {
    for (const [trunk, change] of [
      [IMS, { password: 'wrong' }],
      [IMS, { login: 'other' }],
      [IMS, { domain: 'other' }],
      [STATIC, { port: 6000 }],
      [STATIC, { port: 6000, isEmergencyTrunk: false }],
      [STATIC, { allowedSources: Array.of('10.77.0.21') }],
    ] as const) {
      const { save } = await open(trunk);
      assert.equal(await save([{ ...trunk, ...change }], 21_000), [trunk], JSON.stringify(change));
    }
    assert.equal(await (await open(STATIC)).save([]), [STATIC]);
  });

  it('is undone each time that its test call stops passing, although an untested backup answers OPTIONS', async () => {
    const { save, test } = await open(IMS, BACKUP);
    await test();
    for (const callerId of ['+861011111111', '+861022222222'])
      assert.equal(await save([{ ...IMS, callerId }, BACKUP]), [IMS, BACKUP]);
  });

  it('goes back to the settings that worked after two wrong attempts', async () => {
    const { save } = await open(IMS);
    await save([{ ...IMS, password: 'wrong' }], 15_000);
    assert.equal(await save([{ ...IMS, password: 'wrong again' }]), [IMS]);
  });

  it('is undone once the store is back, or once this node has taken over the test calls', async () => {
    for (const missing of ['isStoreUp', 'isTester'] as const) {
      const { site, save, test } = await open(IMS);
      const wrong = [{ ...IMS, callerId: '+861011111111' }];
      await test();
      site[missing] = false;
      assert.equal(await save(wrong), wrong);
      site[missing] = true;
      assert.equal(await save(wrong), [IMS]);
    }
  });

  it('stays if it works, and leaving the old proxy does not remove the new registration', async () => {
    const { site, save } = await open(IMS);
    const moved = [{ ...IMS, port: 5062 }];
    assert.equal(await save(moved), moved);
    assert.ok(site.isBound);
  });

  it('stays if another trunk works, if none worked before, and on a node that does not serve', async () => {
    const wrong = { ...IMS, password: 'wrong' };
    assert.equal(await (await open(IMS, BACKUP)).save([wrong, BACKUP]), [wrong, BACKUP]);
    const dead = { ...BACKUP, port: 6000 };
    assert.equal(await (await open(IMS, dead)).save([wrong, dead]), [IMS, dead]);
    assert.equal(await (await open({ ...IMS, password: 'expired' })).save([wrong]), [wrong]);
    const standby = await open(IMS);
    standby.site.isServing = false;
    assert.equal(await standby.save([wrong]), [wrong]);
  });
});
