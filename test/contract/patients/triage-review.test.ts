/** The clinical review of triage, through the API and the business process on a test store. */
import { TriageFeature } from '#appliance/business/patients/triage/feature.js';
import type { TriageApproval, TriageCase, TriageDraft } from '#appliance/business/patients/triage/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { TriageCasesContract } from '#cluster/contracts/triage-cases.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { BusinessNode, clientOf, resetStore } from '#test/support/business/business-node.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel, type TicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const TEXT = '阿公今朝交关勿灵光';
const routing = parseRouting(exampleRouting);

spec('the triage review', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  let panel: TicketPanel;
  let node: BusinessNode;
  let clinician: User;
  const stored = async (column: string, table: string) =>
    (
      await store.query([`SELECT substr(${column}, 1, 4) AS start FROM ${table} ORDER BY 1`], 'weak', 5000)
    ).map(({ start }) => start);

  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
    panel = await openTicketPanel(t, store);
    node = new BusinessNode(t, store, () => Promise.reject(new Error('this test has no HIS')));
    clinician = await panel.user(['clinician'], ['reception']);
  });

  it("shows a case only to its department's clinicians, and erases it on review or after 30 days", async () => {
    const calls = clientOf<TriageCasesContract>(node.business.callMethods);
    for (const department of ['reception', 'reception', 'pharmacy'])
      await calls('addTriageCase', {
        contactId: department,
        kind: 'miss',
        department,
        sentences: [`${TEXT}138 0013 8000`],
      });
    const cases = await clinician<TriageCase[]>('GET', 'triage/cases');
    assert.equal([cases[0]?.text, cases[1]], [`${TEXT}***`, undefined]);
    assert.is((await (await panel.user(['dutyManager']))('GET', 'triage/cases')).httpStatus, 403);
    assert.is((await clinician('DELETE', 'triage/cases/miss-pharmacy')).httpStatus, 404);
    await clinician('DELETE', 'triage/cases/miss-reception');
    assert.equal(await stored('text', 'triage_cases'), [null, 'enc:']);
    node.clock.shiftMs = 31 * DAY_MS;
    await node.tick();
    assert.equal(await stored('text', 'triage_cases'), []);
  });

  it('applies an example only once the draft that the clinician has seen is approved', async () => {
    const judge = async () => {
      await node.tick();
      return node.features.find((one) => one instanceof TriageFeature)?.judge(routing, TEXT);
    };
    const state = async () => (await clinician<TriageApproval>('GET', 'triage/approval')).state;
    const read = () => clinician<TriageDraft>('GET', 'triage/draft');
    const approve = ({ digest }: TriageDraft) => clinician('POST', 'triage/versions', { digest });
    const add = (text: string) =>
      clinician<{ id: string }>('POST', 'triage/examples', { text, verdict: 'emergency', category: 'other' });
    const stale = await read();
    assert.is((await add('。。。')).httpStatus, 400);
    const { id } = await add(TEXT);
    assert.is((await approve(stale)).httpStatus, 400);
    assert.equal([await state(), await judge()], ['unapproved', 'routine']);
    await approve(await read());
    await clinician('DELETE', `triage/examples/${id}`);
    assert.equal([await state(), await judge()], ['approved', 'emergency']);

    const edited = withChecksum('routing', { ...routing, keywords: [] });
    await new Store(store, node.clock).configVersions.change(
      'routing',
      () => Promise.resolve(edited),
      'test',
    );
    assert.is(await state(), 'phrasesChanged');
    await approve(await read());
    node.clock.shiftMs = panel.clock.wallMs() - Date.now() + 2000 * DAY_MS;
    assert.equal([await judge(), await state()], ['routine', 'approved']);
    assert.equal(await stored('examples', 'triage_versions'), ['enc:']);
    assert.is(panel.store.entries.filter(({ action }) => action === 'triageApproved').length, 2);
    assert.not.match(JSON.stringify(panel.store.entries), TEXT);
  });
});
