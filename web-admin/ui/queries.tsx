/** Reads from the API through TanStack Query. */
import {
  notifyManager,
  QueryClient,
  QueryClientProvider,
  useQuery,
  type Query,
  type QueryKey,
  type UseQueryOptions,
  type UseQueryResult,
} from '@tanstack/react-query';
import { useEffect, useState, type ReactNode } from 'react';
import type { ApiResponse, ContractKey } from '../http/contract.ts';
import { requestJson, toApiError, urlOf, type AnyInput, type ApiError, type Input } from './api.ts';

const RECOVERY_INTERVAL_MS = 3000;
const SERVICE_UNAVAILABLE = 503;

// By default, new data reaches the components in a timer, which a busy browser runs after the next click. A form that has
// awaited its reload would then be saved again with the previous revision, and be refused as another user's change.
notifyManager.setScheduler(queueMicrotask);

function createQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        // Report an unreachable node at once. `QueryProvider` retries.
        retry: false,
        // The browser's online status says nothing about a node on the LAN or on loopback.
        networkMode: 'always',
        // An unrequested reload would reset forms and paginated lists.
        refetchOnWindowFocus: false,
        // Discard data when its page closes, so that a reopened page never shows outdated data.
        gcTime: 0,
        // Each response is a new object, which is how paginated lists detect a reload.
        structuralSharing: false,
      },
    },
  });
}

/** A request that took too long does not count, because repeating it would keep a busy node busy. */
function hasFailedInOutage({ state }: Query): boolean {
  if (state.status !== 'error' || state.fetchStatus !== 'idle') return false;
  const { status, body } = toApiError(state.error);
  return status === SERVICE_UNAVAILABLE || body.code === 'NO_ANSWER';
}

/**
 * Provides a query cache. Mount it once per login, so that no data passes from one user to the next. A read that has
 * failed because the node, the store or a service was unavailable is repeated, so that its error ends with the outage.
 */
export function QueryProvider({ children }: { readonly children: ReactNode }): ReactNode {
  const [client] = useState(createQueryClient);
  useEffect(() => {
    const timer = window.setInterval(() => {
      if (!document.hidden) void client.refetchQueries({ type: 'active', predicate: hasFailedInOutage });
    }, RECOVERY_INTERVAL_MS);
    return () => window.clearInterval(timer);
  }, [client]);
  return <QueryClientProvider client={client}>{children}</QueryClientProvider>;
}

/**
 * Returns the query's error until a retry succeeds. The library clears it when a query without data is retried, which
 * would hide the error for as long as a request to an unreachable node takes.
 */
export function useQueryError({ error, isPending, errorUpdateCount }: UseQueryResult): ApiError | undefined {
  const [lastError, setLastError] = useState(error);
  if (error !== null && error !== lastError) setLastError(error);
  const current = isPending && errorUpdateCount > 0 ? lastError : error;
  return current === null ? undefined : toApiError(current);
}

interface ApiOptions<Response, Data> extends Omit<
  UseQueryOptions<Response, Error, Data>,
  'queryKey' | 'queryFn'
> {
  /** Replaces the default key, for data that depends on more than the request or is reloaded with another path. */
  readonly queryKey?: QueryKey;
}

/**
 * Reads a route, and reads it again when the input changes. The query's key is the path below `/api` followed by any
 * input, so invalidating `['sms']` reloads everything that was read from `/api/sms/…`.
 * @param given The route's `params`, `query` and `body`, and options of `useQuery` such as `refetchInterval`.
 */
export function useApi<K extends ContractKey, Data = ApiResponse<K>>(
  route: K,
  ...[given]: object extends Input<K>
    ? [given?: ApiOptions<ApiResponse<K>, Data>]
    : [given: Input<K> & ApiOptions<ApiResponse<K>, Data>]
): UseQueryResult<Data> {
  const {
    params = {},
    query,
    body,
    ...options
  } = (given ?? {}) as AnyInput & ApiOptions<ApiResponse<K>, Data>;
  const path = urlOf(route, { params }).split('/').slice(2);
  return useQuery({
    queryKey: [...path, ...[query, body].filter((part) => part !== undefined)],
    queryFn: () => requestJson(route, { params, query: query ?? {}, body }) as Promise<ApiResponse<K>>,
    ...options,
  });
}
