/** The order of the changes to the LUKS header, and the recorded route. image-iso.test.ts runs the real programs. */
import { checkTang } from '#ops/tang/check-tang.js';
import { enrolTang, removeTang } from '#ops/tang/enrolment.js';
import { readHeader, type Pipe } from '#ops/tang/header.js';
import { cases } from '#test/support/cases.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const [FIRST, SECOND] = ['10.9.0.1', '10.9.0.2:7500'];

class Machine {
  readonly slots = new Map([
    ['0', 'recovery'],
    ['1', 'tpm2'],
  ]);
  readonly tokens: Record<string, unknown> = {};
  /** The servers, or `tpm2`, that release no key. */
  dead: readonly string[] = [];
  address: { local: string; dynamic?: true } = { local: '10.1.0.11' };
  driver = 'igb';
  commandsLeft = Infinity;

  readonly pipe: Pipe = async (input, ...command) => {
    this.commandsLeft -= 1;
    if (this.commandsLeft < 0) throw new Error('power cut');
    const option = (name: string) => command.find((word) => word.startsWith(`--${name}=`))!.split('=')[1]!;
    const programs: Record<string, () => unknown> = {
      route: () => [{ dst: command.at(-1), dev: 'vlan7', prefsrc: this.address.local, gateway: '10.1.0.1' }],
      address: () => [
        { ifname: 'eno1', address: 'bb', permaddr: 'a1', master: 'bond0' },
        { ifname: 'eno2', address: 'bb', master: 'bond0' },
        { ifname: 'eno3', address: 'a3' },
        { ifname: 'bond0', linkinfo: { info_data: { mode: '802.3ad' } } },
        {
          ifname: 'vlan7',
          link: 'bond0',
          linkinfo: { info_data: { id: 7 } },
          addr_info: [{ ...this.address, prefixlen: 24 }],
        },
      ],
      cat: () => 'ice\nigb\n',
      realpath: () => `/sys/module/${this.driver}\n`,
      encrypt: () => `${input}|${command.slice(-2).join('')}`,
      decrypt: () => {
        if (this.dead.some((name) => input.includes(name))) throw new Error('no answer');
        return input.split('|')[0];
      },
      luksDump: () => ({ keyslots: Object.fromEntries(this.slots), tokens: this.tokens }),
      luksAddKey: () => this.slots.set(option('new-key-slot'), input),
      open: () => {
        if (this.slots.get(option('key-slot')) !== input) throw new Error('wrong key');
      },
      import: () => (this.tokens[option('token-id')] = JSON.parse(input) as unknown),
      'systemd-cryptenroll': () => {
        const wiped = new Set(option('wipe-slot').split(','));
        for (const [slot, key] of this.slots) if (wiped.has(slot) || wiped.has(key)) this.slots.delete(slot);
      },
      systemctl: () => '',
    };
    const output = programs[command.find((word) => word in programs)!]!() ?? '';
    return typeof output === 'string' ? output : JSON.stringify(output);
  };

  enrol(...addresses: string[]): Promise<void> {
    return enrolTang(
      this.pipe,
      addresses.map((address) => ({ address, thumbprint: 't' })),
      'key',
    );
  }
}

spec('unlocking by TPM and Tang', (it) => {
  it('replaces the slot of the TPM alone, and records the bond, the VLAN and the gateway', async () => {
    const machine = new Machine();
    await machine.enrol(FIRST, SECOND);
    const { slots, route } = await readHeader(machine.pipe);
    assert.equal(slots, ['0', '2']);
    assert.equal(route, {
      type: 'wardline-route',
      keyslots: [],
      ports: 'eno1=a1 eno2=bb',
      bondMode: '802.3ad',
      vlan: '7',
      address: '10.1.0.11/24',
      gateways: '10.9.0.1=10.1.0.1 10.9.0.2=10.1.0.1',
    });
  });

  it('changes nothing if the next start could not use every part', async () => {
    for (const [fault, reason] of [
      [{ dead: [SECOND] }, /7500 did not release/],
      [{ dead: ['tpm2'] }, /TPM did not release/],
      [{ driver: 'r8152' }, /driver of eno1 \(r8152\)/],
      [{ address: { local: '10.1.0.11', dynamic: true } }, /fixed address/],
    ] as const) {
      const machine = new Machine();
      Object.assign(machine, fault);
      await assertRejects(machine.enrol(FIRST, SECOND), reason);
      assert.equal([...machine.slots.values()], ['recovery', 'tpm2']);
      assert.equal(machine.tokens, {});
    }
  });

  it('still unlocks after a power cut at any step of a move to another server', async () => {
    for (let commands = 0; commands <= 20; commands += 1) {
      const machine = new Machine();
      await machine.enrol(FIRST);
      machine.commandsLeft = commands;
      await machine.enrol(SECOND).catch(() => undefined);
      machine.commandsLeft = Infinity;
      const { finding, detail } = await checkTang(machine.pipe);
      assert.equal([finding, machine.slots.get('0')], ['tangUnlocks', 'recovery']);
      if (commands === 20) assert.equal([detail, machine.slots.size], [SECOND, 2]);
    }
  });

  it('names what fails, and follows a new address only once that has reached a server', async () => {
    const machine = new Machine();
    await machine.enrol(FIRST, SECOND);
    machine.address = { local: '10.1.0.12' };
    const check = async (...dead: string[]) => {
      machine.dead = dead;
      const { finding, detail } = await checkTang(machine.pipe);
      return [finding, detail, (await readHeader(machine.pipe)).route?.address];
    };
    assert.equal(await check('tpm2'), ['tangRefuses', '', '10.1.0.11/24']);
    assert.equal(await check(FIRST, SECOND), ['tangSilent', `${FIRST}, ${SECOND}`, '10.1.0.11/24']);
    assert.equal(await check(FIRST), ['tangSilent', FIRST, '10.1.0.12/24']);
    machine.driver = 'r8152';
    assert.equal(await check(), ['tangNoRoute', '', '10.1.0.12/24']);
  });
});

cases(
  'the return to the TPM alone',
  async (failing: string) => {
    const steps: string[] = [];
    const pipe: Pipe = async (_input, ...command) => {
      const [step] =
        /--wipe-slot=\w+|--tpm2-device|--test-passphrase --token-only|token remove/.exec(command.join(' ')) ??
        [];
      if (step === failing) throw new Error('failed');
      if (step !== undefined && !steps.includes(step)) steps.push(step);
      return '';
    };
    await removeTang(pipe, { keyslots: ['2'] } as never, 'key').catch(() => steps.push('failed'));
    return steps.join(', ');
  },
  [
    [
      "removes Tang's key last",
      'none',
      '--wipe-slot=tpm2, --tpm2-device, --test-passphrase --token-only, token remove, --wipe-slot=2',
    ],
    ['keeps it if the TPM takes no key', '--tpm2-device', '--wipe-slot=tpm2, failed'],
    [
      "keeps it if the TPM's key does not open the disk",
      '--test-passphrase --token-only',
      '--wipe-slot=tpm2, --tpm2-device, failed',
    ],
  ],
);
