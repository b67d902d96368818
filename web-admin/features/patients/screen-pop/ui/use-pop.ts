/** Loads the screen pop of a call: first from the index, which is fast, and then from the HIS. */
import { useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { useCallback, useEffect, useRef, useState } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import type { PopView } from '../schemas.ts';

/** A node that has just taken over the page or the call may not know the call yet. */
const QUICK_RETRIES = 2;
const QUICK_RETRY_MS = 400;
const RETRY_MS = 5000;

export interface Pop {
  readonly query: UseQueryResult<PopView>;
  readonly his: 'asking' | 'answered' | 'down';
  readonly askHis: () => void;
  /** Shows the result of a choice or a search. */
  readonly show: (view: PopView) => void;
}

/** @param callId Undefined while the seat serves no call. */
export function usePop(callId: string | undefined): Pop {
  const client = useQueryClient();
  const [his, setHis] = useState<{ readonly callId?: string; readonly state: Pop['his'] }>({
    state: 'asking',
  });
  const choices = useRef(0);
  const query = useApi('GET /api/calls/:callId/patient', {
    params: { callId: callId ?? '' },
    queryKey: ['pop', callId],
    enabled: callId !== undefined,
    retry: QUICK_RETRIES,
    retryDelay: QUICK_RETRY_MS,
    refetchInterval: ({ state }) => state.status === 'error' && RETRY_MS,
    refetchIntervalInBackground: true,
  });
  const askHis = useCallback(() => {
    if (callId === undefined) return;
    const choicesBefore = choices.current;
    const finish = (state: Pop['his']): void =>
      setHis((now) => (now.callId === callId ? { callId, state } : now));
    setHis({ callId, state: 'asking' });
    callApi('POST /api/calls/:callId/patient/refresh', { params: { callId } }).then(
      (view) => {
        finish(view.isStale ? 'down' : 'answered');
        // The response must not undo a choice that was made while the HIS was being asked.
        if (choices.current === choicesBefore) client.setQueryData(['pop', callId], view);
        else void client.invalidateQueries({ queryKey: ['pop', callId] });
      },
      () => finish('down'),
    );
  }, [callId, client]);
  const isLoaded = query.data !== undefined;
  useEffect(() => {
    if (isLoaded) askHis();
  }, [isLoaded, askHis]);
  // A decision on a request for access arrives through the event stream.
  useReloadOnChange(() => void client.invalidateQueries({ queryKey: ['pop', callId] }));
  return {
    query,
    his: his.callId === callId ? his.state : 'asking',
    askHis,
    show: (view) => {
      choices.current += 1;
      client.setQueryData(['pop', callId], view);
    },
  };
}
