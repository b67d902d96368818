import { hashLink, tokenOf } from '#appliance/business/channels/programmes/link-tokens.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { cases } from '#test/support/cases.js';

const partsOf = (isReady: boolean) =>
  ({
    his: {
      outreach: {
        isReady: async () => isReady,
        keys: { hash: (...parts: string[]) => `keyed ${parts.join(' ')}` },
      },
    },
  }) as never;

// Links that patients already have must stay valid, so the purposes are fixed.
cases(
  'what is stored of a link',
  ([ending, isReady]: readonly [string, boolean]) => hashLink(partsOf(isReady), ending),
  [
    [
      'is the hash of a token, which needs the key and the contact',
      [tokenOf(partsOf(true), 'c'), true],
      sha256Of('keyed followUpLink c'),
    ],
    ['is a keyed hash of a short code', ['ABCD2345', true], sha256Of('keyed followUpCode ABCD2345')],
    ['matches no code without the key', ['ABCD2345', false], sha256Of('ABCD2345')],
  ],
);
