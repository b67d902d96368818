/** State of the routing draft. */
import { useCallback, useState } from 'react';
import type { Routing } from '#cluster/schema/routing.ts';
import type { FieldProblem } from '../model/edit-routing.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useSite } from '#web-admin/ui/site-context.ts';

export interface Draft {
  /** The version on which the draft is based. */
  readonly basedOn: number;
  readonly base: Routing;
  readonly routing: Routing;
  /** The problems that the server found when the draft was last proposed. */
  readonly problems: readonly FieldProblem[];
  /** The version as which the draft was saved; undefined once it is edited again. */
  readonly keptAs: number | undefined;
}

export type ChangeDraft = (change: (before: Draft | undefined) => Draft | undefined) => void;

export function useDraft(): readonly [Draft | undefined, ChangeDraft] {
  const { accountId } = useSite().account;
  const find = useCallback(() => findUnsavedInput('routing', accountId) as Draft | undefined, [accountId]);
  const [draft, setDraft] = useState(find);
  const change = useCallback<ChangeDraft>(
    (decide) => {
      const next = decide(find());
      keepUnsavedInput('routing', accountId, next, next?.keptAs !== undefined);
      setDraft(next);
    },
    [accountId, find],
  );
  return [draft, change];
}
