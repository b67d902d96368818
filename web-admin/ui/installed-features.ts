/** What the features declare, combined. main.tsx passes them in, so that the features can import this file. */
import { combineApprovals, type ApprovalRule } from '../auth/model/approval-actions.ts';
import { createFixTranslator } from '../http/model/fixes-zh.ts';
import { ENTRIES } from './entries.ts';
import type { Page, UiFeature } from './feature.ts';
import { combineMessages } from './messages.ts';

const placeOf = ({ entry }: Page): number => ENTRIES.findIndex(({ name }) => name === entry);

function combine(features: readonly UiFeature[]) {
  return {
    pages: features
      .flatMap(({ pages = [] }) => pages)
      .sort((a, b) => placeOf(a) - placeOf(b) || a.position - b.position),
    contactParts: features
      .flatMap(({ contactParts = [] }) => contactParts)
      .sort((a, b) => a.position - b.position),
    outcomeCharts: features
      .flatMap(({ outcomeCharts = [] }) => outcomeCharts)
      .sort((a, b) => a.position - b.position),
    strips: features.flatMap(({ strips = [] }) => strips),
    approvals: combineApprovals(features),
    messages: combineMessages(features),
    fixInChinese: createFixTranslator(features),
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
