/**
 * Sends valid and invalid requests generated from the API contract to a panel with a real store and business process.
 * None may cause an internal error or a statement that the store rejects.
 */
import type { Rng } from '#cluster/base/rng.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { ROLES } from '#cluster/schema/roles.js';
import { requestFor, ROUTES } from '#test/support/fuzz/requests.js';
import { tally } from '#test/support/fuzz/send.js';
import { isFault, openWholePanel } from '#test/support/fuzz/whole-panel.js';
import type { OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { CONTRACT } from '#test/support/panel/contract.js';

let store: StorePort;

/**
 * Sends random requests to every route, from the roles that may use it.
 * @returns The number of responses per status code.
 */
async function fuzz(
  panel: OpenedPanel,
  rng: Rng,
  perRoute: number,
): Promise<Readonly<Record<string, number>>> {
  const cookies = new Map<string, string>();
  // The first two accounts are agents.
  for (const role of new Set(['agent', 'supervisor', ...ROLES]))
    cookies.set(role, await panel.logIn([role], ['reception']));
  const statuses: number[] = [];
  const faults = new Map<string, string>();
  for (const key of ROUTES) {
    const { access }: Endpoint = CONTRACT[key];
    for (let index = 0; index < perRoute; index += 1) {
      const request = requestFor(key, rng);
      const role = rng.pick(typeof access === 'string' ? ROLES : access);
      const headers = { ...panel.headers(cookies.get(role)), ...request.headers };
      if (access === 'peer')
        headers['authorization'] = `Bearer ${await panel.identity.options.tokens.issuePeer()}`;
      const { statusCode, body } = await panel.server.inject({ ...request, headers });
      statuses.push(statusCode);
      const cause = statusCode === 500 ? panel.logged.at(-1) : body;
      if (isFault(statusCode, body))
        faults.set(key, `${JSON.stringify(request).slice(0, 600)} ${cause?.slice(0, 600)}`);
    }
  }
  assert.is([...faults.values()].join('\n\n'), '');
  return tally(statuses);
}

/** Yields every pattern of a schema. */
function* patternsOf(schema: unknown): Generator<string> {
  if (typeof schema !== 'object' || schema === null) return;
  for (const [name, value] of Object.entries(schema))
    if (name === 'pattern' && typeof value === 'string') yield value;
    else yield* patternsOf(value);
}

spec('panel API fuzzing', { deadlineMs: 200_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = (await startRqlited(t)).client;
  });

  it('finds no fault with 15 generated requests to each route', async (t) => {
    const counts = await fuzz(await openWholePanel(t, store), t.rng, 15);
    process.stdout.write(`  ${JSON.stringify(counts)}\n`);
    // The test proves nothing unless many requests get past authentication.
    assert.ok((counts[200] ?? 0) > 1000 && (counts[400] ?? 0) > 1000, JSON.stringify(counts));
  });

  it('finds none while the accounts cannot be written', async (t) => {
    const panel = await openWholePanel(t, store);
    const logIn = panel.logIn;
    const counts = await fuzz(
      {
        ...panel,
        logIn: async (...account) => {
          panel.store.isUnavailable = false;
          return logIn(...account).finally(() => (panel.store.isUnavailable = true));
        },
      },
      t.rng,
      2,
    );
    assert.ok((counts[503] ?? 0) > 0, JSON.stringify(counts));
  });

  it('has no pattern whose cost grows faster than its input', () => {
    // The validator tries a pattern even on a text that is too long.
    const texts = ['', 'a', 'https://a/', 'a@', '+1'].flatMap((start) =>
      ['a', '1', ' ', '.', '/', '-', 'a.', '{token}'].map((piece) => `${start}${piece.repeat(50_000)}\n@\n`),
    );
    for (const pattern of new Set(patternsOf(CONTRACT))) {
      const start = process.cpuUsage();
      for (const text of texts) {
        new RegExp(pattern, 'u').test(text);
        assert.ok(process.cpuUsage(start).user < 500_000, pattern);
      }
    }
  });
});
