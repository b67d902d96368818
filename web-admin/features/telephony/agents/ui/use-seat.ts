/** The live state of the user's own seat. */
import { useMemo } from 'react';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.ts';
import type { SiteSnapshot, SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';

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
