/** A pair of nodes on battery, with the real monitors and simulated UPSs and calls. */
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { PartnerPower } from '#cluster/contracts/hardware.js';
import type { UpsKind } from '#cluster/schema/ups.js';
import { decidePower, RUNNING, type PowerState } from '#ops/hardware/decide-power.js';
import { parseUpsVariables } from '#ops/hardware/nut-client.js';
import { PowerMonitor, type PowerMonitorOptions } from '#ops/hardware/power-monitor.js';
import { ON_MAINS } from '#test/support/hardware/example-hardware.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';

const IDS = ['a', 'b'] as const;
type Id = (typeof IDS)[number];
const otherOf = (id: Id): Id => (id === 'a' ? 'b' : 'a');
const log = openLog({ name: 'test', destination: { write: () => undefined } });
const SNMP = { host: '10.0.0.5', community: 'secret' };

class Pair {
  readonly clock = new FakeClock();
  /** NUT's status flags. An empty text cannot be read. */
  readonly flags = { a: 'OL', b: 'OL' };
  readonly calls = { a: 3, b: 2 };
  readonly addresses = { a: 1, b: 1 };
  readonly canServe = { a: true, b: true };
  /** The wake delay of each node that is off. */
  readonly off: Partial<Record<Id, number>> = {};
  readonly monitors = new Map<Id, PowerMonitor>();
  isLinked = true;
  folder = '';

  static async open(t: TestContext, kinds: Readonly<Record<Id, UpsKind>>): Promise<Pair> {
    const pair = new Pair();
    pair.folder = await mkdtemp(`${tmpdir()}/wardline-power-`);
    removeAtEnd(t, pair.folder);
    for (const id of IDS) {
      const monitor = await PowerMonitor.open(pair.optionsOf(id));
      await monitor.change({ kind: kinds[id], delayMinutes: 2, ...SNMP });
      pair.monitors.set(id, monitor);
    }
    return pair;
  }

  optionsOf(id: Id): PowerMonitorOptions {
    const other = otherOf(id);
    return {
      file: `${this.folder}/${id}.json`,
      hardware: {
        runNut: async () => undefined,
        readOwnUps: async (isAuthenticated) =>
          parseUpsVariables(`VAR ups ups.status "${this.flags[id]}"\n`, isAuthenticated),
        shutDown: async (minutes) => {
          this.off[id] = minutes;
        },
      },
      serving: {
        canServe: async () => this.canServe[id],
        hasCalls: async () => this.calls[id] > 0,
        isHandedOver: async () => this.addresses[id] === 0,
        handOver: async () => {
          for (const held of [this.calls, this.addresses]) [held[id], held[other]] = [0, held.a + held.b];
        },
      },
      askPartner: async () =>
        this.isLinked && !(other in this.off) ? this.monitors.get(other)?.describeToPartner() : undefined,
      leavesOnTie: id === 'b',
      clock: this.clock,
      log,
    };
  }

  async run(seconds: number, a: string, b = a): Promise<Pair['off']> {
    Object.assign(this.flags, { a, b });
    for (let passed = 0; passed < seconds; passed += 5) {
      await Promise.all(
        [...this.monitors].flatMap(([id, monitor]) => (id in this.off ? [] : monitor.check())),
      );
      await this.clock.advance(5000);
    }
    return this.off;
  }
}

spec('a pair on one UPS', (it) => {
  it('shuts one node down with its calls moved, and the other only when critical and idle', async (t) => {
    const pair = await Pair.open(t, { a: 'usb', b: 'usb' });
    assert.equal(await pair.run(100, 'OB DISCHRG'), {});
    assert.equal([await pair.run(1800, 'OB DISCHRG'), pair.calls], [{ b: 15 }, { a: 5, b: 0 }]);
    assert.equal(await pair.run(60, 'OB LB'), { b: 15 });
    pair.calls.a = 0;
    assert.equal(await pair.run(5, 'OB LB'), { a: 5, b: 15 });
    const { settings, shutDownWallMs } = (await PowerMonitor.open(pair.optionsOf('a'))).status;
    assert.equal([settings.kind, shutDownWallMs === null], ['usb', false]);
  });

  it('keeps the node that has the USB cable', async (t) => {
    const pair = await Pair.open(t, { a: 'partner', b: 'usb' });
    assert.equal(await pair.run(1800, 'OB'), { a: 15 });
  });

  it('keeps an idle node whatever a forgeable connection reports', async (t) => {
    const pair = await Pair.open(t, { a: 'snmp1', b: 'partner' });
    Object.assign(pair.calls, { a: 0, b: 0 });
    assert.equal(Object.keys(await pair.run(1800, 'FSD OB LB')), ['b']);
  });

  it('keeps both through a lost report, a calibration, a flat battery on mains and a brief LB', async (t) => {
    const pair = await Pair.open(t, { a: 'usb', b: 'usb' });
    Object.assign(pair.calls, { a: 0, b: 0 });
    await pair.run(10, 'OB LB');
    assert.equal(await pair.run(600, ''), {});
    assert.match(pair.monitors.get('a')?.status.problem ?? '', /no status/);
    for (const flags of ['OB CAL LB', 'OL CHRG LB', 'FSD OL']) assert.equal(await pair.run(600, flags), {});
    await pair.run(10, 'OB LB');
    assert.equal(await pair.run(60, 'OB'), {});
  });

  it('keeps both while the partner is silent or cannot serve', async (t) => {
    const pair = await Pair.open(t, { a: 'usb', b: 'usb' });
    pair.isLinked = false;
    assert.equal(await pair.run(600, 'OB'), {});
    pair.isLinked = true;
    pair.canServe.a = false;
    assert.equal([await pair.run(600, 'OB'), pair.calls], [{}, { a: 3, b: 2 }]);
  });

  it('shows no secret, and refuses text that would add a line to ups.conf', async (t) => {
    const monitor = (await Pair.open(t, { a: 'snmp1', b: 'none' })).monitors.get('a')!;
    assert.equal(monitor.status.settings, { kind: 'snmp1', delayMinutes: 2, host: SNMP.host });
    for (const community of ['x"', 'x\ndriver=y', 'x\n', 'x\\', 'x#'])
      await assertRejects(
        monitor.change({ kind: 'snmp1', delayMinutes: 2, ...SNMP, community }),
        /community/,
      );
  });
});

spec('a pair on two UPSs', (it) => {
  it('shuts down the node that has lost its power', async (t) => {
    const pair = await Pair.open(t, { a: 'usb', b: 'usb' });
    assert.equal([await pair.run(600, 'OB', 'OL'), pair.calls], [{ a: 15 }, { a: 0, b: 5 }]);
  });

  it('never loses both nodes to forged reports, however their rounds overlap', ({ rng }) => {
    const settings = { kind: 'nut', delayMinutes: 1 } as const;
    const forge = () => ({
      ...ON_MAINS,
      isAuthenticated: false,
      supply: rng.pick(['battery', 'critical'] as const),
    });
    let shutdowns = 0;
    for (let trial = 0; trial < 500; trial += 1) {
      const states: Record<Id, PowerState> = { a: RUNNING, b: RUNNING };
      // A round is two steps, between which the other node may act: asking the partner, and deciding.
      const answers: Partial<Record<Id, PartnerPower | undefined>> = {};
      for (let step = 0; step < 60; step += 1) {
        const id = rng.pick(IDS);
        const partner = answers[id];
        const { phase } = states[otherOf(id)];
        answers[id] =
          partner === undefined ? { settings, reading: forge(), phase, canServe: true } : undefined;
        if (partner === undefined) continue;
        states[id] = decidePower(states[id], {
          settings,
          reading: forge(),
          partner,
          leavesOnTie: id === 'b',
          isHandedOver: true,
          hasCalls: false,
          nowMs: step * 10_000,
        }).state;
      }
      const off = IDS.filter((id) => states[id].phase === 'off');
      assert.ok(off.length < 2, `both nodes shut down in trial ${String(trial)}`);
      shutdowns += off.length;
    }
    assert.ok(shutdowns > 250, `only ${String(shutdowns)} trials reached a shutdown`);
  });
});
