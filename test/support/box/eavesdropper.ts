/** Port sweeps and NAT on the LAN of a lab site. */
import { fileURLToPath } from 'node:url';
import type { Box } from '#ops/tooling/lab/box.js';
import { SWEEP_SSRC } from '../port-sweep.js';
import { assert, type TestContext } from '../spec.js';
import type { CallLab } from './call-lab.js';
import { SERVICE_ADDRESSES } from './test-box.js';

const PROGRAM = fileURLToPath(new URL('./port-sweep-main.js', import.meta.url));
/** The HIS host, and a host in the phone network. */
const SOURCES = { his: '10.77.0.30', phones: '10.77.0.100' } as const;
const SWEEP_TIMEOUT_MS = 30_000;

/** Sweeps all media ports of both service addresses, and asserts that no packet comes back or reaches a party. */
export async function assertSweepFails(box: Box, lab: CallLab, from: keyof typeof SOURCES): Promise<void> {
  const command = [process.execPath, PROGRAM, SOURCES[from], SERVICE_ADDRESSES.a, SERVICE_ADDRESSES.b];
  const received = Number(await box.runIn(from, command, SWEEP_TIMEOUT_MS));
  const calls = [...(await lab.phones.allCalls()), ...(await lab.trunk.allCalls())];
  const injected = calls.filter(({ audio }) => audio.ssrcs.includes(SWEEP_SSRC)).length;
  assert.equal({ received, injected }, { received: 0, injected: 0 });
}

/** Adds an address to the phones' machine for the duration of the test. */
export async function addPhoneAddress(t: TestContext, box: Box, address: string): Promise<void> {
  const change = (verb: string): Promise<string> =>
    box.runIn('phones', ['ip', 'address', verb, `${address}/32`, 'dev', 'eth0']);
  await change('add');
  t.defer(() => change('delete'));
}

/** Puts a phone behind a NAT that gives its packets a random port on `outside`, for the duration of the test. */
export async function addNat(t: TestContext, box: Box, inside: string, outside: string): Promise<void> {
  const chain = `type nat hook postrouting priority 100; ip saddr ${inside} meta l4proto { tcp, udp } snat to ${outside} random;`;
  await box.runIn('phones', ['nft', `table ip nat { chain out { ${chain} }; }`]);
  t.defer(() => box.runIn('phones', ['nft', 'delete table ip nat']));
}
