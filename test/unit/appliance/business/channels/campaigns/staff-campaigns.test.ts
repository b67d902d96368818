import { identifyList } from '#appliance/business/channels/campaigns/staff-campaigns.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';

interface Given {
  readonly state?: string;
  readonly accountId?: string;
  readonly smsText?: string;
  readonly number?: string;
  readonly afterMs?: number;
}

cases(
  'a second import of a list',
  async (given: Given, t) => {
    const context = { ...(await openTableContext(t, ['campaigns'])), timeZone: 'UTC' };
    const identify = ({ accountId = 'li', smsText = 'text', number = '138' }: Given) =>
      identifyList(context as never, { accountId } as never, { smsText } as never, [{ number }]);
    const first = await identify({});
    await putRows(context.store.port, 'campaigns', { id: first.id, state: given.state ?? 'running' });
    context.clock.jumpWall(given.afterMs ?? 1000);
    const { id, exists } = await identify(given);
    return [id === first.id, exists];
  },
  [
    ['finds the first, so that no patient is told twice', {}, [true, true]],
    ['finds one that has finished', { state: 'finished' }, [true, true]],
    ['replaces one that was stopped', { state: 'stopped' }, [false, false]],
    ['replaces one that never got all its rows', { state: 'preparing' }, [false, false]],
    ['is new with other patients', { number: '139' }, [false, false]],
    ['is new with another text', { smsText: 'other' }, [false, false]],
    ['is new for another user', { accountId: 'wang' }, [false, false]],
    ['is new on another day', { afterMs: DAY_MS }, [false, false]],
  ],
);
