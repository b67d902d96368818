import {
  findEntryProblem,
  findGrantProblem,
  type GrantUse,
} from '#appliance/key-vault/access/check-grant.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { Grant } from '#cluster/contracts/key-vault.js';
import { assert, spec } from '#test/support/spec.js';
import { createGrant } from '#test/support/vault/test-approver.js';

const ISSUED = Date.parse('2030-01-01');
const NOW = ISSUED + 20 * 60_000;
const GLASS = { isBreakGlass: true };
const VOICEMAIL = { kind: 'voicemail', mailbox: 'billing', listenerIds: ['carol'] } as const;

type Terms = { readonly [Name in keyof Grant]?: Grant[Name] | undefined };

function useOf(terms: Terms, changes: Partial<GrantUse> = {}): GrantUse {
  const grant = createGrant(ISSUED, { grantId: 'g', ...terms } as Grant);
  return {
    grant,
    signerIds: ['alice', 'bob'],
    callId: 'call-1',
    action: 'play',
    earlierUses: 0,
    siteId: 'test',
    vaultId: 'v',
    nowWallMs: NOW,
    ...changes,
  };
}

const lasting = (terms: Terms, lifetimeMs: number): GrantUse =>
  useOf({ ...terms, expiresWallMs: ISSUED + lifetimeMs });

/** Each rule has a use that just meets it, and one that just breaks it. */
const RULES: Readonly<Record<string, readonly [met: GrantUse, broken: GrantUse, problem: RegExp]>> = {
  "needs its requester's signature": [
    useOf({}),
    useOf({}, { signerIds: ['bob', 'carol'] }),
    /by its requester/,
  ],
  "needs its requester's signature for break-glass too": [
    useOf(GLASS),
    useOf(GLASS, { signerIds: ['bob'] }),
    /by its requester/,
  ],
  'needs a second person, except for break-glass': [
    useOf(GLASS, { signerIds: ['alice'] }),
    useOf({}, { signerIds: ['alice', 'alice'] }),
    /second person/,
  ],
  'needs a second person for voicemail': [
    useOf(VOICEMAIL),
    useOf(VOICEMAIL, { signerIds: ['alice'] }),
    /second person/,
  ],
  'is for one site': [useOf({}), useOf({ siteId: 'other' }), /another site/],
  'starts at most a minute early': [
    useOf({}, { nowWallMs: ISSUED - 60_000 }),
    useOf({}, { nowWallMs: ISSUED - 60_001 }),
    /not valid yet/,
  ],
  'ends at its expiry': [useOf({ expiresWallMs: NOW + 1 }), useOf({ expiresWallMs: NOW }), /has expired/],
  'allows only its actions': [
    useOf({ actions: ['export'] }, { action: 'export' }),
    useOf({}, { action: 'export' }),
    /action "export"/,
  ],
  'covers only the calls that it lists': [
    useOf({ callIds: ['call-2', 'call-1'] }),
    useOf({ callIds: ['call-2'] }),
    /not cover/,
  ],
  'covers any call only without a list': [useOf({ callIds: undefined }), useOf({ callIds: [] }), /not cover/],
  'has a limited number of uses': [
    useOf({ usesMax: 3 }, { earlierUses: 2 }),
    useOf({ usesMax: 3 }, { earlierUses: 3 }),
    /used up/,
  ],
  'lasts 30 days at most': [lasting({}, 30 * DAY_MS), lasting({}, 30 * DAY_MS + 1), /30 days/],
  'for break-glass lasts an hour at most': [lasting(GLASS, HOUR_MS), lasting(GLASS, HOUR_MS + 1), /an hour/],
  'for break-glass names no second call': [
    useOf(GLASS),
    useOf({ ...GLASS, callIds: ['call-1', 'call-2'] }),
    /exactly one/,
  ],
  'for break-glass is not for a time range': [
    useOf(GLASS),
    useOf({ ...GLASS, callIds: undefined }),
    /exactly one/,
  ],
  'for break-glass allows no export': [
    useOf(GLASS),
    useOf({ ...GLASS, actions: ['play', 'export'] }),
    /only playback/,
  ],
  'for voicemail is never break-glass': [
    useOf(VOICEMAIL),
    useOf({ ...VOICEMAIL, ...GLASS }),
    /cannot be a break-glass/,
  ],
  'for voicemail lasts a year at most': [
    lasting(VOICEMAIL, 366 * DAY_MS),
    lasting(VOICEMAIL, 366 * DAY_MS + 1),
    /a year/,
  ],
  'for voicemail names a department': [
    useOf(VOICEMAIL),
    useOf({ ...VOICEMAIL, mailbox: undefined }),
    /a department/,
  ],
  'for voicemail names its listeners': [
    useOf(VOICEMAIL),
    useOf({ ...VOICEMAIL, listenerIds: undefined }),
    /its listeners/,
  ],
  'for voicemail allows no export': [
    useOf(VOICEMAIL),
    useOf({ ...VOICEMAIL, actions: ['play', 'export'] }),
    /only playback/,
  ],
};

spec('a grant', (it) => {
  for (const [rule, [met, broken, problem]] of Object.entries(RULES))
    it(rule, () => {
      assert.is(findGrantProblem(met), undefined);
      assert.match(findGrantProblem(broken) ?? '', problem);
    });
});

spec('the audit entry of an access', (it) => {
  const detail = { grantId: 'g', action: 'play', vaultId: 'v' };
  const entry = {
    entryId: 'e',
    node: 'a',
    wallMs: NOW,
    actor: 'alice',
    action: 'recordingAccessed',
    subject: 'call-1',
    outcome: 'done',
    detail,
  } as const;
  const check = (changes: Partial<AuditEntry>, terms: Terms = {}) =>
    findEntryProblem(useOf(terms), { ...entry, ...changes }) ?? 'accepted';

  it('must match in every field', () => {
    assert.is(check({}), 'accepted');
    for (const field of ['actor', 'action', 'subject', 'outcome'])
      assert.match(check({ [field]: 'bob' }), /does not describe/, field);
    for (const field of Object.keys(detail))
      assert.match(check({ detail: { ...detail, [field]: 'other' } }), /does not describe/, field);
  });

  it('names a listener for voicemail, and the requester otherwise', () => {
    assert.is(check({ actor: 'carol' }, VOICEMAIL), 'accepted');
    assert.match(check({ actor: 'alice' }, VOICEMAIL), /this listener/);
    assert.match(check({ actor: 'carol' }, { listenerIds: ['carol'] }), /does not describe/);
  });

  it("is within 10 minutes of the vault's clock", () => {
    for (const sign of [1, -1]) {
      assert.is(check({ wallMs: NOW + sign * 600_000 }), 'accepted');
      assert.match(check({ wallMs: NOW + sign * 600_001 }), /10 minutes/);
    }
  });
});
