/**
 * A port for a daemon that cannot choose one itself. The kernel picks it: a number drawn from its range of outgoing
 * connections (`ip_local_port_range`) may be held by one that ended a minute ago.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

/** A TCP port of the loopback on which nobody listens. */
export async function findFreePort(host = '127.0.0.1'): Promise<number> {
  const server = createServer().listen(0, host);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}

/** Below `ip_local_port_range`, so no outgoing connection takes a port between the check and its use. */
const FIXED_PORTS = [20_000, 29_000] as const;

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch {
    return false;
  }
  await once(server.close(), 'close');
  return true;
}

/**
 * Finds consecutive free loopback ports for a daemon that is restarted on the same port. The choice ignores the test seed,
 * because two runs on one machine would otherwise collide.
 * @returns The first port of the range.
 */
export async function findFreePortRange(count: number): Promise<number> {
  for (;;) {
    const first = randomInt(...FIXED_PORTS);
    const free = await Promise.all(Array.from({ length: count }, (_, index) => isFree(first + index)));
    if (free.every(Boolean)) return first;
  }
}
