/** Who works here, and the seat of whoever asks. */
import { panelErrors } from '../../errors.js';
import type { Session } from '../../auth/identity.js';
import { findCallTaker, findOwnSeat, isWorkedAt } from '../../site-state/model/own-seat.js';
import type { Body } from '../../http/contract.js';
import { orderHouse } from '../../http/primary-site-commands.js';
import type { RouteBook, RouteParts } from '../../http/route-registry.js';

function seenOf(revision: string | undefined): object {
  return revision === undefined ? {} : { seen: revision };
}

function addPeople(book: RouteBook, { orders, identity, live }: RouteParts): void {
  const change = async (
    { account }: Session,
    order: Readonly<Record<string, unknown>>,
    [action, subject]: readonly [string, string],
  ): Promise<{ done: boolean }> => {
    try {
      await orders.ask('calls', 'changePeople', { change: order, by: account.name });
      identity.audit(account.accountId, action, subject, 'done', {});
    } finally {
      // Also when it was refused: whoever looks again then sees what somebody else has changed.
      await live.refreshDirectory();
    }
    return { done: true };
  };
  book.add('POST /api/people/call-takers/:callTakerId', ({ params, body, session }) => {
    const { pin, isNew = false, revision, ...callTaker } = body;
    const known = live.directory.callTakers.find(({ id }) => id === params.callTakerId);
    if (isNew && known !== undefined)
      throw panelErrors.PANEL_NUMBER_TAKEN({ number: known.id, name: known.name });
    const order = { kind: 'putCallTaker', callTaker: { id: params.callTakerId, ...callTaker } };
    const withPin = pin === undefined ? order : { ...order, pin };
    return change(session, { ...withPin, ...seenOf(revision) }, ['callTakerChanged', params.callTakerId]);
  });
  book.add('DELETE /api/people/call-takers/:callTakerId', ({ params: { callTakerId: id }, session }) =>
    change(session, { kind: 'removeCallTaker', id }, ['callTakerRemoved', id]),
  );
  book.add('POST /api/people/seats/:seatId', ({ params: { seatId: id }, body, session }) => {
    const { revision, ...duties } = body;
    const order = { kind: 'putSeat', seat: { id, ...duties }, ...seenOf(revision) };
    return change(session, order, ['seatChanged', id]);
  });
}

type SeatCommand = Body<'POST /api/seat'>;

/** The numbers that would be dialled behind the code (appliance/call-control/routing/model/feature-codes.ts). */
function numbersOf(command: SeatCommand, callTakerId: string): readonly string[] {
  switch (command.kind) {
    case 'login':
      return [callTakerId, command.pin];
    case 'notReady':
      return command.reason === '' ? [] : [command.reason];
    case 'disposition':
      return [command.code];
    case 'ready':
    case 'emergency':
    case 'logout':
      return [];
  }
}

export function addPeopleRoutes(book: RouteBook, parts: RouteParts): void {
  addPeople(book, parts);
  const { live, identity } = parts;
  /** @throws PANEL_NOT_FOUND for an account that is no call-taker's, or one who sits nowhere */
  const order = async (account: string, command: SeatCommand): Promise<{ outcome: string }> => {
    const own = findCallTaker(live.directory, account);
    if (own === undefined)
      throw panelErrors.PANEL_NOT_FOUND({ what: 'call-taker with the account', id: account });
    const seat =
      command.kind === 'login'
        ? command.seatId
        : findOwnSeat(live.directory, live.picture(), account)?.seatId;
    if (seat === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'seat of call-taker', id: own.id });
    // At the phone one sees whom one replaces; from here one person could log out all the others.
    if (command.kind === 'login' && isWorkedAt(live.picture(), seat, own.id)) return { outcome: 'seatTaken' };
    const numbers = numbersOf(command, own.id);
    const answer = await orderHouse(parts, 'commandSeat', { seat, command: command.kind, numbers });
    return answer as { outcome: string };
  };
  book.add('POST /api/seat', async ({ body, session: { account } }) => {
    const answer = await order(account.name, body);
    if (body.kind === 'login') {
      const outcome = answer.outcome === 'loginOk' ? 'done' : 'refused';
      identity.audit(account.accountId, 'seatLogin', body.seatId, outcome, {});
    }
    return answer;
  });
}
