/** What the workspace's panels know about the agent's current contact. */
import { notifyManager, useQueryClient } from '@tanstack/react-query';
import { createContext, useCallback, useContext, useMemo, useSyncExternalStore } from 'react';
import type { PopView } from '../schemas.ts';
import { findServedCall } from '../model/served-call.ts';
import { useSeatPart } from '../../../telephony/agents/ui/use-seat.ts';

export interface Contact {
  /** The ID of the call, or of the conversation that the workspace shows. */
  readonly callId: string;
  /** `talking` includes hold and consultation. `wrapUp` begins when the call ends or is transferred. */
  readonly phase: 'ringing' | 'talking' | 'wrapUp';
  /** The patient whose card is shown. */
  readonly patientRef: string | undefined;
  /** True until the first request for the card has ended. What depends on the patient would be read twice before that. */
  readonly isIdentifying: boolean;
}

type ServedCall = Pick<Contact, 'callId' | 'phase'>;

/** Returns the call with an external party that the seat is serving (`findServedCall`), or undefined if there is none. */
export function useServedCall(): ServedCall | undefined {
  return useSeatPart((seat, { calls }): ServedCall | undefined => {
    const call = findServedCall(calls, seat);
    if (call === undefined) return undefined;
    if (!call.isAnswered) return { callId: call.callId, phase: 'ringing' };
    return { callId: call.callId, phase: seat.state === 'wrapUp' ? 'wrapUp' : 'talking' };
  });
}

/** The conversation that the workspace shows instead of the seat's call. */
export const ShownConversationId = createContext<string | undefined>(undefined);

/** Returns the conversation or call that the workspace shows, or undefined if there is none. */
export function useContact(): Contact | undefined {
  const call = useServedCall();
  const conversationId = useContext(ShownConversationId);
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
  const isIdentifying = useSyncExternalStore(subscribe, () => {
    const pop = client.getQueryState(['pop', served?.callId]);
    return pop === undefined || pop.dataUpdateCount + pop.errorUpdateCount === 0;
  });
  return useMemo(
    () => served && { ...served, patientRef, isIdentifying },
    [served, patientRef, isIdentifying],
  );
}
