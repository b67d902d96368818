/** The import of a region's list of numbers at its full size. test/contract/governance/risk.test.ts has its rules. */
import { RiskLists } from '#appliance/call-control/risk/risk-lists.js';
import { FakeClock } from '#cluster/base/clock.js';
import { resetStore } from '#test/support/business/business-node.js';
import { importFile } from '#test/support/panel/import-file.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel } from '#test/support/tickets/ticket-site.js';

const FIRST_NUMBER = 13_512_339_000;
const COUNT = 100_000;

spec('a long list of blocked numbers', { deadlineMs: 180_000 }, (it) => {
  it('reaches call control from its first number to its last', async (t) => {
    const store = await openTestStore(t);
    await resetStore(store);
    const panel = await openTicketPanel(t, store, { clock: new FakeClock({ wallMs: Date.now() - 60_000 }) });
    const manager = await panel.user(['dutyManager']);
    const lines = Array.from(
      { length: COUNT },
      (_, index) => `${String(FIRST_NUMBER + index)},block,2998-12-31`,
    );
    const { result } = await importFile(
      (body) => manager('POST', 'risk/numbers/import', body),
      ['number,list,expiresOn', ...lines].join('\r\n'),
    );
    assert.equal(result, { count: COUNT });

    const lists = new RiskLists(store, dataKey);
    await lists.refresh(Date.now());
    assert.equal(
      [0, COUNT - 1, COUNT].map((index) =>
        lists.findCallerAction(`+86${String(FIRST_NUMBER + index)}`, Date.now()),
      ),
      ['block', 'block', undefined],
    );
  });
});
