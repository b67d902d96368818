/** Rules that somebody is changing. */
import { useCallback, useState } from 'react';
import type { Routing } from '../../../../firmware-config/schema/routing.ts';
import type { FieldProblem } from '../model/edit-routing.ts';
import { findBegun, keepBegun } from '../../../ui/unsaved-input.ts';
import { useSite } from '../../../ui/site-context.ts';

export interface Draft {
  /** The version from which it was begun. */
  readonly basedOn: number;
  readonly routing: Routing;
  /** As the server found them when it was proposed last. */
  readonly problems: readonly FieldProblem[];
  /** The version that it is, as long as nothing is changed in it. */
  readonly keptAs: number | undefined;
}

export type ChangeDraft = (change: (before: Draft | undefined) => Draft | undefined) => void;

export function useDraft(): readonly [Draft | undefined, ChangeDraft] {
  const { accountId } = useSite().account;
  const find = useCallback(() => findBegun('routing', accountId) as Draft | undefined, [accountId]);
  const [draft, setDraft] = useState(find);
  const change = useCallback<ChangeDraft>(
    (decide) => {
      const next = decide(find());
      keepBegun('routing', accountId, next, next?.keptAs !== undefined);
      setDraft(next);
    },
    [accountId, find],
  );
  return [draft, change];
}
