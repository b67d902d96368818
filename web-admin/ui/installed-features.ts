/** What the features declare, combined. main.tsx passes them in, so that the features can import this file. */
import { combineApprovals, type ApprovalRule } from '../auth/model/approval-actions.ts';
import { ENTRY_NAMES } from '../navigation/model/plan-menu.ts';
import type { Page, Screens, UiFeature } from './feature.ts';

const placeOf = ({ entry }: Page): number => ENTRY_NAMES.indexOf(entry);

function getScreen<Name extends keyof Screens>(features: readonly UiFeature[], name: Name): Screens[Name] {
  const screen = features.find(({ screens }) => screens?.[name] !== undefined)?.screens?.[name];
  if (screen === undefined) throw new Error(`no feature provides the ${name} screen`);
  return screen;
}

function combine(features: readonly UiFeature[]) {
  const pages = features.flatMap((feature) => feature.pages ?? []);
  return {
    pages: pages.sort((a, b) => placeOf(a) - placeOf(b) || a.position - b.position),
    contactParts: features
      .flatMap(({ contactParts = [] }) => contactParts)
      .sort((a, b) => a.position - b.position),
    outcomeCharts: features
      .flatMap(({ outcomeCharts = [] }) => outcomeCharts)
      .sort((a, b) => a.position - b.position),
    taskKinds: Object.fromEntries(features.flatMap(({ taskKinds = {} }) => Object.entries(taskKinds))),
    storedTexts: features.flatMap(({ storedTexts = [] }) => storedTexts),
    strips: features.flatMap(({ strips = [] }) => strips),
    screens: {
      gate: getScreen(features, 'gate'),
      wall: getScreen(features, 'wall'),
      handler: getScreen(features, 'handler'),
      attention: getScreen(features, 'attention'),
      setup: getScreen(features, 'setup'),
    },
    approvals: combineApprovals(features),
  };
}

type Installed = ReturnType<typeof combine>;

let installed: Installed | undefined;

export function installFeatures(features: readonly UiFeature[]): void {
  installed = combine(features);
}

export function getInstalled(): Installed {
  if (installed === undefined) throw new Error('the features were used before they were installed');
  return installed;
}

/** Returns undefined for a kind that only another release knows. */
export function findApprovalRule(kind: string): ApprovalRule | undefined {
  return getInstalled().approvals.get(kind);
}
