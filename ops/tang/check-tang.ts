/** The start check of a machine that uses Tang. It also keeps the initrd's route to the servers current. */
import { isDeepStrictEqual } from 'node:util';
import type { StartOutcome } from '#cluster/schema/start-check.js';
import { readHeader, tryToken, writeToken, type Pipe } from './header.js';
import { readRoute } from './route.js';

export async function checkTang(pipe: Pipe): Promise<StartOutcome> {
  const { tang, route: recorded } = await readHeader(pipe);
  if (tang === undefined) throw new Error('the header has no token for Tang');
  const servers = tang.servers.split(' ');
  const route = await readRoute(pipe, servers).catch(() => undefined);
  const { hasTpm, silent, opens } = await tryToken(pipe, tang);
  if (!hasTpm || (!opens && silent.length < servers.length)) return { finding: 'tangRefuses', detail: '' };
  if (opens) {
    if (route === undefined) return { finding: 'tangNoRoute', detail: '' };
    // Only a route that has just worked is recorded. A wrong network change may have been undone during the attempt.
    if (!isDeepStrictEqual(route, recorded) && isDeepStrictEqual(route, await readRoute(pipe, servers)))
      await writeToken(pipe, route);
  }
  return silent.length > 0
    ? { finding: 'tangSilent', detail: silent.join(', ') }
    : { finding: 'tangUnlocks', detail: servers.join(', ') };
}
