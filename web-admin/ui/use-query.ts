/** A hook that runs a query once or on demand and exposes its loading, done and failed states. */
import { useCallback, useEffect, useState } from 'react';
import { ApiError } from './api.ts';

export type QueryState<T> =
  | { readonly state: 'loading'; readonly value?: T }
  | { readonly state: 'done'; readonly value: T }
  /** The previous value stays available after a failure. */
  | { readonly state: 'failed'; readonly error: ApiError; readonly value?: T };

export function toApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  const message = error instanceof Error ? error.message : String(error);
  return new ApiError(0, { code: 'PAGE', message, action: '', retryable: false });
}

const LOADING = { state: 'loading' } as const;

/**
 * Runs a query and returns its state and a function that repeats it. The result of a different query is never returned.
 * @param query Must keep its identity while the query is the same (`useCallback`).
 */
export function useQuery<T>(query: () => Promise<T>): readonly [QueryState<T>, () => void] {
  const [known, setKnown] = useState<{ readonly of: typeof query; readonly asked: QueryState<T> }>();
  const [round, setRound] = useState(0);
  useEffect(() => {
    let isCurrent = true;
    const settle = (next: (before: QueryState<T>) => QueryState<T>): void => {
      if (isCurrent)
        setKnown((before) => ({ of: query, asked: next(before?.of === query ? before.asked : LOADING) }));
    };
    query().then(
      (value) => {
        settle(() => ({ state: 'done', value }));
      },
      (error: unknown) => {
        const failed = { state: 'failed', error: toApiError(error) } as const;
        settle((before) => (before.value === undefined ? failed : { ...failed, value: before.value }));
      },
    );
    return () => {
      isCurrent = false;
    };
  }, [query, round]);
  const again = useCallback(() => {
    setRound((before) => before + 1);
  }, []);
  return [known?.of === query ? known.asked : LOADING, again];
}
