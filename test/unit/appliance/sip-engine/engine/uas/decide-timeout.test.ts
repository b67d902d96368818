import {
  decideInviteTimeout,
  type InviteTimeout,
  type PendingInvite,
} from '#appliance/sip-engine/engine/uas/decide-timeout.js';
import { assert, spec } from '#test/support/spec.js';

const LIMITS = { pendingInviteMs: 5000, fallbackAfterMs: 2000 };
const NEW = { silentMs: 0, absentMs: 0 };
const waits = (forMs: number, then: InviteTimeout['then'] = 'relay'): InviteTimeout => ({ forMs, then });

spec('INVITE timeout while waiting for an application', (it) => {
  const matrix: readonly [
    title: string,
    Pick<PendingInvite, 'isListed' | 'isRelayed' | 'isHeld'>,
    expected: InviteTimeout | undefined,
  ][] = [
    ['ordinary call, held', { isListed: false, isRelayed: false, isHeld: true }, undefined],
    ['ordinary call, not held', { isListed: false, isRelayed: false, isHeld: false }, waits(5000, 'refuse')],
    ['with a fallback, held', { isListed: true, isRelayed: false, isHeld: true }, waits(2000)],
    ['with a fallback, not held', { isListed: true, isRelayed: false, isHeld: false }, waits(2000)],
    ["partner's call, held", { isListed: false, isRelayed: true, isHeld: true }, waits(1000, 'refuse')],
    ["partner's call, not held", { isListed: false, isRelayed: true, isHeld: false }, waits(1000, 'refuse')],
    [
      "partner's call, listed, held",
      { isListed: true, isRelayed: true, isHeld: true },
      waits(1000, 'refuse'),
    ],
    ["partner's call, listed", { isListed: true, isRelayed: true, isHeld: false }, waits(1000, 'refuse')],
  ];
  for (const [title, who, expected] of matrix)
    it(title, () => {
      assert.equal(decideInviteTimeout({ ...who, ...NEW }, LIMITS), expected);
    });

  it('treats every call as ordinary without a fallback table', () => {
    const limits = { ...LIMITS, fallbackAfterMs: undefined };
    for (const [title, who] of matrix)
      assert.equal(
        decideInviteTimeout({ ...who, ...NEW }, limits),
        who.isHeld ? undefined : waits(5000, 'refuse'),
        title,
      );
  });

  it('subtracts the longer of the times already waited, down to zero', () => {
    const listed = { isListed: true, isRelayed: false, isHeld: false };
    const forMs = (silentMs: number, absentMs: number): number | undefined =>
      decideInviteTimeout({ ...listed, silentMs, absentMs }, LIMITS)?.forMs;
    assert.equal([forMs(1500, 0), forMs(0, 1500), forMs(700, 60_000)], [500, 500, 0]);
  });

  it('gives a successor application the full timeout for its first response', () => {
    const held = { isListed: true, isRelayed: false, isHeld: true, silentMs: 1900, absentMs: 1900 };
    assert.equal(decideInviteTimeout(held, LIMITS), waits(2000));
  });
});
