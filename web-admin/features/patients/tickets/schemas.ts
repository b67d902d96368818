/** Shared schemas for tickets. */
import Type from 'typebox';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';

export const ticketParams = Type.Object({ ticketId: text(100, requestHints.listedValue.en) }, strict);

export const DialResult = Type.Object({
  outcome: Type.String({ description: 'done, or why nothing was dialled' }),
});
