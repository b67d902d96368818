/** Finds ports for daemons that cannot choose their own, and reserves them against other test processes. */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type ListenOptions, type Server } from 'node:net';

/** Below `ip_local_port_range`, so the kernel gives none of them to another socket between the check and its use. */
const PORTS = [20_000, 29_000] as const;

/** Returns undefined if the address is in use. */
async function tryListen(address: ListenOptions): Promise<Server | undefined> {
  const server = createServer().listen(address);
  try {
    await once(server, 'listening');
    return server;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined;
    throw error;
  }
}

/**
 * A port looks free while its daemon starts or is down, so an abstract Unix socket (unix(7)) marks it as taken. The kernel
 * releases that name when this process ends.
 */
async function reserve(port: number, host: string): Promise<Server | undefined> {
  const reservation = await tryListen({ path: `\0wardline-test-port-${String(port)}` });
  if (reservation === undefined) return undefined;
  reservation.unref();
  const probe = await tryListen({ port, host });
  if (probe === undefined) {
    reservation.close();
    return undefined;
  }
  await once(probe.close(), 'close');
  return reservation;
}

/**
 * Finds consecutive free loopback ports. No other call, in any process, returns them while this process runs.
 * @returns The first port of the range.
 */
export async function findFreePortRange(count: number, host = '127.0.0.1'): Promise<number> {
  for (;;) {
    const first = randomInt(...PORTS);
    const reservations = await Promise.all(
      Array.from({ length: count }, (_, index) => reserve(first + index, host)),
    );
    if (!reservations.includes(undefined)) return first;
    for (const reservation of reservations) reservation?.close();
  }
}

/** Finds one such port. */
export function findFreePort(host?: string): Promise<number> {
  return findFreePortRange(1, host);
}
