/** The rules that a grant must meet. Pure. */
import type { AuditProof } from '#cluster/contracts/audit.js';
import {
  BREAK_GLASS_LIFETIME_MS_MAX,
  GRANT_LIFETIME_MS_MAX,
  VOICEMAIL_GRANT_LIFETIME_MS_MAX,
  type Grant,
} from '#cluster/contracts/key-vault.js';

/** A grant is dated by the panel's clock. */
const CLOCK_SKEW_MS_MAX = 60_000;
const ENTRY_AGE_MS_MAX = 10 * 60_000;

export interface GrantUse {
  readonly grant: Grant;
  /** The accounts whose pinned credentials have signed the grant. */
  readonly signerIds: readonly string[];
  readonly callId: string;
  readonly action: Grant['actions'][number];
  readonly earlierUses: number;
  readonly siteId: string;
  readonly vaultId: string;
  readonly nowWallMs: number;
}

type Rule = readonly [isMet: boolean, problem: string];

function findBroken(rules: readonly Rule[]): string | undefined {
  return rules.find(([isMet]) => !isMet)?.[1];
}

function signerRules({ grant, signerIds }: GrantUse): readonly Rule[] {
  const isApproved = signerIds.some((id) => id !== grant.requesterId);
  return [
    [signerIds.includes(grant.requesterId), 'the grant must be signed by its requester, with a pinned key'],
    [
      isApproved || grant.isBreakGlass,
      'a second person must sign, because requesters cannot approve their own grant',
    ],
  ];
}

function kindRules({ grant }: GrantUse): readonly Rule[] {
  const lifetimeMs = grant.expiresWallMs - grant.notBeforeWallMs;
  const isPlaybackOnly = grant.actions.every((action) => action === 'play');
  if (grant.isBreakGlass) {
    return [
      [grant.kind === 'grant', 'a voicemail grant cannot be a break-glass grant'],
      [grant.callIds?.length === 1, 'a break-glass grant must name exactly one call'],
      [isPlaybackOnly, 'a break-glass grant allows only playback'],
      [lifetimeMs <= BREAK_GLASS_LIFETIME_MS_MAX, 'the break-glass grant is valid for more than an hour'],
    ];
  }
  if (grant.kind === 'voicemail') {
    return [
      [grant.mailbox !== undefined, 'a voicemail grant must name a department'],
      [grant.listenerIds !== undefined, 'a voicemail grant must name its listeners'],
      [isPlaybackOnly, 'a voicemail grant allows only playback'],
      [lifetimeMs <= VOICEMAIL_GRANT_LIFETIME_MS_MAX, 'the voicemail grant is valid for more than a year'],
    ];
  }
  return [[lifetimeMs <= GRANT_LIFETIME_MS_MAX, 'the grant is valid for more than 30 days']];
}

/** Returns why the grant does not allow this use. */
export function findGrantProblem(use: GrantUse): string | undefined {
  const { grant, nowWallMs } = use;
  return findBroken([
    ...signerRules(use),
    ...kindRules(use),
    [grant.siteId === use.siteId, 'the grant is for another site'],
    [nowWallMs + CLOCK_SKEW_MS_MAX >= grant.notBeforeWallMs, 'the grant is not valid yet'],
    [nowWallMs < grant.expiresWallMs, 'the grant has expired'],
    [grant.actions.includes(use.action), `the grant does not allow the action "${use.action}"`],
    [grant.callIds?.includes(use.callId) ?? true, 'the grant does not cover this call'],
    [use.earlierUses < grant.usesMax, 'the grant has been used up'],
  ]);
}

/** Returns why the audit entry does not record this use. */
export function findEntryProblem(use: GrantUse, entry: AuditProof['entry']): string | undefined {
  const { grant } = use;
  const isStanding = grant.kind === 'voicemail';
  const isListener = grant.listenerIds?.includes(entry.actor) === true;
  const isMatch =
    entry.action === 'recordingAccessed' &&
    entry.outcome === 'done' &&
    (isStanding || entry.actor === grant.requesterId) &&
    entry.subject === use.callId &&
    entry.detail['grantId'] === grant.grantId &&
    entry.detail['action'] === use.action &&
    entry.detail['vaultId'] === use.vaultId;
  return findBroken([
    [isMatch, 'the audit entry does not describe this access'],
    [!isStanding || isListener, 'the voicemail grant does not name this listener'],
    [
      Math.abs(use.nowWallMs - entry.wallMs) <= ENTRY_AGE_MS_MAX,
      "the audit entry's time differs from the vault's clock by more than 10 minutes",
    ],
  ]);
}
