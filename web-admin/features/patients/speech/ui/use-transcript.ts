/** Follows the live transcript of the agent's call. */
import { useQuery, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { AccountView } from '#web-admin/auth/session-view.ts';
import type { LiveTranscriptView } from '../schemas.ts';
import { useHasSpeech } from '#web-admin/ui/use-has-speech.ts';

export function mayReadTranscripts({ roles, awaits }: AccountView): boolean {
  return roles.includes('agent') && awaits !== 'transcripts' && awaits !== 'patientData';
}

/** A node that has just taken over the page or the call may not know the call yet. */
const RETRY_MS = 2000;
/** The last utterance is recognised after the call has left the snapshot. */
const LATE_LINE_MS = 2500;
/** The seat may seem to have no call for a moment during a takeover, which must not discard the lines. */
const TAKEOVER_MS = 15_000;

/** Keeps the known lines, because a node that takes the call over has only the later ones. */
function merge(known: LiveTranscriptView | undefined, next: LiveTranscriptView): LiveTranscriptView {
  const byId = new Map([...next.lines, ...(known?.lines ?? [])].map((line) => [line.id, line]));
  return {
    lines: [...byId.values()].sort((a, b) => a.startWallMs - b.startWallMs),
    cursor: next.cursor ?? known?.cursor ?? null,
    disposition: next.disposition ?? known?.disposition ?? null,
  };
}

/**
 * The snapshot has the number of lines, so the page fetches only when there are new ones. Components share the result.
 * @param callId Undefined while the seat has no call that it has answered.
 */
export function useTranscript(callId: string | undefined): UseQueryResult<LiveTranscriptView> {
  const client = useQueryClient();
  const isOn = useHasSpeech();
  const { account } = useSite();
  const version = useLivePart(({ snapshot }) => {
    const call = snapshot?.calls.find((one) => one.callId === callId);
    return call && `${call.node} ${String(call.transcriptLines)}`;
  });
  const isEnabled = isOn && callId !== undefined && mayReadTranscripts(account);
  const query = useQuery({
    queryKey: ['transcript', callId],
    queryFn: async ({ queryKey }) => {
      const after = client.getQueryData<LiveTranscriptView>(queryKey)?.cursor ?? undefined;
      const next = await callApi('GET /api/calls/:callId/transcript', {
        params: { callId: callId ?? '' },
        query: after === undefined ? {} : { after },
      });
      return merge(client.getQueryData(queryKey), next);
    },
    enabled: isEnabled,
    gcTime: TAKEOVER_MS,
    refetchInterval: ({ state }) => state.status === 'error' && RETRY_MS,
    refetchIntervalInBackground: true,
  });
  const { refetch, isFetching } = query;
  const fetched = useRef<string | undefined>(version);
  useEffect(() => {
    // A request in flight may have been answered before the newest line, so the next one follows it.
    if (!isEnabled || isFetching || fetched.current === version) return;
    fetched.current = version;
    void refetch({ cancelRefetch: false });
  }, [isEnabled, isFetching, version, refetch]);
  useEffect(() => {
    if (!isEnabled || version !== undefined) return undefined;
    const timer = window.setTimeout(() => void refetch({ cancelRefetch: false }), LATE_LINE_MS);
    return () => window.clearTimeout(timer);
  }, [isEnabled, version, refetch]);
  return query;
}
