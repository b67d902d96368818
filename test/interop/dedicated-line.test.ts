/**
 * Kamailio as a strict IMS carrier on its own subnet, with no route to the LAN. The cases share one site and run in order.
 * The calls of the first ones stay connected through every failure.
 */
import { BRIDGE, LAB_LINE, LINE_CARRIER } from '#ops/tooling/lab/box-plan.js';
import { inNamespace, run } from '#ops/tooling/lab/shell.js';
import { CARRIER_HZ, type Party } from '#test/support/box/call-lab.js';
import { LINE_ADDRESS, LineSite, MAIN_NUMBER, type Call } from '#test/support/box/line-site.js';
import { clock, DR_ADDRESSES, partnerOf, RELAXED_TIMERS, SITE_NODES } from '#test/support/box/test-box.js';
import { StrictCarrier, strictTrunk } from '#test/support/interop/strict-carrier.js';
import { operateDrSite } from '#test/support/site/operations.js';
import { PanelSession } from '#test/support/site/panel-session.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const PATIENTS_PORT = 5080;
const EMERGENCY_NUMBER = '+861065129120';
const GATEWAY_HZ = 850;
/** The carrier's other server, at the end of the DR site's own cable. */
const DR_LINE = { carrier: '10.79.6.1', own: '10.79.6.2' };
const DR_ACCOUNT = { username: '861065129001', password: 'of the DR line', expiresSeconds: 120 };
const SLOW = { deadlineMs: 40_000, intervalMs: 300 };

let site: LineSite;
let carrier: StrictCarrier;
const lasting: Call[] = [];
/** A free seat at each node. */
const spare: string[] = [];

/** Transfers the patient to a doctor's mobile, over the same line. */
async function forward([patient, seat]: Call): Promise<Call> {
  const to = site.nextMobile();
  assert.is(await site.lab.phones.command({ do: 'refer', call: seat[2], to }), 202);
  const doctor = await site.untilAnswered(site.patients, to);
  await site.untilEnded(seat);
  await site.lab.waitForTwoWayAudio(patient, doctor);
  return [patient, doctor];
}

async function expectService(): Promise<void> {
  assert.is(lasting.length, 7);
  await Promise.all(lasting.map((call) => site.lab.waitForTwoWayAudio(...call)));
  await site.hangUp(...(await forward(await site.callIn())));
  for (const extension of spare) await site.hangUp(...(await site.callOut(extension)));
}

/** Runs `work` while a service hangs on these nodes, and waits until it has resumed. */
async function whileFrozen<T>(service: string, nodes: readonly string[], work: () => Promise<T>): Promise<T> {
  const thawed = Promise.all(nodes.map((node) => site.box.freezeService(node, service, 10_000)));
  for (const node of nodes)
    await waitFor(`${service} is frozen on ${node}`, async () =>
      (await site.box.inspect(node)).services.some(({ isFrozen }) => isFrozen),
    );
  const result = await work();
  await thawed;
  return result;
}

/** The backup trunk is a gateway on the LAN. It is the first external target that needs no password. */
async function openGateway(server: string): Promise<void> {
  const policy = { kind: 'return', prefix: '+861065129', others: { kind: 'answer', afterMs: 0 } } as const;
  await site.lab.openCarrier({
    agent: 'gateway',
    port: 5070,
    hz: GATEWAY_HZ,
    policy,
    server: { address: server, port: 5060 },
  });
}

/** Calls the emergency number from the line, and expects the LAN's gateway to answer. */
async function callThroughGateway(): Promise<Call> {
  const mobile = site.nextMobile();
  const id = await site.patients.call('patients', EMERGENCY_NUMBER, mobile);
  const [farm, agent, answered] = await site.untilAnswered(site.lab.trunk, mobile);
  const call: Call = [
    [site.patients, 'patients', id, CARRIER_HZ],
    [farm, agent, answered, GATEWAY_HZ],
  ];
  await site.lab.waitForTwoWayAudio(...call);
  return call;
}

async function operate(action: 'promote' | 'failback'): Promise<void> {
  const logIn = (role: 'operations' | 'dutyManager') => PanelSession.logIn(site.box, DR_ADDRESSES.d, role);
  await operateDrSite(await logIn('operations'), await logIn('dutyManager'), action);
}

spec('a strict carrier on a dedicated line', { deadlineMs: 90_000 }, (it, before) => {
  const toForward: Call[] = [];

  before({ deadlineMs: 150_000 }, async (t) => {
    site = await LineSite.start(t, RELAXED_TIMERS);
    const address = LINE_CARRIER;
    carrier = await StrictCarrier.start(t, {
      namespace: site.namespace,
      address,
      patientsPort: PATIENTS_PORT,
    });
    await site.connect({ ...strictTrunk(address), id: 'main', drWay: 'overflow' }, PATIENTS_PORT, {
      address,
      port: 5060,
    });
  });

  for (const node of SITE_NODES)
    it(`connects calls in and out for agents at node ${node}`, async () => {
      for (const calls of [lasting, toForward]) {
        const extension = await site.staff(node);
        calls.push(await site.callIn());
        assert.is(calls.at(-1)?.[1][1], extension);
      }
      lasting.push(await site.callOut(await site.staff(node)));
    });

  it('completes an attended transfer whose consultation began on the other node', async () => {
    const extension = await site.staff('b');
    const [patient, [phones, , call]] = await site.callIn();
    assert.is(await phones.command({ do: 'hold', call, isHolding: true }), 200);
    const [doctor, [, , replaced]] = await site.callOut(extension);
    assert.is(await phones.command({ do: 'refer', call, to: site.nextMobile(), replaced }), 202);
    await site.lab.waitForTwoWayAudio(patient, doctor);
    await site.hangUp(doctor, patient);
  });

  it('forwards calls from both nodes', async () => {
    for (const call of toForward) {
      lasting.push(await forward(call));
      spare.push(call[1][1]);
    }
    lasting.push(await forward(await site.callOut(spare[1]!)));
  });

  it('passes the test call, whose SDP the carrier returns unchanged', async () => {
    const test = await site.box.requestCallControl('a', 'runTestCall', {
      number: EMERGENCY_NUMBER,
      trunk: 'main',
    });
    assert.is(test.outcome, 'ok');
  });

  it('offers the carrier no TCP port', async () => {
    const connect = (port: number): Promise<string> => {
      const target = `TCP:${LINE_ADDRESS}:${String(port)},connect-timeout=0.5`;
      return run(inNamespace(site.namespace, ['socat', '-u', 'OPEN:/dev/null', target]), { clock }).catch(
        String,
      );
    };
    for (const outcome of await Promise.all([22, 4001, 5060, 8443].map(connect)))
      assert.match(outcome, /timed out/);
  });

  it("moves the line, and no call, when the holder's cable fails", async () => {
    const holder = await site.untilRedundant();
    await site.box.network.setLinePort(holder, 'down');
    await expectService();
    await site.box.network.setLinePort(holder, 'up');
    assert.is(await site.untilRedundant(), partnerOf(holder));
  });

  for (const turn of ['one node', 'the other node'])
    it(`keeps every call through a power cut of ${turn} while it holds the line, and through the failback`, async () => {
      const holder = await site.untilRedundant();
      await site.box.kill(holder);
      await expectService();
      await site.box.powerOn(holder);
      assert.is(await site.untilRedundant(), partnerOf(holder));
      await expectService();
    });

  it('ends the calls from either side', async () => {
    for (const [index, [one, other]] of lasting.entries())
      await (index % 3 === 0 ? site.hangUp(other, one) : site.hangUp(one, other));
    for (const node of SITE_NODES) await site.lab.waitUntilIdle(node);
  });

  it("has sent everything from the line's address, with no address of the LAN, and nothing was refused", () => {
    const requests = carrier.requests();
    assert.equal([...new Set(requests.map(({ source }) => source))], [LINE_ADDRESS]);
    assert.equal(
      requests.filter(({ text }) => text.includes('10.77.0.')),
      [],
    );
    assert.equal(carrier.refusals(), []);
  });

  it('gives an emergency call to the partner while call control hangs', async () => {
    await whileFrozen('calls', ['a'], async () => {
      const call = await site.callIn(EMERGENCY_NUMBER);
      assert.is((await site.box.requestCallControl('b', 'status')).calls, 1);
      // Otherwise the patient would be called back, and keep a seat busy in the later cases.
      await site.lab.confirmConversations(['b']);
      await site.hangUp(...call);
    });
  });

  it('forwards an emergency to the LAN with audio while call control hangs on both nodes, and keeps it through a crash and a power cut', async () => {
    await openGateway('10.77.0.11');
    const [kept, [patient, gateway]] = await whileFrozen('calls', SITE_NODES, () =>
      Promise.all([callThroughGateway(), callThroughGateway()]),
    );
    await site.hangUp(gateway, patient);
    await site.box.killService('a', 'sip-engine');
    await site.untilRedundant();
    await site.lab.waitForTwoWayAudio(...kept);
    await site.box.kill('a');
    await site.lab.waitForTwoWayAudio(...kept);
    await site.box.powerOn('a');
    await site.untilRedundant();
    await site.lab.waitForTwoWayAudio(...kept);
    await site.hangUp(...kept);
  });

  it("forwards a phone's emergency from the second node to the line with audio", async () => {
    const own = {
      kind: 'static',
      host: LINE_CARRIER,
      port: 5090,
      line: LAB_LINE,
    } as const;
    const limits = { callerId: '+861065129000', callsMax: 30, drWay: 'manual', backupFor: 'main' } as const;
    const policy = { kind: 'answer', afterMs: 0 } as const;
    const server = { address: LINE_ADDRESS, port: 5060 };
    await site.patients.open({
      agent: 'rescue',
      address: LINE_CARRIER,
      port: 5090,
      hz: CARRIER_HZ,
      server,
      policy,
    });
    await site.saveTrunk({ id: 'rescue', allowedSources: [LINE_CARRIER], ...own, ...limits });
    await site.lab.trunk.command({ do: 'policy', agent: 'gateway', policy: { kind: 'refuse', status: 503 } });
    const extension = await site.staff('b', { hz: GATEWAY_HZ });
    await whileFrozen('calls', SITE_NODES, async () => {
      const phone: Party = [
        site.lab.phones,
        extension,
        await site.lab.phones.call(extension, '120'),
        GATEWAY_HZ,
      ];
      const rescue = await site.untilAnswered(site.patients, '120');
      await site.lab.waitForTwoWayAudio(phone, rescue);
      await site.hangUp(rescue, phone);
    });
  });

  it(
    "is promoted with the DR site's own line, and takes calls on it and on the backup trunk",
    { deadlineMs: 180_000 },
    async () => {
      const { box, lab, patients } = site;
      await run(
        inNamespace(site.namespace, ['ip', 'address', 'add', `${DR_LINE.carrier}/29`, 'dev', BRIDGE]),
        { clock },
      );
      const [server, policy] = [
        { address: DR_LINE.own, port: 5060 },
        { kind: 'answer', afterMs: 0 },
      ] as const;
      await patients.open({
        agent: 'dr',
        address: DR_LINE.carrier,
        port: 5060,
        hz: CARRIER_HZ,
        subscriber: DR_ACCOUNT,
        server,
        policy,
      });
      await site.saveTrunk({
        id: 'dr',
        kind: 'registering',
        host: DR_LINE.carrier,
        allowedSources: [DR_LINE.carrier],
        user: DR_ACCOUNT.username,
        password: DR_ACCOUNT.password,
        callerId: '+861065129000',
        callsMax: 30,
        drWay: 'registers',
        line: { port: LAB_LINE.port, address: `${DR_LINE.own}/29`, location: 'dr' },
      });
      await lab.trunk.command({ do: 'close', agent: 'gateway' });
      await openGateway(DR_ADDRESSES.d);
      const extension = await site.staff('a', { fallbacks: [{ address: DR_ADDRESSES.d, port: 5060 }] });
      await waitFor(
        'the DR node has the login',
        async () => {
          const rows = await lab.query(
            `SELECT 1 FROM seat_logins WHERE seat_id = 'seat-${extension}'`,
            'd' as 'a',
          );
          return rows.length > 0 || notYet(rows);
        },
        SLOW,
      );
      await Promise.all(SITE_NODES.map((node) => box.kill(node)));
      await operate('promote');

      await site.hangUp(...(await site.callIn(MAIN_NUMBER, 'dr')));
      // The outbound rule names the trunk whose cable ends at the lost site.
      const mobile = site.nextMobile();
      const id = await lab.phones.call(extension, mobile);
      const gateway = await site.untilAnswered(lab.trunk, mobile);
      await lab.hears(lab.phones, extension, id, GATEWAY_HZ);
      await site.hangUp(gateway, [lab.phones, extension, id, 0]);
    },
  );

  it("fails back, and the primary site's line carries calls again", { deadlineMs: 180_000 }, async () => {
    const registers = (): number => carrier.requests().filter(({ method }) => method === 'REGISTER').length;
    const before = registers();
    await Promise.all(SITE_NODES.map((node) => site.box.powerOn(node)));
    await waitFor(
      'a fenced node holds the line',
      async () => {
        const statuses = await Promise.all(SITE_NODES.map((node) => site.box.requestNode(node, 'status')));
        return (
          statuses.some(({ isFenced, lines = [] }) => isFenced && lines[0]?.isHeld === true) ||
          notYet(statuses)
        );
      },
      SLOW,
    );
    assert.is(registers(), before);
    await site.lab.trunk.command({ do: 'close', agent: 'gateway' });
    await openGateway('10.77.0.11');
    await operate('failback');
    await site.untilRedundant();
    for (const node of SITE_NODES) await site.hangUp(...(await site.callOut(await site.staff(node))));
    await site.hangUp(...(await site.callIn()));
  });
});
