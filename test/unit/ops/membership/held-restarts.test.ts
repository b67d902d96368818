import { readFile } from 'node:fs/promises';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { removedAddressesPath } from '#firmware-config/render/nftables.js';
import {
  decideRestarts,
  findHeld,
  releaseHeld,
  saveHeld,
  type RestartFacts,
} from '#ops/membership/held-restarts.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { cases } from '#test/support/cases.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const site = parseSite(exampleSite());
const [CALLS, RELAY, STORE] = [
  'wardline-calls.service',
  'wardline-rtpengine.service',
  'wardline-rqlited.service',
];
const GONE = ['10.78.0.2', '10.78.0.12'];
const revoking = (...addresses: string[]) => ({ site, revocation: { revision: 5, addresses } });
const HELD = { units: [RELAY], addresses: ['10.79.0.1'] };

cases(
  'the restarts after a machine is removed',
  (given: Partial<RestartFacts>) =>
    decideRestarts({
      state: revoking(...GONE),
      isRevoking: true,
      isServing: true,
      held: undefined,
      due: [STORE, CALLS],
      ...given,
    }),
  [
    [
      'wait only if calls depend on the service',
      {},
      { now: [STORE], later: { units: [CALLS], addresses: GONE } },
    ],
    ['leave nothing waiting after a replacement', { due: [STORE] }, { now: [STORE], later: undefined }],
    [
      'do not wait on a node whose services are stopped',
      { isServing: false },
      { now: [STORE, CALLS], later: undefined },
    ],
    [
      'do not wait for a later change of a file',
      { isRevoking: false },
      { now: [STORE, CALLS], later: undefined },
    ],
    [
      'keep waiting while a certificate is renewed',
      { isRevoking: false, held: { units: [RELAY], addresses: GONE }, due: [STORE] },
      { now: [STORE], later: { units: [RELAY], addresses: GONE } },
    ],
    [
      'add a second removal to the first',
      { held: HELD },
      { now: [STORE], later: { units: [CALLS, RELAY], addresses: ['10.79.0.1', ...GONE] } },
    ],
    [
      'block no address that the site still uses',
      { state: revoking('10.77.0.2', '10.77.0.12'), held: HELD },
      { now: [STORE], later: { units: [CALLS, RELAY], addresses: ['10.79.0.1'] } },
    ],
    [
      'happen on request',
      { held: { ...HELD, isReleased: true } },
      { now: [STORE, CALLS, RELAY], later: undefined },
    ],
    [
      'happen when a machine joins or moves',
      { state: { site }, held: HELD },
      { now: [STORE, CALLS, RELAY], later: undefined },
    ],
  ],
);

spec('the held restarts of a node', (it) => {
  it('are released together with other services, and leave no firewall rule', async (t) => {
    const node = parseNode({ version: 1, nodeId: 'a', paths: { run: makeFolder(t) } });
    assert.is(await releaseHeld(node, [STORE]), false);
    assert.is(await findHeld(node), undefined);
    await saveHeld(node, HELD);
    assert.match(await readFile(removedAddressesPath(node), 'utf8'), 'removed { 10.79.0.1 }');
    assert.is(await releaseHeld(node, [STORE]), true);
    assert.equal(await findHeld(node), { ...HELD, units: [RELAY, STORE], isReleased: true });
    await saveHeld(node, undefined);
    assert.is(await findHeld(node), undefined);
    await assertRejects(readFile(removedAddressesPath(node)), /ENOENT/);
  });
});
