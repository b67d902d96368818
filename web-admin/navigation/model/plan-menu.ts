/** Decides where each page appears for one user: as a tab of a menu entry, or as a row of Settings (ADR 167). Pure. */
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

/** The menu, in order. An entry is a job, and its text is `menu.<name>`. */
export const ENTRY_NAMES = [
  'workspace',
  'live',
  'contacts',
  'outreach',
  'reports',
  'site',
  'compliance',
  'settings',
] as const;
export type EntryName = (typeof ENTRY_NAMES)[number];

/** The groups of Settings, in order. The text of one is `settingsGroup.<name>`. */
export const GROUP_NAMES = [
  'calls',
  'connections',
  'assistant',
  'people',
  'site',
  'compliance',
  'outreach',
  'more',
  'own',
] as const;
export type GroupName = (typeof GROUP_NAMES)[number];

const ENTRIES_MAX = 7;
const COMPLIANCE_ROLES = ['complianceOfficer', 'securityAdministrator', 'auditAdministrator', 'auditor'];

/** The entry that a role works in. The first match decides for a user with several roles. */
const HOMES: readonly (readonly [EntryName, readonly string[]])[] = [
  ['workspace', ['agent']],
  ['live', ['supervisor']],
  ['site', OPERATOR_ROLES],
  ['compliance', COMPLIANCE_ROLES],
];

export interface Placement {
  readonly entry: EntryName;
  /** Makes the page a row of Settings. */
  readonly group?: GroupName;
  /** One sentence on what the page is for, which its row in Settings shows. */
  readonly about?: string;
  /**
   * The optional feature that the page belongs to, as named by an `inUse` hook. Until the hospital uses it, the page is no
   * tab. With `about`, it is then a row of Settings, from which the user sets the feature up.
   */
  readonly needs?: string;
}

export interface Menu<Page> {
  /** The entries that have a tab, in order. */
  readonly entries: readonly { readonly name: EntryName; readonly tabs: readonly [Page, ...Page[]] }[];
  readonly rows: readonly { readonly page: Page; readonly group: GroupName; readonly isUnused: boolean }[];
  readonly home: Page | undefined;
}

const findHome = (roles: readonly string[]): EntryName | undefined =>
  HOMES.find(([, owners]) => roles.some((role) => owners.includes(role)))?.[0];

export const hasHome = (roles: readonly string[]): boolean => findHome(roles) !== undefined;

/**
 * Returns the entry whose pages become rows of Settings, because the user's roles fill every entry. The choice ignores
 * which features are in use, so that setting one up never removes an entry.
 */
function findFolded(pages: readonly Placement[], roles: readonly string[]): GroupName | undefined {
  if (new Set(pages.map(({ entry }) => entry)).size <= ENTRIES_MAX) return undefined;
  return roles.some((role) => COMPLIANCE_ROLES.includes(role)) ? 'outreach' : 'compliance';
}

/**
 * @param pages The pages that the user's roles work with, in order.
 * @param unused The optional features that the hospital does not use.
 */
export function planMenu<Page extends Placement>(
  pages: readonly Page[],
  roles: readonly string[],
  unused: readonly string[],
): Menu<Page> {
  const folded = findFolded(pages, roles);
  const places = pages.map((page) => {
    const isUnused = page.needs !== undefined && unused.includes(page.needs);
    const otherwise = page.entry === folded ? folded : undefined;
    return { page, isUnused, group: page.group ?? (isUnused ? 'more' : otherwise) };
  });
  const entries = ENTRY_NAMES.flatMap((name) => {
    const [first, ...rest] = places.flatMap(({ page, group }) =>
      page.entry === name && group === undefined ? [page] : [],
    );
    return first === undefined ? [] : [{ name, tabs: [first, ...rest] as const }];
  });
  return {
    entries,
    rows: GROUP_NAMES.flatMap((name) =>
      places.flatMap(({ page, group, isUnused }) =>
        group === name && page.about !== undefined ? [{ page, group: name, isUnused }] : [],
      ),
    ),
    home: (entries.find(({ name }) => name === findHome(roles)) ?? entries[0])?.tabs[0],
  };
}
