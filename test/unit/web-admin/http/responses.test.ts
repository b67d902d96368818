/** What the interface says of its answers is true; real ones are compared with it in the browser tests. */
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { findEndpoint, findSchemaMismatches } from '#test/support/panel/find-schema-mismatches.js';
import { EMPTY_CONTROL, openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { CONTRACT } from '#test/support/panel/contract.js';

const KEYS = Object.keys(CONTRACT) as ContractKey[];
/**
 * Endpoints with untyped responses: WebAuthn defines the passkey options, the peer endpoints are internal to the
 * nodes, and the configuration file is only read by the import.
 */
const ANY_OBJECT = [
  'GET /api/peer/snapshot',
  'POST /api/config-file/export',
  'POST /api/consents/:id/passkey-options',
  'POST /api/passkeys/options',
  'POST /api/peer/command',
  'POST /api/session/passkey/options',
];

/** Returns true if any part of the schema accepts arbitrary values. */
function isOpen(schema: unknown): boolean {
  if (typeof schema !== 'object' || schema === null) return false;
  if (Array.isArray(schema)) return schema.some(isOpen);
  const fields = schema as Readonly<Record<string, unknown>>;
  const typeKeywords = ['type', 'anyOf', 'const', 'enum', '$ref'].some((name) => name in fields);
  const isAnyObject =
    fields['type'] === 'object' && !('properties' in fields) && !('patternProperties' in fields);
  const properties = (fields['properties'] ?? {}) as Readonly<Record<string, unknown>>;
  const parts = [...Object.values(properties), fields['items'], fields['anyOf']];
  return !typeKeywords || isAnyObject || parts.some(isOpen);
}

spec('API responses', (it) => {
  it('have a schema for every field', () => {
    const open = KEYS.filter((key) => isOpen((CONTRACT[key] as Endpoint).response));
    assert.equal(open.sort(), ANY_OBJECT);
  });

  it('fail the schema check when a field is extra or missing', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['operations']));
    const live = (await panel.server.inject({ url: '/api/live', headers })).json<Record<string, unknown>>();
    assert.equal(findSchemaMismatches('GET /api/live', live), []);
    const { capacity, ...rest } = live;
    assert.ok(capacity !== undefined);
    assert.match(findSchemaMismatches('GET /api/live', rest).join(), /capacity is missing/);
    assert.match(
      findSchemaMismatches('GET /api/live', { ...live, colour: 'red' }).join(),
      /colour unknown key/,
    );
    const [node] = live['nodes'] as readonly object[];
    const odd = { ...live, nodes: [{ ...node, colour: 'red' }] };
    assert.match(findSchemaMismatches('GET /api/live', odd).join(), /nodes\[0\]\.colour unknown key/);
  });

  it('are matched to the requested endpoint', () => {
    assert.is(findEndpoint('POST', '/api/calls/search'), 'POST /api/calls/search');
    assert.is(findEndpoint('GET', '/api/calls/a-1'), 'GET /api/calls/:callId');
    assert.is(findEndpoint('GET', '/assets/index.js'), undefined);
  });

  it('pass through unchanged from a call control of another release that has more or fewer fields', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['operations']));
    const { trunks, ...known } = EMPTY_CONTROL['directory'] as Readonly<Record<string, unknown>>;
    const directory = { ...known, colours: ['red'] };
    const dryRun = { version: 3, startedWallMs: 1, severity: 'good' };
    panel.answers.set('directory', directory);
    panel.answers.set('routingDryRun', dryRun);
    await panel.live.refreshDirectory();
    for (const [url, wanted] of [
      ['/api/directory', { ...directory, trunks }],
      ['/api/routing/dry-run', { dryRun }],
    ] as const) {
      const answer = await panel.server.inject({ url, headers });
      assert.equal([answer.statusCode, answer.json()], [200, wanted]);
    }
  });
});
