import { readPresentedNumber } from '#appliance/business/patients/tickets/presented-number.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';

const STORED = '+8613800138000';

cases(
  'the number that is called back',
  async ({ caller, callId = 'c' }: { caller: string; callId?: string }, t) => {
    const context = await openTableContext(t, ['calls']);
    await putRows(context.store.port, 'calls', {
      call_id: 'c',
      caller: context.dataKey.encrypt('calls.caller', caller),
    });
    return readPresentedNumber({ ...context, directory: () => ({}) } as never, callId, STORED);
  },
  [
    ['is written as the carrier presented it', { caller: '013800138000' }, '013800138000'],
    ["is never another person's who made the call", { caller: '13900139000' }, STORED],
    ['is the stored one if the caller has other characters', { caller: '138-0013-8000' }, STORED],
    ['is the stored one without the call', { caller: '013800138000', callId: 'd' }, STORED],
  ],
);
