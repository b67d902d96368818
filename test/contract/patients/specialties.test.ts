/** Specialty guidance, through the API and the business process, on a test store and the demo HIS. */
import { SpecialtiesFeature } from '#appliance/business/patients/specialties/feature.js';
import { addDraftExample } from '#appliance/business/patients/specialties/index.js';
import { proposeRows } from '#appliance/business/patients/specialties/model/offers.js';
import { rowOf, withRow } from '#appliance/business/patients/specialties/model/rows.js';
import type {
  KnownClinic,
  SpecialtyRow,
  SpecialtySuggestion,
  SpecialtyTable,
} from '#appliance/business/patients/specialties/schemas.js';
import { InboxFeature } from '#appliance/business/channels/inbox/feature.js';
import {
  planAddMessage,
  planOpenConversation,
} from '#appliance/business/channels/conversations/conversation-rows.js';
import type { SortRequestContract } from '#cluster/contracts/specialties.js';
import { guide } from '#cluster/rules/specialties/model/guide.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { clientOf, type BusinessNode } from '#test/support/business/business-node.js';
import { forwardDeskRequests, openDeskNodes, startDemoHis } from '#test/support/business/desk-scene.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel, type TicketPanel, type User } from '#test/support/tickets/ticket-site.js';

const routing = parseRouting(exampleRouting);
/** No built-in term matches it. */
const DIALECT = '阿拉今朝老勿适意';

spec('specialty guidance', { deadlineMs: 60_000 }, (it, before) => {
  let panel: TicketPanel;
  /** The node that the panel does not talk to. */
  let node: BusinessNode;
  let [clinician, manager, agent] = [] as unknown as [User, User, User];
  let chats = 0;

  const specialties = () => node.features.find((one) => one instanceof SpecialtiesFeature)!;
  const read = () => manager<SpecialtyTable>('GET', 'specialties');
  const save = async (edit: (rows: readonly SpecialtyRow[]) => readonly object[]) => {
    const { revision, draft } = await read();
    return manager('POST', 'specialties', { revision, rows: edit(draft) });
  };
  const approve = async (user = clinician) =>
    user('POST', 'specialties/versions', { revision: (await read()).revision });
  const suggest = (text: string) => agent<SpecialtySuggestion>('POST', 'specialties/suggestions', { text });
  /** Returns the clinics of the first specialty that a patient would be told. */
  const clinicsFor = async (text: string) => {
    await node.tick();
    const [first] = await specialties().findOffers(guide(text, specialties().policy));
    return first?.clinics.map(({ code }) => code).join();
  };
  const queueOfCall = async (text: string) =>
    (await clientOf<SortRequestContract>(node.business.callMethods)('sortRequest', { text })).departmentId;
  const queueOfChat = async (...texts: readonly string[]) => {
    const { store, dataKey, clock } = node.admin;
    const [id, wallMs] = [`chat-${String((chats += 1))}`, Math.floor(clock.wallMs())];
    await store.write([
      planOpenConversation(dataKey, {
        id,
        channel: 'chat',
        state: 'bot',
        language: 'zh',
        createdWallMs: wallMs,
      }),
      ...texts.map((text, at) =>
        planAddMessage(dataKey, id, { id: `m${String(at)}`, sender: 'patient', text, wallMs }),
      ),
    ]);
    await node.features.find((one) => one instanceof InboxFeature)!.handOver(id);
    return (await store.read(['SELECT department FROM conversations WHERE id = ?', id]))[0]?.department;
  };

  before({ deadlineMs: 60_000 }, async (t) => {
    const store = await openTestStore(t);
    const nodes = await openDeskNodes(t, store, (await startDemoHis(t)).config);
    node = nodes.b;
    await node.admin.store.configVersions.change(
      'routing',
      () => Promise.resolve(withChecksum('routing', routing)),
      'test',
    );
    await nodes.tick();
    panel = await openTicketPanel(t, store);
    forwardDeskRequests(panel, nodes.a);
    clinician = await panel.user(['clinician']);
    manager = await panel.user(['dutyManager']);
    agent = await panel.user(['agent'], ['reception']);
  });

  it('recommends nothing to a patient before the approval, but books a named clinic and helps the agent', async () => {
    assert.equal([await clinicsFor('腹痛'), await clinicsFor('我要挂心内科')], [undefined, 'CARD']);
    assert.equal([await queueOfCall('腹痛'), await queueOfChat('腹痛')], [undefined, 'reception']);
    const { offers, isApproved } = await suggest('腹痛');
    assert.equal([offers[0]?.clinics[0]?.code, isApproved], ['GAST', false]);
    assert.is((await approve()).httpStatus, 400);
  });

  it('proposes every clinic of the HIS, and applies the table once a clinician has approved what was seen', async () => {
    const answer = await panel.server.inject({
      url: '/api/specialties/clinics',
      headers: panel.headers(await panel.logIn(['supervisor'], ['reception'])),
    });
    const clinics = answer.json<KnownClinic[]>();
    const stale = await read();
    await save((rows) => proposeRows(rows, clinics, routing.departments));
    assert.equal([clinics.length, (await read()).draft.flatMap((row) => row.clinics).length], [21, 21]);
    assert.is(
      (await clinician('POST', 'specialties/versions', { revision: stale.revision })).httpStatus,
      409,
    );
    assert.is((await approve(manager)).httpStatus, 403);
    assert.is(await clinicsFor('腹痛'), undefined);
    await approve();
    assert.equal(
      [await clinicsFor('腹痛'), await queueOfCall('腹痛'), await queueOfChat('腹痛', '转人工')],
      ['GAST', 'gastroenterology', 'gastroenterology'],
    );
    const entry = panel.store.entries.find(({ action }) => action === 'specialtiesApproved');
    assert.match(JSON.stringify(entry), '消化内科');
  });

  it('leaves a request with its topic, or with the general agents if the specialty has no queue', async () => {
    for (const [text, queue] of [
      ['转儿科', 'paediatrics'],
      ['帮我转药房', 'pharmacy'],
      ['put me through to the fever clinic', 'fever-clinic'],
      ['转急诊', 'reception'],
      ['膝盖疼', 'reception'],
      ['我要挂消化内科的号', 'appointments'],
      ['消化内科的医生态度太差了，我要反映一下', 'complaints'],
      ['肚子疼，还有点发烧', 'fever-clinic'],
    ] as const)
      assert.is(await queueOfChat(text), queue, text);
    assert.is((await specialties().findQueue({ intent: 'transfer' }, '转药房'))?.departmentId, 'pharmacy');
    const { offers, day } = await suggest('膝盖疼\n明天有号吗');
    assert.equal([offers[0]?.clinics[0]?.code, typeof day], ['ORTH', 'string']);
  });

  it("applies the hospital's example only after the next approval, and until the one after its removal", async () => {
    await addDraftExample(node.admin, { name: 'test' }, { code: '13', text: DIALECT });
    await addDraftExample(node.admin, { name: 'test' }, { code: '10', text: DIALECT });
    assert.is(await clinicsFor(DIALECT), undefined);
    await approve();
    await save((rows) => withRow(rows, { ...rowOf(rows, '10'), examples: [] }));
    assert.is(await clinicsFor(DIALECT), 'EYE');
    await approve();
    assert.is(await clinicsFor(DIALECT), undefined);
  });

  it('names the field of a bad table', async () => {
    const row = rowOf([], '10');
    for (const [rows, path] of [
      [[row, row], 'rows.1.code'],
      [[{ ...row, departmentId: 'nowhere' }], 'rows.0.departmentId'],
      [
        [
          { ...row, phrases: ['眼花'] },
          { ...row, code: '11', examples: ['眼花'] },
        ],
        'rows.1.examples',
      ],
    ] as const)
      assert.is((await save(() => rows)).error?.fields?.[0]?.path, path);
    assert.is((await agent('GET', 'specialties')).httpStatus, 403);
  });

  it('ignores a table that a writer without the data key has put into the store', async () => {
    const { approved, ...table } = await read();
    const forged = JSON.stringify({ ...table, approved: { ...approved, wallMs: 1, rows: [] } });
    await node.admin.store.write([
      ["UPDATE config_versions SET json = ? WHERE kind = 'specialties'", forged],
    ]);
    assert.is(await clinicsFor('腹痛'), 'GAST');
  });
});
