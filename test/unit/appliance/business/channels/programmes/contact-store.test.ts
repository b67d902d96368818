import { planEnd } from '#appliance/business/channels/programmes/contact-store.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { Row } from '#cluster/store/store-port.js';
import { cases } from '#test/support/cases.js';
import { openTables, putRows, readLines } from '#test/support/store/test-tables.js';

/** Ordinarily, the link was sent at hour 1, the enrolment continues at hour 2, and the contact expires at hour 100. */
interface Given {
  readonly contact?: Row;
  readonly outbox?: 'sms_messages' | 'outbound_calls';
  readonly sent?: string;
  readonly isFinal?: true;
}

const REPEATED = 'open 0 2';

cases(
  'the state, the step, the invitation and the due hour of a follow-up that continues',
  async ({ contact, outbox = 'sms_messages', sent = 'delivered', isFinal }: Given, t) => {
    const port = await openTables(t, [
      'follow_up_enrolments',
      'follow_up_contacts',
      'sms_messages',
      'outbound_calls',
    ]);
    await putRows(port, 'follow_up_enrolments', {
      id: 'e',
      end_reason: 'readmitted',
      is_final: isFinal ? 1 : 0,
    });
    await putRows(port, outbox, { id: 'sent', state: sent, created_wall_ms: HOUR_MS });
    await putRows(port, 'follow_up_contacts', {
      enrolment_id: 'e',
      state: 'cancelled',
      step: 1,
      delivery_id: 'sent',
      expires_wall_ms: 100 * HOUR_MS,
      ...contact,
    });
    await port.execute(planEnd('e', null, 2 * HOUR_MS), 1000);
    const sql = `SELECT state, step, delivery_id, due_wall_ms / ${HOUR_MS} FROM follow_up_contacts`;
    return (await readLines(port, sql)).join();
  },
  [
    ['keep a link that was sent, and wait a day', {}, 'open 1 sent 25'],
    [
      'keep a call that was made',
      { outbox: 'outbound_calls', sent: 'answered', contact: { step: 2 } },
      'open 2 sent 25',
    ],
    [
      'wait at most half of the time that was left',
      { contact: { expires_wall_ms: 11 * HOUR_MS } },
      'open 1 sent 6',
    ],
    ['repeat a cancelled invitation', { sent: 'cancelled' }, REPEATED],
    ['repeat an expired one', { sent: 'expired' }, REPEATED],
    ['repeat one that an opt-out has stopped', { sent: 'optedOut' }, REPEATED],
    ['repeat one that a limit has stopped', { sent: 'limited' }, REPEATED],
    ["return to the agents' list", { contact: { step: 3, channel: 'agent', delivery_id: null } }, 'open 2 2'],
    [
      'wait for the opening if nothing was sent',
      { contact: { step: 0, delivery_id: null, opens_wall_ms: 9 * HOUR_MS } },
      'scheduled 0 9',
    ],
    ['stay after a final end', { isFinal: true }, 'cancelled 1 sent'],
    ['stay after the expiry', { contact: { expires_wall_ms: 2 * HOUR_MS } }, 'cancelled 1 sent'],
    ['stay after an answer', { contact: { state: 'partial' } }, 'partial 1 sent'],
    ['stay for another enrolment', { contact: { enrolment_id: 'other' } }, 'cancelled 1 sent'],
  ],
);
