/** The life cycle of an article's versions, and who may do what. Pure. */
import type { Role } from '#cluster/schema/roles.js';

/** Roles that write and review articles. */
export const ARTICLE_EDITORS = ['supervisor', 'dutyManager', 'pharmacist'] as const satisfies readonly Role[];
/** Roles that read published articles. */
export const ARTICLE_READERS = [
  ...ARTICLE_EDITORS,
  'agent',
  'complianceOfficer',
] as const satisfies readonly Role[];

export const ARTICLE_LIMITS = {
  title: 120,
  category: 40,
  keywords: 200,
  html: 40_000,
  spoken: 300,
  smsText: 450,
  examples: 2000,
  fileBytes: 5 * 1024 * 1024,
  fileArticles: 200,
  page: 20,
} as const;

export const STATES = ['draft', 'review', 'published', 'superseded', 'withdrawn', 'discarded'] as const;
export type ArticleState = (typeof STATES)[number];

export const LISTS = ['published', 'review', 'draft', 'expiring', 'archived'] as const;
export type ArticleList = (typeof LISTS)[number];

export const ACTIONS = ['submit', 'approve', 'reject', 'discard', 'withdraw'] as const;
export type ArticleAction = (typeof ACTIONS)[number];

export const TRANSITIONS: Readonly<
  Record<ArticleAction, { readonly from: readonly ArticleState[]; readonly to: ArticleState }>
> = {
  submit: { from: ['draft'], to: 'review' },
  approve: { from: ['review'], to: 'published' },
  reject: { from: ['review'], to: 'draft' },
  discard: { from: ['draft', 'review'], to: 'discarded' },
  withdraw: { from: ['published'], to: 'withdrawn' },
};

export function isEditor(roles: readonly string[]): boolean {
  return ARTICLE_EDITORS.some((role) => roles.includes(role));
}

/** Returns the error code that explains why the account may not approve the version, or undefined if it may. */
export function findApprovalObstacle(
  version: {
    readonly authorIds: readonly string[];
    readonly isMedication: boolean;
    readonly isExpired: boolean;
  },
  account: { readonly accountId: string; readonly roles: readonly string[] },
): 'ARTICLE_OWN_VERSION' | 'ARTICLE_NEEDS_PHARMACIST' | 'ARTICLE_EXPIRED' | undefined {
  if (version.authorIds.includes(account.accountId)) return 'ARTICLE_OWN_VERSION';
  if (version.isMedication && !account.roles.includes('pharmacist')) return 'ARTICLE_NEEDS_PHARMACIST';
  return version.isExpired ? 'ARTICLE_EXPIRED' : undefined;
}

/** A strength such as 500 mg, but not a laboratory value such as 90 mg/dL; or a dose such as 每次两片. */
const DOSAGE =
  /\d ?(?:mg|mcg|μg|毫克|微克)(?![a-z]| ?\/ ?(?:[dm]?l\b|分?升))|[每一]次(?:服用?|口服)? ?[\d一二两三四半]{1,3} ?[片粒丸袋支滴喷]/iu;

/** An article that states a dosage counts as medication advice, whether or not its author has marked it. */
export function statesDosage(text: string): boolean {
  return DOSAGE.test(text.normalize('NFKC'));
}
