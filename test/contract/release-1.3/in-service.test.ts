/** The people, clients and campaigns of a 1.3 site keep working after the upgrade, or say what they need. See README.md. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import type { CampaignDetail } from '#appliance/business/channels/campaigns/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { FakeHis } from '#test/support/business/fake-his.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { inboundOn, openHl7Adapter, TIME_ZONE } from '#test/support/his/hl7-peer.js';
import { line, pid } from '#test/support/his/hl7-text.js';
import type { OpenedPanel } from '#test/support/panel/open-panel.js';
import { Person } from '#test/support/panel/person.js';
import { totpCodeOf } from '#test/support/panel/visit.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { dataKey, DEADLINE_MS, loadDump, NOW_WALL_MS, openSite } from './open-site.js';

/** The name, role and TOTP secret of each account that has a password. */
const PEOPLE = [
  ['li.na', 'dutyManager', 'VA7TD6RVUV5HVQ6DPJYYHVX4GK6DRD25'],
  ['wang.fang', 'supervisor', 'H4Y7UNNFPJ5MHQ32OGB5N7BSXQ4I6XN7'],
  ['zhao.lei', 'agent', 'OST6U6FWTAHTG4KWGEM4F7XAC45H6M3C'],
  ['sun.li', 'agent', 'QXBAEGRHQBLEW5VUIESLWUNFR2ZKVYLI'],
] as const;
const API_KEY = 'wardline_mSBEbzr_szMYPSDIiSZdZVtvZY63j9E0W4ApJwXIBOY';
const CALLBACK_TOKEN = '8592c9a45a5fd7fd7642525376d1a96a74f3997b7006fc27';
/** The stored SMS settings name this port. */
const GATEWAY_PORT = 18_067;
/** Its texts end the time with 的门诊. Those of a second campaign name the clinic. */
const REMINDERS = 'campaigns/7b8f692311a7';

/** @returns Each SMS that has arrived, as its number and its text. */
async function serveGateway(t: TestContext): Promise<readonly string[]> {
  const sent: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    const query = new URL(url, 'http://gateway').searchParams;
    if (query.get('key') === 'gateway-secret') sent.push([query.get('to'), query.get('text')].join(' '));
    response.end('ok');
  });
  await once(server.listen(GATEWAY_PORT, '127.0.0.1'), 'listening');
  t.defer(() => server.close().closeAllConnections());
  return sent;
}

spec('an upgraded 1.3 site', { deadlineMs: DEADLINE_MS }, (it, before) => {
  const his = new FakeHis();
  const sessions = new Map<string, Person>();
  let panel: OpenedPanel;
  /** Answers the panel, and sends nothing. */
  let panelsNode: BusinessNode;
  let node: BusinessNode;
  let sent: readonly string[];

  before({ deadlineMs: 60_000 }, async (t) => {
    const store = await openRqlitedStore(t);
    await loadDump(store);
    await applyMigrations(store, { nowWallMs: NOW_WALL_MS, deadlineMs: DEADLINE_MS });
    ({ panel, node: panelsNode } = await openSite(t, store));
    sent = await serveGateway(t);
    node = new BusinessNode(t, store, async ({ kind }) => his.createAdapter(kind === 'hl7'), dataKey);
    node.clock.shiftMs = NOW_WALL_MS - Date.now();
  });

  async function until(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const probe = async () => {
      node.clock.skipMs(2000);
      await node.tick();
      return (await isMet()) || notYet(sent);
    };
    await waitFor(what, probe, { deadlineMs: 20_000, intervalMs: 100 });
  }

  const untilSms = (pattern: RegExp) =>
    until(`the gateway has ${String(pattern)}`, () => sent.some((one) => pattern.test(one)));

  const readReminders = () => sessions.get('wang.fang')!.call<CampaignDetail>(REMINDERS);

  it('lets everyone log in with the same password, authenticator and role', async () => {
    for (const [name, role, totpKey] of PEOPLE) {
      const person = Person.at(panel, name);
      await person.call('session', { name, password: person.password });
      await person.call('session/totp', { code: totpCodeOf(totpKey, panel) });
      assert.equal((await person.account()).roles, [role], name);
      sessions.set(name, person);
    }
  });

  it('marks the campaign and the plan that have no owner, until their department has its clinics', async () => {
    const manager = sessions.get('li.na')!;
    const listMarked = async () => {
      const campaigns = await manager.call<{ id: string; needsDepartment: boolean }[]>('campaigns');
      const plans = await manager.call<{ id: string; lacksClinics: boolean }[]>('programmes');
      const marked = [
        ...campaigns.filter((one) => one.needsDepartment),
        ...plans.filter((one) => one.lacksClinics),
      ];
      return marked.map(({ id }) => id);
    };
    assert.equal(await listMarked(), ['7b8f692311a7', 'heart']);
    await manager.call('clinic-map', { version: 0, allClinics: ['reception'], clinics: [] });
    assert.equal(await listMarked(), []);
  });

  // This precedes the first tick, at which the second campaign texts the same number. A digit after that SMS goes to an agent.
  it('accepts the callback token once its address is named, and passes the answer to an earlier reminder on to the HIS', async () => {
    const reply = () =>
      Person.at(panel, 'gateway').call(`sms/callback?token=${CALLBACK_TOKEN}&from=13911110001&text=2`);
    await assertRejects(reply(), /SMS_CALLBACK_SOURCE/);
    const addSource = (json = ''): string =>
      json.replace('"gateway":{', '$&"callbackSources":["127.0.0.1"],');
    await node.admin.settingsVersions.change('sms', addSource, 'test');
    await panelsNode.panel('reloadSettings');
    await reply();
    await until('the appointment is cancelled', () => his.count('cancel A1') === 1);
  });

  it('sends the SMS of an API key, through the same gateway', async () => {
    const client = Person.at(panel, 'his.gateway', { authorization: `Bearer ${API_KEY}` });
    const values = { text: '您的报告已出。' };
    await client.call('sms/messages', { key: 'report 1', number: '13911110009', values });
    await untilSms(/^13911110009 .*报告已出/);
  });

  it('reminds of new appointments and enrols new discharges', async (t) => {
    const [sink] = his.sinks;
    const port = await findFreePortRange(1);
    await openHl7Adapter(t, { inbound: inboundOn(port) }, node.clock).listen(sink!);
    const socket = connect(port, '127.0.0.1');
    t.defer(() => void socket.destroy());
    const now = new Timestamps(TIME_ZONE).format(node.clock.wallMs()).slice(0, 14);
    const patient = (n: string) => pid(`P110${n}`, '冯军', { 7: '19550101', 13: `1391111000${n}` });
    const messages = [
      [
        'SIU^S12',
        line('SCH', { 2: 'A4', 25: 'Booked' }),
        'TQ1|||||||20261229083000',
        patient('4'),
        'AIL|1||CARD',
      ],
      ['ADT^A03', patient('5'), line('PV1', { 2: 'I', 3: 'CARD', 19: 'V5' }), 'DG1|1||I50.9'],
    ];
    for (const [type = '', ...segments] of messages) {
      const header = `MSH|^~\\&|HIS|DEMO|||${now}||${type}|${type.slice(0, 3)}|P|2.5||||||UNICODE UTF-8`;
      socket.write(`\v${[header, ...segments].join('\r')}\r\x1c\r`);
      assert.match(String(await once(socket, 'data')), 'MSA|AA');
    }
    await untilSms(/^13911110004 .*12月29日 08:30的门诊/);
    await untilSms(/^13911110005 .*\/f\//);
  });

  it('makes the contacts that were scheduled for the next day, and repeats none', async () => {
    assert.equal(
      sent.filter((one) => /12月(29|30)日 09:[03]0的门诊|^13911110003/.test(one)),
      [],
    );
    node.clock.skipMs(DAY_MS);
    await untilSms(/^13911110002 .*12月30日 09:00的门诊/);
    await untilSms(/^13911110003 .*\/f\//);
    assert.is((await readReminders()).state, 'running');
  });
});
