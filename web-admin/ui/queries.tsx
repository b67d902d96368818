/** The panel's settings for TanStack Query. */
import { QueryClient, QueryClientProvider, type UseQueryResult } from '@tanstack/react-query';
import { useState, type ReactNode } from 'react';
import { toApiError, type ApiError } from './api.ts';

function createQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        // Report an unreachable node at once. The user or the next poll retries.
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

/** Provides a query cache. Mount it once per login, so that no data passes from one user to the next. */
export function QueryProvider({ children }: { readonly children: ReactNode }): ReactNode {
  const [client] = useState(createQueryClient);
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
