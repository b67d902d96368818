/** Follow-up plans at a hospital whose encounters are polled over FHIR, on two business processes and a test store. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { resetStore } from '#test/support/business/business-node.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import { serveHttp, type Reply } from '#test/support/business/web-adapters.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

interface Stored {
  readonly resourceType: string;
  readonly id: string;
  readonly meta: { readonly lastUpdated: string };
}

let store: StorePort;

const coded = (code: string) => ({ coding: [{ code }] });

/** A server that knows only reads and `_lastUpdated`, so each patient must be read separately. */
function answer(resources: ReadonlyMap<string, Stored>, url: URL, sorts: boolean): Reply {
  const path = url.pathname.slice(1);
  if (path === 'metadata') return { body: { resourceType: 'CapabilityStatement', fhirVersion: '4.0.1' } };
  if (path.includes('/')) return resources.has(path) ? { body: resources.get(path)! } : { status: 404 };
  const { _lastUpdated: since = '', _count: count, offset = '0' } = Object.fromEntries(url.searchParams);
  const all = [...resources.values()]
    .filter(({ resourceType, meta }) => resourceType === path && meta.lastUpdated >= since.slice(2))
    .toSorted((a, b) => (sorts ? a.meta.lastUpdated.localeCompare(b.meta.lastUpdated) : 0));
  const [self, next, end] = [new URL(url), new URL(url), Number(offset) + Number(count)];
  if (!sorts) self.searchParams.delete('_sort');
  next.searchParams.set('offset', String(end));
  const link = [
    { relation: 'self', url: self },
    ...(end < all.length ? [{ relation: 'next', url: next }] : []),
  ];
  const entry = all.slice(Number(offset), end).map((resource) => ({ resource }));
  return { body: { resourceType: 'Bundle', type: 'searchset', link, entry } };
}

async function open(t: TestContext) {
  const scene = await ProgrammeScene.open(t, store);
  const { nodes } = scene;
  const resources = new Map<string, Stored>();
  const server = { sorts: true, failing: /^$/ };
  const { url } = await serveHttp(t, ({ url: asked }) =>
    server.failing.test(asked.pathname) ? { status: 503 } : answer(resources, asked, server.sorts),
  );
  await nodes.site.a.panel('removeInterface', { id: 'his', by: 'test' });
  const config = { kind: 'fhir', id: 'emr', name: 'EMR', url, uses: ['encounters'] };
  await nodes.site.a.panel('putInterface', { config, by: 'test' });
  await scene.approve();
  const time = (agoMs = 0): string => new Date(nodes.nowWallMs - agoMs).toISOString();
  const put = (resourceType: string, id: string, fields: object, lastUpdated = time()): void => {
    const path = `${resourceType}/${id}`;
    resources.set(path, { ...resources.get(path), resourceType, id, meta: { lastUpdated }, ...fields });
  };
  /** The patient, the stay and its final diagnosis all have the ID `name`. */
  const discharge = (name: string, changes: object = {}, lastUpdated = time()): void => {
    const phone = `139111${String(resources.size).padStart(5, '0')}`;
    const person = {
      name: [{ text: name }],
      birthDate: '1950-05-17',
      telecom: [{ system: 'phone', value: phone }],
    };
    const stay = {
      status: 'finished',
      class: { code: 'IMP' },
      subject: { reference: `Patient/${name}` },
      period: { end: time(MINUTE_MS) },
      diagnosis: [{ condition: { reference: `Condition/${name}` }, use: coded('DD') }],
    };
    put('Patient', name, person, '2020-01-01T00:00:00.000Z');
    put('Condition', name, { code: coded('I50.9') }, '2020-01-01T00:00:00.000Z');
    put('Encounter', name, { ...stay, ...changes }, lastUpdated);
  };
  const readStatuses = async (): Promise<readonly string[]> => {
    await scene.tick();
    return scene.readStatuses();
  };
  return { scene, nodes, server, time, put, discharge, readStatuses };
}

spec('follow-up from FHIR encounters', { deadlineMs: 40_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  it('enrols a discharge by its final diagnosis, and follows each correction', async (t) => {
    const { scene, nodes, time, put, discharge, readStatuses } = await open(t);
    const names = ['corrected', 'died', 'error', 'kept', 'moved', 'readmitted', 'reopened'];
    for (const name of names) discharge(name);
    put('Condition', 'lung', { code: coded('J18.9') });
    const diagnosis = [
      { condition: { reference: 'Condition/admitting' }, use: coded('AD'), rank: 1 },
      { condition: { reference: 'Condition/lung' }, use: coded('DD') },
    ];
    discharge('admitting', { diagnosis });
    discharge('expired', { hospitalization: { dischargeDisposition: coded('exp') } });
    discharge('transfer', { partOf: { reference: 'Encounter/whole' } });
    discharge('unusable', { period: { end: '2027' } });
    assert.equal(
      await readStatuses(),
      names.map((name) => `${name} active`),
    );
    await scene.until('each patient is invited', () => nodes.centre.smsReceived()[names.length - 1]);

    put('Condition', 'corrected', { code: coded('J18.9') });
    put('Patient', 'died', { deceasedBoolean: true });
    put('Encounter', 'error', { status: 'entered-in-error' });
    put('Encounter', 'moved', { subject: { reference: 'Patient/unusable' } });
    put('Encounter', 'reopened', { status: 'in-progress' });
    const stay = { status: 'in-progress', class: { code: 'ACUTE' }, period: { start: time() } };
    put('Encounter', 'icu', { ...stay, subject: { reference: 'Patient/readmitted' } });
    assert.equal(await readStatuses(), [
      'corrected withdrawn',
      'died deceased',
      'error withdrawn',
      'kept active',
      'moved withdrawn',
      'readmitted readmitted',
      'reopened withdrawn',
      'unusable active',
    ]);
    const { counts } = await nodes.site.a.panel('inputCounts');
    assert.ok(counts.some(({ kind, name }) => kind === 'entry' && name === 'Encounter.period'));
  });

  it('continues at the cursor after an outage and the loss of a node, and finds a late commit', async (t) => {
    const { nodes, server, time, discharge, readStatuses } = await open(t);
    const { a, b } = nodes.site;
    b.isServing = false;
    discharge('first');
    await readStatuses();
    discharge('late', {}, time(2 * MINUTE_MS));
    assert.equal(await readStatuses(), ['first active', 'late active']);

    server.failing = /Patient\//;
    discharge('missed');
    await readStatuses();
    nodes.skip(25 * 60 * MINUTE_MS);
    const { interfaces } = await a.panel('status');
    assert.equal(
      interfaces.map(({ health }) => health),
      ['degraded'],
    );
    a.clock.skipMs(10 * MINUTE_MS);
    assert.ok((await a.panel('status')).alarms.some(({ code }) => code === 'hisInterfaceDown'));
    [a.isServing, b.isServing, server.failing] = [false, true, /^$/];
    await nodes.tick();
    const rows = await store.query(
      ["SELECT 1 FROM his_messages WHERE type = 'Encounter' AND outcome = 'ok' AND direction = 'in'"],
      'weak',
      5000,
    );
    assert.is(rows.length, 3);
  });

  for (const sorts of [true, false])
    it(`reads every page of a server that ${sorts ? 'gives many changes one time' : 'does not sort'}`, async (t) => {
      const { nodes, server, time, discharge } = await open(t);
      server.sorts = sorts;
      nodes.site.b.isServing = false;
      // In the order of their IDs, the first page looks sorted, and older changes follow it.
      for (let index = 0; index < 50; index += 1)
        discharge(`p${String(index)}`, {}, time((index < 25 ? 10 : 70 - index) * MINUTE_MS));
      await nodes.tick();
      const rows = await store.query(["SELECT 1 FROM his_items WHERE kind = 'encounter'"], 'weak', 5000);
      assert.is(rows.length, 50);
    });
});
