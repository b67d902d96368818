import { Refusals } from '#appliance/key-vault/access/refusals.js';
import { vaultErrors } from '#appliance/key-vault/errors.js';
import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

const REFUSED = vaultErrors.VAULT_REFUSED({ reason: 'expired' });

function open() {
  const clock = new FakeClock();
  const journal: unknown[] = [];
  const refusals = new Refusals({ append: (entry: unknown) => journal.push(entry) } as never, clock);
  /** Returns `served`, or the code or message of the error. */
  const request = (peer: string, failure?: Error, params: unknown = {}): Promise<unknown> =>
    Promise.resolve(
      refusals.guard(peer, 'release', () => (failure === undefined ? 'served' : Promise.reject(failure)))(
        params as never,
      ),
    ).catch((error: unknown) => (error as { code?: string }).code ?? (error as Error).message);
  return { clock, journal, request };
}

const entryAbout = (subject: object) => [
  { type: 'refused', peer: 'a', method: 'release', reason: 'expired', subject },
];
const SUBJECT = { grantId: 'g', requesterId: 'li', callId: 'c', accessId: 'x', fingerprint: 'f' };

cases(
  "the vault's journal",
  async ([failure, params]: readonly [Error | undefined, unknown?]) => {
    const { journal, request } = open();
    await request('a', failure, params);
    return journal;
  },
  [
    ['has no refusal for a served request', [undefined], []],
    ["has no refusal for the vault's own failure", [new Error('disk')], []],
    [
      'has no refusal for an error that is not the fault of the request',
      [vaultErrors.VAULT_RATE_LIMITED({ peer: 'b' })],
      [],
    ],
    [
      'names what a refused request asked for',
      [
        REFUSED,
        {
          grant: { grantId: 'g', requesterId: 'li' },
          callId: 'c',
          accessId: 'x',
          fingerprint: 'f',
          key: 'secret',
        },
      ],
      entryAbout(SUBJECT),
    ],
    [
      'keeps 64 characters of a long ID',
      [REFUSED, { callId: 'c'.repeat(65) }],
      entryAbout({ callId: 'c'.repeat(64) }),
    ],
    [
      'has a refused request whose parameters are malformed',
      [REFUSED, { grant: null, callId: 7 }],
      entryAbout({}),
    ],
  ],
);

spec('a peer that causes refusals', (it) => {
  it('is turned away after 100, regains one request a second, and does not affect another peer', async () => {
    const { clock, journal, request } = open();
    await clock.advance(3_600_000);
    for (let count = 0; count < 100; count += 1) assert.is(await request('a', REFUSED), 'VAULT_REFUSED');
    assert.equal([await request('a'), await request('b')], ['VAULT_RATE_LIMITED', 'served']);
    await clock.advance(999);
    assert.is(await request('a', REFUSED), 'VAULT_RATE_LIMITED');
    await clock.advance(1);
    assert.equal([await request('a', REFUSED), await request('a')], ['VAULT_REFUSED', 'VAULT_RATE_LIMITED']);
    assert.is(journal.length, 101);
  });
});
