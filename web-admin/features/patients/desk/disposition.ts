import type { AgentCall } from '#appliance/business/patients/access/index.js';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { Parts } from './feature.js';

/**
 * Returns the disposition code that the settings give a change, and notes it on a call that is still connected. In wrap-up
 * or in a conversation a disposition would end the contact, so the page only preselects it. Never rejects.
 */
export async function fillInDisposition(
  parts: Parts,
  { account, callId }: AgentCall,
  change: 'book' | 'move' | 'cancel',
): Promise<string | null> {
  const { live, context } = parts;
  const code = live.directory.dispositions.find(({ filledInFor }) => filledInFor?.includes(change))?.code;
  const seat = findOwnSeat(live.directory, live.siteSnapshot(), account.name);
  if (code === undefined) return null;
  if (seat?.state === 'talking' && seat.callId === callId)
    await commandPrimarySite(parts, 'commandSeat', {
      seat: seat.seatId,
      command: 'disposition',
      numbers: [code],
    }).catch((error: unknown) => {
      context.log.warn(
        { err: error, call: callId },
        'cannot note the disposition; the agent is asked in wrap-up',
      );
    });
  return code;
}
