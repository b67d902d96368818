/** The job that applies a network change and undoes it, on real files and with a machine that only notes its state. */
import { cp, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { FakeClock, type Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { NO_NETWORK_SETTINGS } from '#firmware-config/derive/network.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { ChangeFiles, type ChangeProgress } from '#ops/network/change-files.js';
import { networkErrors } from '#ops/network/errors.js';
import { MachineNetwork } from '#ops/network/machine-network.js';
import { runNetworkJob } from '#ops/network/network-job.js';
import type { NetworkPort } from '#ops/network/network-port.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';

const log = openLog({ name: 'network', node: 'a', level: 'silent' });

class Machine {
  state = 'old';
  uptimeMs = 0;
  readonly clock = new FakeClock();
  readonly files: ChangeFiles;
  readonly network: MachineNetwork;
  /** Called at every point at which the job could be cut off, and while it waits. */
  onStep: (step: string) => unknown = () => undefined;

  constructor(data: string) {
    const paths = { ...DEFAULTS.paths, data };
    const { clock } = this;
    this.files = new ChangeFiles(paths);
    const startJob = () => this.run();
    this.network = new MachineNetwork({
      paths,
      isAppliance: true,
      startJob,
      readUptimeMs: () => this.uptimeMs,
      clock,
    });
    const save = this.files.saveProgress.bind(this.files);
    this.files.saveProgress = async (progress: ChangeProgress) => {
      await this.onStep(`before ${progress.phase}`);
      await save(progress);
      await this.onStep(progress.phase);
    };
  }

  request(changeId = 'one'): Promise<boolean> {
    const startedWallMs = this.clock.wallMs();
    return this.files.create({ changeId, settings: NO_NETWORK_SETTINGS, confirmSeconds: 180, startedWallMs });
  }

  run(): Promise<void> {
    const machine: NetworkPort = {
      plan: async () => ({ before: { files: { f: this.state } }, after: { files: { f: 'new' } } }),
      apply: async () => {
        this.state = 'half';
        await this.onStep('apply');
        this.state = 'new';
      },
      restore: async ({ files }) => {
        this.state = 'half';
        await this.onStep('restore');
        this.state = files['f'] ?? '';
      },
    };
    const clock: Clock = Object.assign(new FakeClock({ wallMs: this.clock.wallMs() }), {
      sleep: async () => {
        this.uptimeMs += 60_000;
        await this.onStep('sleep');
      },
    });
    return runNetworkJob({ files: this.files, machine, readUptimeMs: () => this.uptimeMs, clock, log });
  }

  async outcome(): Promise<string> {
    const { phase, reason } = (await this.network.findChange()) ?? {};
    return [this.state, phase, reason].join(' ').trim();
  }
}

async function openMachine(t: TestContext): Promise<{ machine: Machine; folder: string }> {
  const folder = await mkdtemp(`${tmpdir()}/wardline-network-`);
  removeAtEnd(t, folder);
  const machine = new Machine(`${folder}/data`);
  await machine.request();
  return { machine, folder };
}

spec('a network change', { deadlineMs: 30_000 }, (it) => {
  it('is undone at its deadline, and cannot be confirmed afterwards', async (t) => {
    const { machine } = await openMachine(t);
    const left: unknown[] = [];
    machine.onStep = async (step) => {
      if (step === 'sleep') left.push((await machine.network.findChange())?.secondsLeft);
      if (step === 'apply' || step === 'before undoing')
        await assertRejects(machine.network.settle('one', 'keep'), /NETWORK_NOT_WAITING|not waiting/);
    };
    await machine.run();
    assert.equal(left, [120, 60, 0]);
    assert.is(await machine.outcome(), 'old undone unconfirmed');
  });

  for (const [verdict, outcome] of [
    ['keep', 'new kept'],
    ['undo', 'old undone requested'],
  ] as const)
    it(`follows the verdict "${verdict}", which is safe to repeat`, async (t) => {
      const { machine } = await openMachine(t);
      machine.onStep = async (step) => {
        if (step !== 'sleep') return;
        assert.is(await machine.request('two'), false);
        await assertRejects(machine.network.settle('two', verdict), /not waiting/);
        await machine.network.settle('one', verdict);
      };
      await machine.run();
      await machine.network.settle('one', verdict);
      assert.is(await machine.outcome(), outcome);
      assert.is(await machine.request('two'), true);
    });

  it('is undone at once if the gateway does not answer', async (t) => {
    const { machine } = await openMachine(t);
    machine.onStep = (step) => {
      if (step === 'apply') throw networkErrors.NETWORK_NO_GATEWAY({ gateway: '10.0.0.1', device: 'eno1' });
    };
    await machine.run();
    assert.is(await machine.outcome(), 'old undone noGateway');
  });

  it('is undone although its progress can no longer be saved', async (t) => {
    const { machine } = await openMachine(t);
    machine.onStep = (step) => {
      if (/^before (waiting|undo)/.test(step)) throw new Error('disk full');
    };
    await assertRejects(machine.run(), /disk full/);
    assert.is(machine.state, 'old');
  });

  it('is not applied long after its request', async (t) => {
    const { machine } = await openMachine(t);
    machine.clock.jumpWall(600_000);
    await machine.network.findChange();
    assert.is(await machine.outcome(), 'old undone interrupted');
    assert.is(machine.uptimeMs, 0);
  });

  for (const isConfirming of [false, true])
    it(`survives a power loss at any step only ${isConfirming ? 'after' : 'with'} a confirmation`, async (t) => {
      const { machine, folder } = await openMachine(t);
      const cuts: { readonly rebooted: Machine; readonly step: string; readonly expected: string }[] = [];
      let expected = 'old undone';
      machine.onStep = async (step) => {
        if (isConfirming && step === 'sleep') {
          await machine.network.settle('one', 'keep');
          expected = 'new kept';
        }
        const data = `${folder}/${String(cuts.length)}`;
        await cp(`${folder}/data`, data, { recursive: true });
        cuts.push({ rebooted: Object.assign(new Machine(data), { state: machine.state }), step, expected });
      };
      await machine.run();
      assert.ok(cuts.length >= 8);
      for (const cut of cuts) {
        await cut.rebooted.run();
        assert.match(await cut.rebooted.outcome(), new RegExp(`^${cut.expected}`), cut.step);
        assert.is(await cut.rebooted.files.findCurrent(), undefined);
      }
    });
});

spec('a trial of addresses', { deadlineMs: 30_000 }, (it) => {
  const trial = { device: 'eth0', newAddresses: ['10.77.0.3'], port: 1 };

  it('waits for another change, cannot be confirmed, and undoes itself', async (t) => {
    const { machine } = await openMachine(t);
    await assertRejects(machine.network.runTrial('two', trial), /in progress/);
    await machine.run();
    const seen: unknown[] = [];
    machine.onStep = async (step) => {
      if (step === 'restore') seen.push(step);
      if (step !== 'waiting') return;
      seen.push(await machine.network.runTrial('two', trial));
      await machine.network.settle('two', 'keep').catch(() => seen.push('refused'));
    };
    await machine.network.runTrial('two', trial);
    assert.equal(seen, [{ isReady: true }, 'refused', 'restore']);
  });

  it('starts again after it has run out, but reports a failure', async (t) => {
    const { machine } = await openMachine(t);
    await machine.run();
    await machine.network.runTrial('two', trial);
    machine.onStep = (step) => {
      if (step === 'apply') throw networkErrors.NETWORK_ADDRESS_IN_USE({ address: '10.77.0.3' });
    };
    await machine.network.runTrial('two', trial);
    const { fault } = await machine.network.runTrial('two', trial);
    assert.equal(fault, { kind: 'inUse', subject: '10.77.0.3' });
  });
});
