/** Loads today's queue metrics and formats them. */
import type { UseQueryResult } from '@tanstack/react-query';
import { durationText } from '#web-admin/ui/clock.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { NO_VALUE } from '#cluster/base/formats.ts';
import type { TodayView } from '../schemas.ts';

const REFRESH_MS = 10_000;

export type TodayQuery = UseQueryResult<TodayView>;

/** Call this once per page, because each caller polls. */
export function useToday(departments: 'own' | 'all'): TodayQuery {
  return useApi('GET /api/queue-metrics/today', {
    query: { departments },
    refetchInterval: REFRESH_MS,
    // A wall board's browser cannot tell whether it is being watched.
    refetchIntervalInBackground: departments === 'all',
  });
}

/** Returns undefined after a failed refresh, so that outdated figures are never shown as current. */
export function currentOf({ data, isError }: TodayQuery): TodayView | undefined {
  return isError ? undefined : data;
}

export function waitText(ms: number | undefined): string {
  return ms === undefined ? NO_VALUE : durationText(ms);
}
