/** Overloads an in-memory panel, whose clock stands still, with requests that wait for its store. */
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import type { LightMyRequestResponse } from 'fastify';
import { CLOSED_MS } from '#cluster/base/load-shedder.js';
import { waitFor } from '../wait.js';
import type { OpenedPanel } from './open-panel.js';

/** The routes read nothing but the store. */
export const REQUESTS = {
  interactive: { method: 'GET', url: '/api/note-drafts' },
  routine: { method: 'POST', url: '/api/tickets/search', payload: {} },
} as const;

/** More than the slots of either priority. */
const ACCOUNTS = 20;
/** Over half of the time that a request may wait, after which the next ones are refused at once. */
const STUCK_MS = { interactive: 1100, routine: 600 } as const;

/**
 * Fills the slots and the queue of a priority. Later requests find the store as it was.
 * @returns The function that ends the overload.
 */
export async function overloadPanel(
  panel: OpenedPanel,
  priority: keyof typeof REQUESTS = 'interactive',
): Promise<() => Promise<void>> {
  const cookies: string[] = [];
  while (cookies.length < ACCOUNTS) cookies.push(await panel.logIn(['agent'], ['reception']));
  const { port } = panel.parts.store;
  const query = port.query.bind(port);
  const resumed = new AbortController();
  const held = once(resumed.signal, 'abort');
  port.query = (...request) => held.then(() => query(...request));
  const { identity } = panel;
  const findSession = identity.findSession.bind(identity);
  let authenticated = 0;
  identity.findSession = (token) => findSession(token).finally(() => (authenticated += 1));
  const answers: Promise<LightMyRequestResponse>[] = cookies.map(async (cookie) =>
    panel.server.inject({ ...REQUESTS[priority], headers: panel.headers(cookie) }),
  );
  await waitFor('every request has arrived', () => authenticated >= ACCOUNTS);
  // A body is read within a few turns.
  for (let turn = 0; turn < 10; turn += 1) await setImmediate();
  port.query = query;
  identity.findSession = findSession;
  await panel.clock.advance(STUCK_MS[priority]);
  return async () => {
    resumed.abort();
    await Promise.all(answers);
    await panel.clock.advance(CLOSED_MS);
  };
}
