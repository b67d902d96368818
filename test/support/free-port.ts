/**
 * Finds a port for a daemon that cannot choose its own. The kernel picks it, because a random port in the ephemeral
 * range (`ip_local_port_range`) may still be held by a connection that closed a minute ago.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

/** Returns a free TCP port on the loopback interface. */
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
