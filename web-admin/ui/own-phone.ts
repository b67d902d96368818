/** Ties the login at the phone to the login at the panel. */
import { findOwnSeat } from '../site-state/model/own-seat.ts';
import { callApi } from './api.ts';
import { useLivePart } from './live.ts';
import { useSite } from './site-context.ts';

const SEAT_KEY = 'wardline.seat';
const NEW_LOGIN_KEY = 'wardline.isNewLogin';

/** Returns the seat last used at this computer. It belongs to the desk, not to the account. */
export function findDeskSeatId(): string | undefined {
  return window.localStorage.getItem(SEAT_KEY) ?? undefined;
}

/** Call this when the login page is shown. Session storage outlasts the redirects of single sign-on. */
export function noteNewLogin(): void {
  window.sessionStorage.setItem(NEW_LOGIN_KEY, 'true');
}

/** Returns true once after each login at the panel, so that an agent who then leaves the phone is not logged in again. */
export function takeNewLogin(): boolean {
  const isNew = window.sessionStorage.getItem(NEW_LOGIN_KEY) !== null;
  window.sessionStorage.removeItem(NEW_LOGIN_KEY);
  return isNew;
}

export function rememberDeskSeat(seatId: string): void {
  window.localStorage.setItem(SEAT_KEY, seatId);
}

/**
 * Returns a function that logs the user out of the phone at this desk. A phone elsewhere is left alone, because the user
 * may only have looked at the panel from another computer. The function resolves to false if the logout failed.
 */
export function useLeavePhone(): () => Promise<boolean> {
  const { account, directory } = useSite();
  const seatId = useLivePart(
    ({ snapshot }) => snapshot && findOwnSeat(directory, snapshot, account.name)?.seatId,
  );
  return async () => {
    if (seatId === undefined || seatId !== findDeskSeatId()) return true;
    return callApi('POST /api/seat', { body: { kind: 'logout' } }).then(
      ({ outcome }) => outcome !== 'notNow',
      () => false,
    );
  };
}
