/** Opens a playback on the server, loads its waveform, and follows it until it ends. */
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { callApi, toApiError, type ApiError } from '#web-admin/ui/api.ts';
import type { PlaybackView } from '../schemas.ts';

/** The browser buffers audio, so only this poll stops the sound after a revocation. */
const POLL_INTERVAL_MS = 2000;

export interface Waveform {
  readonly total: number;
  readonly caller: readonly number[];
  readonly callee: readonly number[];
}

export interface PlaybackState {
  readonly playback?: PlaybackView;
  readonly waveform?: Waveform;
  readonly error?: ApiError;
}

/** Opens one playback for the lifetime of the component. It stops at the first error. */
export function usePlayback(callId: string): PlaybackState {
  const [state, setState] = useState<PlaybackState>({});
  const queries = useQueryClient();
  useEffect(() => {
    const closed = new AbortController();
    const isOpen = (): boolean => !closed.signal.aborted;
    const update = (more: PlaybackState): void => {
      if (isOpen()) setState((before) => ({ ...before, ...more }));
    };
    const loadWaveform = async (params: { playbackId: string }): Promise<void> => {
      let waveform: Waveform = { total: 1, caller: [], callee: [] };
      while (isOpen() && waveform.caller.length < waveform.total) {
        const query = { first: waveform.caller.length };
        const { total, caller, callee } = await callApi('GET /api/playbacks/:playbackId/waveform', {
          params,
          query,
        });
        waveform = {
          total,
          caller: [...waveform.caller, ...caller],
          callee: [...waveform.callee, ...callee],
        };
        update({ waveform });
      }
    };
    const poll = async (params: { playbackId: string }): Promise<void> => {
      for (let count = 0; ; count += 1) {
        await new Promise((resolve) => window.setTimeout(resolve, POLL_INTERVAL_MS));
        if (!isOpen()) return;
        update({ playback: await callApi('GET /api/playbacks/:playbackId', { params }) });
        // The store has the audit entry by now, so the page's access history can show it.
        if (count === 0) void queries.invalidateQueries({ queryKey: ['recordingAccesses'] });
      }
    };
    const run = async (): Promise<void> => {
      const playback = await callApi('POST /api/recordings/:callId/playbacks', {
        params: { callId },
        body: { action: 'play' },
      });
      const params = { playbackId: playback.playbackId };
      update({ playback });
      try {
        await Promise.all([loadWaveform(params), poll(params)]);
      } finally {
        // The server also discards an abandoned playback by itself.
        callApi('DELETE /api/playbacks/:playbackId', { params }).catch(() => undefined);
      }
    };
    run().catch((error: unknown) => {
      update({ error: toApiError(error) });
      closed.abort();
    });
    return () => closed.abort();
  }, [callId, queries]);
  return state;
}
