/** Saves the tickets of a sheet, which the import has checked. */
import { nowOf } from '#cluster/base/clock.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { normalisePhone } from '../../base/model/directory-lookups.js';
import { planOpenTicket } from './open-ticket.js';
import { loadParties } from './parties.js';
import { withReadPhone } from './read-phone.js';
import type { TicketRequest } from './schemas.js';
import { loadSla } from './sla.js';

type ImportedTicket = Omit<TicketRequest, 'requestKey'> & {
  readonly ticketId: string;
  /** The deadlines count from this time, and without it from now. */
  readonly receivedWallMs: number | undefined;
};

/** Kept small because a write blocks all others. */
const BATCH = 100;

/** @param onSaved Called for each batch. After a failure, importing the file again adds the rest. */
export async function openImported(
  context: ServiceContext,
  actor: Actor,
  tickets: readonly ImportedTicket[],
  onSaved: (count: number) => void,
): Promise<void> {
  const { store, dataKey, directory, clock } = context;
  const findDueTimes = await loadSla(context, 'readLatest');
  const { partiesOf } = await loadParties(context, 'readLatest');
  const savedWallMs = nowOf(clock);
  for (let at = 0; at < tickets.length; at += BATCH) {
    const batch = tickets
      .slice(at, at + BATCH)
      .map(withReadPhone)
      .map(({ receivedWallMs = savedWallMs, phone = '', ...ticket }) =>
        planOpenTicket(dataKey, findDueTimes, {
          subject: '',
          description: '',
          priority: 'normal',
          ...ticket,
          ...partiesOf(ticket),
          channel: 'import',
          phone: normalisePhone(directory(), phone),
          createdBy: actor.accountId,
          createdWallMs: receivedWallMs,
          savedWallMs,
        }),
      );
    await store.write(batch);
    onSaved(batch.length);
  }
}
