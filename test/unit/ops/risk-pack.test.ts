/** Signed rule packs, and the sliding window in which their rules count. */
import { generateKeyPairSync } from 'node:crypto';
import { isOperatingError } from '#cluster/base/errors.js';
import { findHits } from '#appliance/business/governance/risk/detect.js';
import { BUILT_IN_PACK } from '#cluster/schema/risk.js';
import { publicKeyOf, signPack, verifyPack } from '#cluster/rules/risk/pack-file.js';
import { assert, spec } from '#test/support/spec.js';

const { privateKey } = generateKeyPairSync('ed25519');
const PACK = { ...BUILT_IN_PACK, version: 1, expiresOn: '2030-06-30' };
const END_MS = Date.parse('2030-07-01');

function outcomeOf(work: () => unknown): string {
  try {
    work();
    return 'accepted';
  } catch (error) {
    return isOperatingError(error) ? error.code : String(error);
  }
}

spec('rule packs', (it) => {
  it('are accepted only if a trusted key has signed them, unchanged and until their last day', () => {
    const [file, trusted] = [signPack(PACK, privateKey, 0), [publicKeyOf(privateKey)]];
    const check = (text: string, keys = trusted, wallMs = END_MS - 1): string =>
      outcomeOf(() => verifyPack(text, keys, wallMs));
    assert.equal(
      [
        check(file),
        check(JSON.stringify(PACK)),
        check(file, []),
        check(file.replace('"warn"', '"block"')),
        check(file, trusted, END_MS),
      ],
      ['accepted', 'RISK_PACK_UNSIGNED', 'RISK_PACK_UNTRUSTED', 'RISK_PACK_ALTERED', 'RISK_PACK_EXPIRED'],
    );
  });

  it('cannot block an account, repeat a rule or name a day that does not exist', () => {
    const rule = PACK.rules.at(-1)!;
    for (const change of [
      { rules: [{ ...rule, action: 'block' }] },
      { rules: [rule, rule] },
      { expiresOn: '2030-02-30' },
    ])
      assert.is(
        outcomeOf(() => signPack({ ...PACK, ...change }, privateKey, 0)),
        'RISK_PACK_INVALID',
      );
  });

  it('count distinct items within the window, and pause while their action lasts', () => {
    const rule = { ...PACK.rules[0]!, threshold: 3, windowMinutes: 10, durationMinutes: 5 };
    const seen = Object.entries({ 0: 'a', 1: 'b', 2: 'b', 10: 'c', 11: 'd', 12: 'e', 16: 'f' }).map(
      ([minute, item]) => ({
        subject: 's',
        item,
        weight: 1,
        wallMs: Number(minute) * 60_000,
        number: null,
      }),
    );
    const hits = findHits(rule, seen, { fromWallMs: 0, nowWallMs: 0, quietUntil: new Map() });
    assert.equal(
      hits.map(({ wallMs, count }) => [wallMs / 60_000, count]),
      [
        [11, 3],
        [16, 4],
      ],
    );
  });
});
