/** The route with which an agent operates the desk phone. */
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import type { Session } from '#web-admin/auth/identity.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.js';

const AUDIT_ACTIONS = {
  dial: 'phoneDialled',
  transfer: 'phoneTransferred',
  consult: 'phoneConsulted',
} as const;

/**
 * Executes a command at the seat where the account's agent is logged in. Commands with a destination are audited; the
 * others are in the CDR.
 * @returns `done`, or a code that has the text `seatOutcome.<code>`.
 * @throws PANEL_NOT_FOUND if the agent is not logged in at a seat.
 */
export async function controlOwnPhone(
  parts: RouteParts,
  { account }: Pick<Session, 'account'>,
  command: PhoneCommand,
): Promise<{ outcome: string }> {
  const { live, identity } = parts;
  const seat = findOwnSeat(live.directory, live.siteSnapshot(), account.name)?.seatId;
  if (seat === undefined)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'seat of the account', id: account.name });
  const { outcome } = await commandPrimarySite(parts, 'controlPhone', { seat, command });
  if ('to' in command) {
    const { action, to } = command;
    const subject = 'number' in to ? maskNumber(to.number) : to.departmentId;
    identity.audit(
      account.accountId,
      AUDIT_ACTIONS[action],
      subject,
      outcome === 'done' ? 'done' : 'refused',
      { seat },
    );
  }
  return { outcome };
}

export function addPhoneControlRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('POST /api/seat/phone', ({ body, session }) => controlOwnPhone(parts, session, body));
}
