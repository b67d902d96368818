/** Pushed HL7 v3 messages and stored interfaces, with two business processes on a real store. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { httpConfig, serveHttp, soapConfig, sqlConfig } from '#test/support/business/web-adapters.js';
import { findFreePort } from '#test/support/free-port.js';
import {
  PUSH_TOKEN,
  pushConfig,
  v3Appointment,
  v3Discharge,
  v3Message,
} from '#test/support/his/pushed-messages.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const START = '20990102080000';

spec('mapped interfaces on a site', { deadlineMs: 30_000 }, (it, before) => {
  let store: StorePort;

  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  async function openNode(t: TestContext) {
    const port = await findFreePort();
    const node = new BusinessNode(t, store, (config, context) =>
      createAdapter(config.kind === 'push' ? { ...config, inbound: { ...config.inbound, port } } : config, {
        ...context,
        listenAddress: '127.0.0.1',
      }),
    );
    /** Returns the code of the acknowledgement, and the ID of the message that it names. */
    const push = async (body: string): Promise<string | undefined> => {
      const reply = await (
        await fetch(`http://127.0.0.1:${port}/?token=${PUSH_TOKEN}`, { method: 'POST', body })
      ).text();
      await node.indexMessages();
      return /typeCode=&quot;(A.).*&quot;(M\d+)/.exec(reply)?.slice(1).join(' ');
    };
    return { node, push, panel: node.panel };
  }

  async function openSite(t: TestContext) {
    await resetStore(store);
    const [a, b] = [await openNode(t), await openNode(t)];
    await a.panel('putInterface', { config: pushConfig(2580), by: 'test' });
    await b.node.tick();
    const card = async () => (await b.panel('patientCards', { identifier: 'P1', refresh: false })).cards[0]!;
    const statuses = async () => (await card()).appointments.map(({ status }) => status).toSorted();
    return { a, b, card, statuses };
  }

  it('store a pushed message once and in the order of its time, on either node', async (t) => {
    const { a, b, card, statuses } = await openSite(t);
    const booking = v3Message(10, v3Appointment('A1', 'active', START));
    assert.equal([await a.push(booking), await b.push(booking)], ['AA M10', 'AA M10']);
    assert.equal(
      (await a.panel('messages', { limit: 9 })).messages.map(({ outcome }) => outcome),
      ['duplicate', 'ok'],
    );
    assert.equal([(await card()).patient.name, await statuses()], ['测甲', ['booked']]);
    await b.push(v3Message(30, v3Appointment('A1', 'cancelled', '')));
    await a.push(v3Message(20, v3Appointment('A1', 'active', START)));
    assert.equal(await statuses(), ['cancelled']);
    assert.is(await a.push(v3Message(40, v3Discharge('20250101093000', '5'))), 'AA M40');
    assert.is((await card()).patient.isDeceased, true);
    assert.is(
      (await store.query(["SELECT 1 FROM his_items WHERE kind = 'encounter'"], 'weak', 5000)).length,
      1,
    );
  });

  it('put an appointment in doubt that gets an unknown code, and keep its number off the card', async (t) => {
    const { a, b, card } = await openSite(t);
    await a.push(v3Message(10, v3Appointment('A1', 'active', START)));
    assert.equal((await b.panel('patientCards', { number: '13911110001', refresh: false })).cards, []);
    assert.is(await a.push(v3Message(20, v3Appointment('A1', 'paid', START))), 'AE M20');
    assert.is((await card()).appointments[0]?.doubt?.reason, 'unknownStatus');
  });

  it("keep an unknown code for a replay, and another person's appointment off the card", async (t) => {
    const { a, b, statuses } = await openSite(t);
    assert.is(
      await a.push(v3Message(10, v3Appointment('A1', 'active', START), v3Appointment('A2', 'paid', START))),
      'AA M10',
    );
    await a.push(v3Message(11, v3Appointment('A3', 'active', START, '李娜')));
    assert.equal(await statuses(), ['booked']);
    assert.equal(
      (await a.panel('inputCounts')).counts.map(({ name, count }) => [name, count]),
      [['receiveAppointments.status', 1]],
    );
    const { entries } = await b.panel('reviews');
    assert.equal(entries.map(({ reason }) => reason).toSorted(), ['name', 'unapplied']);
    const operations = [
      { ...pushConfig(2580).operations[0]!, statuses: { booked: 'active', confirmed: 'paid' } },
    ];
    await a.panel('putInterface', { config: pushConfig(2580, { operations }), by: 'test' });
    await b.panel('resolveReview', {
      id: entries.find(({ reason }) => reason === 'unapplied')!.id,
      action: 'replay',
    });
    assert.equal(await statuses(), ['booked', 'confirmed']);
  });

  it('still believe a query about who has a number, if only appointments are pushed', async (t) => {
    const { a } = await openSite(t);
    await a.push(v3Message(10, v3Appointment('A1', 'active', START)));
    const { url } = await serveHttp(t, () => ({ body: [] }));
    const operations = [
      { name: 'findPatients', path: '/{{phone}}', itemsPath: '$', fields: { id: 'id', phones: 'tel' } },
    ];
    await a.panel('putInterface', {
      config: { ...httpConfig(url), uses: ['patients'], operations },
      by: 'test',
    });
    assert.equal((await a.panel('patientCards', { number: '13911110001', refresh: true })).cards, []);
  });

  it('run the interfaces that an earlier release has stored, also those under `added`', async (t) => {
    await resetStore(store);
    const { node, panel } = await openNode(t);
    const { url } = await serveHttp(t, () => ({
      body: '<Envelope><Body><r><x>&lt;acknowledgement typeCode="AA"/></x></r></Body></Envelope>',
    }));
    const { operations, ...flows } = httpConfig(url, { id: 'flows' });
    const { settingsVersions } = node.admin;
    await settingsVersions.change(
      'interfaces',
      async () =>
        JSON.stringify({ indexKey: 'ab'.repeat(32), interfaces: [flows], added: [soapConfig(url)] }),
      'test',
    );
    assert.equal(
      (await panel('testInterfaces')).tests.map(({ isOk }) => isOk),
      [true, true],
    );
    const config = sqlConfig(
      { engine: 'mysql', host: '127.0.0.1', port: 1 },
      { id: 'views', isEnabled: false },
    );
    assert.is((await panel('putInterface', { config, by: 'test' })).interfaces.length, 3);
    const stored = JSON.parse((await settingsVersions.findActiveAtLeader('interfaces'))!.json) as {
      interfaces: unknown;
    };
    assert.equal(stored.interfaces, [{ ...flows, operations }, soapConfig(url), config]);
  });
});
