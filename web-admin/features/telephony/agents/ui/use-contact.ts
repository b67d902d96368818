/** What the workspace's panels know about the agent's seat and current contact. */
import { notifyManager, useQueryClient } from '@tanstack/react-query';
import { createContext, useCallback, useContext, useMemo, useSyncExternalStore } from 'react';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.ts';
import type { SiteSnapshot, SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { ConversationSummary } from '../../../channels/inbox/api.ts';
import type { PopView } from '../../../patients/screen-pop/api.ts';
import { findServedCall } from '../../../patients/screen-pop/model/served-call.ts';

export interface Contact {
  /** The ID of the call, or of the conversation that the workspace shows. */
  readonly callId: string;
  /** `talking` includes hold and consultation. `wrapUp` begins when the call ends or is transferred. */
  readonly phase: 'ringing' | 'talking' | 'wrapUp';
  /** The patient whose card is shown. */
  readonly patientRef: string | undefined;
}

/**
 * Selects plain data from the snapshot for the user's seat, and re-renders only when the data's content changes.
 * @returns Undefined if the user is not logged in at a seat.
 */
export function useSeatPart<T>(select: (seat: SnapshotSeat, snapshot: SiteSnapshot) => T): T | undefined {
  const { account, directory } = useSite();
  const json = useLivePart(({ snapshot }) => {
    const seat = snapshot && findOwnSeat(directory, snapshot, account.name);
    return JSON.stringify({ part: seat && select(seat, snapshot) });
  });
  return useMemo(() => (JSON.parse(json) as { part?: T }).part, [json]);
}

export function useOwnSeat(): SnapshotSeat | undefined {
  return useSeatPart((seat) => seat);
}

/** Returns the call with an external party that the seat is serving (`findServedCall`), or undefined if there is none. */
export function useServedCall(): Omit<Contact, 'patientRef'> | undefined {
  return useSeatPart((seat, { calls }): Omit<Contact, 'patientRef'> | undefined => {
    const call = findServedCall(calls, seat);
    if (call === undefined) return undefined;
    if (!call.isAnswered) return { callId: call.callId, phase: 'ringing' };
    return { callId: call.callId, phase: seat.state === 'wrapUp' ? 'wrapUp' : 'talking' };
  });
}

/** The conversation that the workspace shows instead of the seat's call. */
export const ShownConversation = createContext<ConversationSummary | undefined>(undefined);

/** Returns the conversation or call that the workspace shows, or undefined if there is none. */
export function useContact(): Contact | undefined {
  const call = useServedCall();
  const conversationId = useContext(ShownConversation)?.conversationId;
  const served = useMemo(
    () => (conversationId === undefined ? call : { callId: conversationId, phase: 'talking' as const }),
    [call, conversationId],
  );
  const client = useQueryClient();
  const subscribe = useCallback(
    (onChange: () => void) => client.getQueryCache().subscribe(notifyManager.batchCalls(onChange)),
    [client],
  );
  // The screen pop loads this query (use-pop.ts).
  const patientRef = useSyncExternalStore(
    subscribe,
    () => client.getQueryData<PopView>(['pop', served?.callId])?.card?.patient.ref,
  );
  return useMemo(() => served && { ...served, patientRef }, [served, patientRef]);
}
