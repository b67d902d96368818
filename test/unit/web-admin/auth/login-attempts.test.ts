import {
  ACCOUNT_RULES,
  ADDRESS_RULES,
  lockedForMs,
  recordSuccess,
  recordFailure,
  subjectOfName,
  type LoginAttempts,
} from '#web-admin/auth/login-attempts.js';
import { assert, spec } from '#test/support/spec.js';

const RULES = { free: 2, lockMs: 1000, lockMsMax: 3000, forgetMs: 60_000 };

function wrongs(count: number, nowMs = 0): LoginAttempts {
  let attempts: LoginAttempts = new Map();
  for (let index = 0; index < count; index += 1) attempts = recordFailure(attempts, 'li', RULES, nowMs);
  return attempts;
}

spec('failed login attempts', (it) => {
  it('are free at first, then cause a lockout that doubles up to its maximum', () => {
    const locks = [1, 2, 3, 4, 5, 6].map((count) => lockedForMs(wrongs(count), 'li', 0));
    assert.equal(locks, [0, 0, 1000, 2000, 3000, 3000]);
  });

  it('lock an account after 5 and an address after 31, for 30 s to 15 minutes, even if each lockout is waited out', () => {
    for (const [rules, limit] of [
      [ACCOUNT_RULES, 5],
      [ADDRESS_RULES, 31],
    ] as const) {
      let attempts: LoginAttempts = new Map();
      const seconds = Array.from({ length: limit + 6 }, (_, index) => {
        attempts = recordFailure(attempts, 'li', rules, index * 901_000);
        return lockedForMs(attempts, 'li', index * 901_000) / 1000;
      });
      assert.equal(seconds.slice(limit - 2), [0, 30, 60, 120, 240, 480, 900, 900]);
    }
  });

  it('lock only their own subject, and only for the lockout period', () => {
    assert.is(lockedForMs(wrongs(3), 'wang', 0), 0);
    assert.is(lockedForMs(wrongs(3), 'li', 400), 600);
    assert.is(lockedForMs(wrongs(3), 'li', 1000), 0);
  });

  it('are forgotten after a successful login or after their retention time', () => {
    assert.is(lockedForMs(recordFailure(recordSuccess(wrongs(5), 'li', 'desk'), 'li', RULES, 0), 'li', 0), 0);
    assert.is(lockedForMs(recordFailure(wrongs(5), 'li', RULES, 60_001), 'li', 60_001), 0);
  });

  it('are deducted from the client address only for the account that logs in', () => {
    const one = (attempts: LoginAttempts, account: string): LoginAttempts =>
      recordFailure(recordFailure(attempts, account, RULES, 0), 'desk', RULES, 0);
    const mistyped = recordSuccess(one(one(new Map(), 'li'), 'li'), 'li', 'desk');
    assert.is(lockedForMs(one(one(mistyped, 'wang'), 'zhao'), 'desk', 0), 0);
    const guessed = recordSuccess(one(one(new Map(), 'wang'), 'zhao'), 'li', 'desk');
    assert.is(lockedForMs(one(guessed, 'chen'), 'desk', 0), 1000);
  });

  it('are counted together for all spellings of a name', () => {
    for (const name of [
      ' li.na',
      'Li.Na ',
      'li. na',
      'ｌｉ.ｎａ',
      'lí.na',
      'li.\u200bna',
      `${' '.repeat(60)}li.na`,
    ])
      assert.is(subjectOfName(name), subjectOfName('li.na'), name);
    assert.is.not(subjectOfName('李娜'), subjectOfName('李那'));
  });

  it('use bounded memory for made-up names', () => {
    let attempts: LoginAttempts = new Map();
    const big = new Map(
      Array.from({ length: 10_000 }, (_, index) => [
        `n${String(index)}`,
        { wrong: 1, lastWallMs: 0, lockedUntilMs: 0 },
      ]),
    );
    attempts = recordFailure(big, 'li', ACCOUNT_RULES, 0);
    assert.is(attempts.size, 10_000);
    assert.ok(attempts.has('li') && !attempts.has('n0'));
  });
});
