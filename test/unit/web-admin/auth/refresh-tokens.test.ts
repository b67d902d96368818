import { RefreshTokens } from '#web-admin/auth/refresh-tokens.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';

cases(
  "a user's refresh token",
  async (claims: readonly (readonly [afterMs: number, node: string, subject: string])[], t) => {
    const context = await openTableContext(t, ['refresh_tokens']);
    for (const subject of ['li', 'wu'])
      await new RefreshTokens({ ...context, node: 'a' }).save(subject, `token of ${subject}`);
    const tokens = [];
    for (const [afterMs, node, subject] of claims) {
      context.clock.jumpWall(afterMs);
      tokens.push(await new RefreshTokens({ ...context, node }).claim(subject));
    }
    return tokens;
  },
  [
    [
      'rests for a minute after it is saved',
      [
        [59_999, 'a', 'li'],
        [1, 'a', 'li'],
      ],
      [undefined, 'token of li'],
    ],
    [
      'goes to one node at a time',
      [
        [60_000, 'a', 'li'],
        [0, 'b', 'li'],
        [60_000, 'b', 'li'],
      ],
      ['token of li', undefined, 'token of li'],
    ],
    [
      'is not used twice by one node',
      [
        [60_000, 'a', 'li'],
        [1, 'a', 'li'],
      ],
      ['token of li', undefined],
    ],
    [
      "is not another user's",
      [
        [60_000, 'a', 'li'],
        [0, 'b', 'wu'],
        [0, 'a', 'new'],
      ],
      ['token of li', 'token of wu', undefined],
    ],
  ],
);
