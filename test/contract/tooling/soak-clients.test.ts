/** The clients and collectors of the fault soak, against business processes and a panel on a real store. */
import { listMessages, listOptOuts } from '#appliance/business/channels/sms/index.js';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { implement } from '#cluster/base/contract.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import { DemoHis } from '#ops/tooling/lab/his/demo-his.js';
import { DEMO_HIS_CONTRACT } from '#ops/tooling/lab/his/his-contract.js';
import { demoInterface } from '#ops/tooling/lab/his/lab-his.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN, SMS_CENTRE_CONTRACT } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { decideVerdict } from '#test/soak/hospital-faults/checker.js';
import { ClientLog, collectStored } from '#test/soak/hospital-faults/client-log.js';
import { plantAndCatch } from '#test/soak/hospital-faults/plant.js';
import { collectReceived, createRecordClients } from '#test/soak/hospital-faults/record-clients.js';
import type { SiteAccess } from '#test/soak/hospital-faults/site-access.js';
import { clientOf } from '#test/support/business/business-node.js';
import { SmsScene } from '#test/support/business/sms-scene.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const DEADLINE_MS = 10_000;
const ROUNDS = 3;

async function openSite(t: TestContext): Promise<{ site: SiteAccess; scene: SmsScene }> {
  const store = (await startRqlited(t)).client;
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());
  const gateway = {
    kind: 'smpp',
    host: HOST,
    port: await centre.listen(HOST, 0),
    ...DEMO_SMS_LOGIN,
  } as const;
  const scene = await SmsScene.open(t, store, gateway);
  // Both processes would listen on the same port.
  await scene.b.business.stop();
  const port = await findFreePortRange(1);
  const targets = [{ host: HOST, port: HL7_PORTS.min }];
  const his = new DemoHis({ host: HOST, port, targets, timeZone: 'Asia/Shanghai' }, new RealClock());
  t.defer(() => his.close());
  await his.setMode({ mode: 'up' });
  const config = { ...demoInterface(HOST), outbound: { host: HOST, port, isTls: false } };
  await scene.a.panel('putInterface', { config, by: 'test' });
  await scene.a.tick();

  const clock = new FakeClock({ wallMs: Date.now() });
  const panel = await openPanel({ database: store, clock });
  t.defer(() => panel.server.close());
  panel.answers.set('queueSms', scene.a.business.panelMethods['queueSms']);
  await panel.live.refreshDirectory();
  const headers = panel.headers(await panel.logIn(['dutyManager', 'complianceOfficer']));
  const invalid = (): Error => new Error('invalid parameter');
  const site: SiteAccess = {
    nodes: ['a'],
    peers: clientOf({
      ...implement(DEMO_HIS_CONTRACT, his, invalid),
      ...implement(SMS_CENTRE_CONTRACT, centre, invalid),
    }),
    async panel<T>(_node: string, _role: string, path: string, payload?: object): Promise<T> {
      // An opt-out's row is found by its time.
      clock.jumpWall(1);
      const answer = await panel.server.inject({
        url: `/api/${path}`,
        headers,
        ...(payload && { method: 'POST', payload }),
      });
      if (answer.statusCode !== 200) throw new Error(`${path} answered ${answer.statusCode}: ${answer.body}`);
      return answer.json<T>();
    },
    business: () => scene.a.panel,
    runService: ((_node: string, name: 'listMessages' | 'listOptOuts', filter: object) =>
      ({ listMessages, listOptOuts })[name](scene.a.admin, filter)) as SiteAccess['runService'],
    query: async (sql) => (await store.query([sql], 'weak', DEADLINE_MS)).map((row) => Object.values(row)),
    execute: (statement) => store.execute([statement], DEADLINE_MS),
  };
  return { site, scene };
}

spec('the clients of the fault soak', { deadlineMs: 60_000 }, (it) => {
  it('find each of their records once, and every planted loss and duplicate', async (t) => {
    const { site, scene } = await openSite(t);
    const clients = createRecordClients(site);
    const log = new ClientLog();
    for (let round = 0; round < ROUNDS; round += 1) {
      for (const client of clients) log.start(client, 'a');
      await log.settle();
    }
    const { attempts } = log;
    assert.equal([...log.unprepared, ...attempts.filter(({ outcome }) => outcome !== 'acknowledged')], []);
    // Each booking also has its notice.
    await waitFor('every SMS is sent', async () => {
      await scene.a.tick();
      return (await site.peers('smsReceived')).length === 2 * ROUNDS;
    });

    const [stored, received] = [await collectStored(clients, attempts), await collectReceived(site)];
    assert.equal(decideVerdict({ attempts, stored, received, playbacks: [], siteLosses: [] }).violations, []);
    const caught = await plantAndCatch(site, clients, attempts);
    assert.is(caught.length, 2 * clients.length + 2, caught.join(', '));
  });
});
