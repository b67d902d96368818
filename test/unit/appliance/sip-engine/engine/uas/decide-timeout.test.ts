import {
  decidePatience,
  type Patience,
  type Silence,
} from '../../../../../../appliance/sip-engine/engine/uas/decide-timeout.js';
import { assert, spec } from '../../../../../support/spec.js';

const LIMITS = { pendingInviteMs: 5000, fallbackAfterMs: 2000 };
const NEW = { silentMs: 0, absentMs: 0 };
const waits = (forMs: number, then: Patience['then'] = 'relay'): Patience => ({ forMs, then });

spec('how long an INVITE waits for an application', (it) => {
  const matrix: readonly [
    sentence: string,
    Pick<Silence, 'isListed' | 'isRelayed' | 'isHeld'>,
    expected: Patience | undefined,
  ][] = [
    ['ordinary, held', { isListed: false, isRelayed: false, isHeld: true }, undefined],
    ['ordinary, not held', { isListed: false, isRelayed: false, isHeld: false }, waits(5000, 'refuse')],
    ['with a fallback, held', { isListed: true, isRelayed: false, isHeld: true }, waits(2000)],
    ['with a fallback, not held', { isListed: true, isRelayed: false, isHeld: false }, waits(2000)],
    ['of the partner, held', { isListed: false, isRelayed: true, isHeld: true }, waits(1000, 'refuse')],
    ['of the partner, not held', { isListed: false, isRelayed: true, isHeld: false }, waits(1000, 'refuse')],
    [
      'of the partner, listed, held',
      { isListed: true, isRelayed: true, isHeld: true },
      waits(1000, 'refuse'),
    ],
    ['of the partner, listed', { isListed: true, isRelayed: true, isHeld: false }, waits(1000, 'refuse')],
  ];
  for (const [sentence, who, expected] of matrix)
    it(sentence, () => {
      assert.equal(decidePatience({ ...who, ...NEW }, LIMITS), expected);
    });

  it('without a table everything is ordinary', () => {
    const limits = { ...LIMITS, fallbackAfterMs: undefined };
    for (const [sentence, who] of matrix)
      assert.equal(
        decidePatience({ ...who, ...NEW }, limits),
        who.isHeld ? undefined : waits(5000, 'refuse'),
        sentence,
      );
  });

  it('what was waited without an application counts, whichever began first, and never below nothing', () => {
    const listed = { isListed: true, isRelayed: false, isHeld: false };
    const forMs = (silentMs: number, absentMs: number): number | undefined =>
      decidePatience({ ...listed, silentMs, absentMs }, LIMITS)?.forMs;
    assert.equal([forMs(1500, 0), forMs(0, 1500), forMs(700, 60_000)], [500, 500, 0]);
  });

  it('a successor has the whole time for its first word', () => {
    const held = { isListed: true, isRelayed: false, isHeld: true, silentMs: 1900, absentMs: 1900 };
    assert.equal(decidePatience(held, LIMITS), waits(2000));
  });
});
