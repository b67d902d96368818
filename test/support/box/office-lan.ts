/**
 * Creates a LAN outside the lab site: a veth pair with one end on the host and the other in a namespace for phones. The
 * host interface and the namespace are both named after the LAN.
 */
import type { Clock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';
import type { TestContext } from '../spec.js';

/** @param addresses Phone addresses to configure in the namespace, within the site's subnet. */
export async function openOffice(
  t: TestContext,
  clock: Clock,
  lan: string,
  addresses: readonly string[],
): Promise<void> {
  const ip = (...args: string[]): Promise<string> => run(['ip', ...args], { clock });
  t.defer(() => ip('netns', 'delete', lan));
  await ip('netns', 'add', lan);
  await ip('link', 'add', lan, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', lan);
  await ip('link', 'set', lan, 'up');
  for (const device of ['eth0', 'lo']) await ip('-n', lan, 'link', 'set', device, 'up');
  for (const address of addresses) await ip('-n', lan, 'address', 'add', `${address}/24`, 'dev', 'eth0');
}
