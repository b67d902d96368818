/**
 * Tests TCP and TLS carriers that share one IP address: inbound and outbound calls, two-way audio, and attribution of
 * each call to the right trunk. A carrier with an untrusted certificate must receive no calls.
 */
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { CallLab, CARRIER_HZ, isOver, type Party, type Phone, rings } from '#test/support/box/call-lab.js';
import { makeTestBox, SERVICE_ADDRESSES, type TestBox } from '#test/support/box/test-box.js';
import { parseExampleCalls, plainTelephony } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { selfSigned } from '#test/unit/appliance/sip-engine/control/self-signed.js';

const CARRIERS = '10.77.0.20';
const PATIENT = '13800138000';
const MAIN = '01065129000';
const ACCOUNT = { username: '861065129001', password: 'of the carrier' };

/** Settings by trunk. Outbound calls are routed to each trunk by its area code. */
const WAYS = {
  main: { transport: 'tcp', port: 5060, areaCode: '20' },
  second: { transport: 'tcp', port: 5070, areaCode: '21' },
  backup: { transport: 'tls', port: 5061, areaCode: '22' },
  registered: { transport: 'tls', port: 5062, areaCode: '23' },
  stranger: { transport: 'tls', port: 5063, areaCode: '24' },
} as const;
type TrunkId = keyof typeof WAYS;
const TRUNK_IDS = Object.keys(WAYS) as TrunkId[];

function configs(passwordFile: string): CallConfigs {
  const site = parseSite(exampleSite());
  const example = parseExampleCalls(site, true);
  const outbound = TRUNK_IDS.map((id) => ({
    id,
    number: `+86${WAYS[id].areaCode}*`,
    trunkIds: [id],
  }));
  const routing = { ...example.routing, outbound };
  const telephony = plainTelephony() as { readonly trunks: readonly [object] };
  const trunks = TRUNK_IDS.map((id) => {
    const { transport, port } = WAYS[id];
    const registering = { kind: 'registering', user: ACCOUNT.username, passwordFile };
    const more = id === 'registered' ? registering : {};
    return { ...telephony.trunks[0], id, transport, port, optionsEverySeconds: 5, ...more };
  });
  const changed = { ...telephony, trunks, testCallsEverySeconds: 0 };
  return { routing, telephony: parseTelephony(changed, { routing, site }) };
}

interface TrunkSeen {
  readonly trunkId: TrunkId;
  readonly isUp?: boolean;
  readonly lastStatus: number;
  readonly isUntrusted: boolean;
  readonly registrations: readonly { readonly isRegistered: boolean }[];
}

interface Waiting {
  readonly arrivedWallMs: number;
  readonly callback?: { readonly number: string; readonly reason: string };
}

spec('carriers over TCP and TLS', { deadlineMs: 90_000 }, (it, before) => {
  let test: TestBox;
  let lab: CallLab;
  let seat: Phone;
  let openCarrier: (agent: TrunkId) => Promise<unknown>;

  before(async (t) => {
    const folder = makeFolder(t);
    await chmod(folder, 0o755);
    const [passwordFile, caFile] = [`${folder}/carrier.password`, `${folder}/carriers.pem`];
    const certificate = selfSigned(CARRIERS);
    await writeFile(passwordFile, ACCOUNT.password, { mode: 0o644 });
    await writeFile(caFile, certificate.cert, { mode: 0o644 });
    test = makeTestBox({
      calls: configs(passwordFile),
      mediaTimeoutSeconds: 10,
      node: { sipTls: { caFile } },
    });
    lab = await CallLab.start(t, test.box);
    openCarrier = (agent) => {
      const { transport: protocol, port } = WAYS[agent];
      const server = { address: SERVICE_ADDRESSES.a, port: protocol === 'tls' ? 5061 : 5060 };
      return lab.openCarrier({
        agent,
        protocol,
        port,
        server,
        certificate: agent === 'stranger' ? selfSigned(CARRIERS) : certificate,
        ...(agent === 'registered' ? { subscriber: { ...ACCOUNT, expiresSeconds: 60 } } : {}),
      });
    };
    for (const agent of TRUNK_IDS) await openCarrier(agent);
    seat = await lab.plugIn('8005');
    await lab.logIn(seat, '1005');
  });

  const external = (agent: string, id: string): Party => [lab.trunk, agent, id, CARRIER_HZ];
  const ours = (id: string): Party => [lab.phones, seat.extension, id, seat.hz];

  /** Returns the trunk to which call control attributes the only active call. */
  async function trunkOfCall(): Promise<string | undefined> {
    const [call] = await lab.request<readonly { caller: { trunkId?: string } }[]>('a', 'calls');
    return call?.caller.trunkId;
  }

  function untilSeen(
    trunkId: TrunkId,
    description: string,
    fits: (trunk: TrunkSeen) => boolean,
  ): Promise<unknown> {
    return waitFor(
      `${trunkId} ${description}`,
      async () => {
        const trunks = await lab.request<readonly TrunkSeen[]>('a', 'trunks');
        return trunks.some((trunk) => trunk.trunkId === trunkId && fits(trunk)) || notYet(trunks);
      },
      { deadlineMs: 20_000 },
    );
  }

  for (const agent of ['main', 'second', 'backup'] as const) {
    const name = `${agent}, over ${WAYS[agent].transport.toUpperCase()},`;

    it(`${name} delivers an inbound call that is held, resumed and ended`, async (t) => {
      t.defer(() => lab.reset([seat]));
      const patient = await lab.trunk.call(agent, MAIN, PATIENT);
      const { id } = await lab.until(lab.phones, seat.extension, undefined, rings, 'the seat rings');
      assert.is(await trunkOfCall(), agent);
      await lab.phones.command({ do: 'answer', call: id });
      await lab.waitForTwoWayAudio(external(agent, patient), ours(id));
      assert.is(await lab.phones.command({ do: 'hold', call: id, isHolding: true }), 200);
      await lab.hears(lab.trunk, agent, patient, 'music');
      assert.is(await lab.phones.command({ do: 'hold', call: id, isHolding: false }), 200);
      await lab.waitForTwoWayAudio(external(agent, patient), ours(id));
      await lab.trunk.command({ do: 'hangUp', call: patient });
      await lab.until(lab.phones, seat.extension, id, isOver, 'the call ends at the seat');
    });

    it(`${name} receives an agent's outbound call and puts it on hold`, async (t) => {
      t.defer(() => lab.reset([seat]));
      const id = await lab.phones.call(seat.extension, `0${WAYS[agent].areaCode}88880000`);
      const there = await lab.until(lab.trunk, agent, undefined, rings, 'the external number rings');
      await lab.trunk.command({ do: 'answer', call: there.id });
      await lab.waitForTwoWayAudio(ours(id), external(agent, there.id));
      assert.is(await lab.trunk.command({ do: 'hold', call: there.id, isHolding: true }), 200);
      await lab.hears(lab.phones, seat.extension, id, 'music');
      await lab.phones.command({ do: 'hangUp', call: id });
      await lab.until(lab.trunk, agent, there.id, isOver, 'the call ends at the carrier');
    });

    it(`${name} answers OPTIONS probes`, async () => {
      await untilSeen(agent, 'is up', ({ isUp, lastStatus }) => isUp === true && lastStatus === 200);
    });
  }

  it("call back a queued patient ahead of later callers when the carrier's connection is lost", async (t) => {
    t.defer(() => lab.reset([seat]));
    await lab.dialCode(seat, '*14');
    const patient = await lab.trunk.call('main', MAIN, PATIENT);
    await lab.hears(lab.trunk, 'main', patient, 'music');
    const [before] = await lab.request<readonly Waiting[]>('a', 'queue');
    await lab.trunk.command({ do: 'close', agent: 'main' });
    // The carrier returns with no knowledge of the call.
    await openCarrier('main');
    const later = await lab.trunk.call('main', MAIN, '13900139000');
    const first = await waitFor(
      'the queue entry has become a callback request',
      async () => {
        const [one] = await lab.request<readonly Waiting[]>('a', 'queue');
        return one?.callback === undefined ? notYet(one) : one;
      },
      { deadlineMs: 45_000 },
    );
    assert.equal([first.callback?.number, first.callback?.reason], [PATIENT, 'lost']);
    assert.is(first.arrivedWallMs, before?.arrivedWallMs);
    await lab.dialCode(seat, '*13');
    const { id } = await lab.until(lab.phones, seat.extension, undefined, rings, 'the seat rings');
    await lab.phones.command({ do: 'answer', call: id });
    const there = await lab.until(lab.trunk, 'main', undefined, rings, 'the patient is called');
    await lab.trunk.command({ do: 'answer', call: there.id });
    await lab.waitForTwoWayAudio(ours(id), external('main', there.id));
    for (const call of [there.id, later]) await lab.trunk.command({ do: 'hangUp', call });
    await lab.waitUntilIdle();
  });

  it('attribute a call to a registering trunk by the Contact that it targets', async (t) => {
    t.defer(() => lab.reset([seat]));
    await untilSeen('registered', 'has accepted the registration', ({ registrations }) =>
      registrations.some(({ isRegistered }) => isRegistered),
    );
    const to = `sip:${ACCOUNT.username}@${SERVICE_ADDRESSES.a}:5061;transport=tls`;
    // Send from another socket of the same carrier.
    const request = { agent: 'backup', to, dialled: MAIN, from: PATIENT };
    const patient = (await lab.trunk.command({ do: 'call', ...request })) as string;
    await lab.until(lab.phones, seat.extension, undefined, rings, 'the seat rings');
    assert.is(await trunkOfCall(), 'registered');
    await lab.trunk.command({ do: 'hangUp', call: patient });
  });

  it('receive no calls if their certificate is untrusted, and the reason is logged', async (t) => {
    t.defer(() => lab.reset([seat]));
    await untilSeen('stranger', 'is down', ({ isUp, isUntrusted }) => isUp === false && isUntrusted);
    const id = await lab.phones.call(seat.extension, `0${WAYS.stranger.areaCode}88880000`);
    await lab.until(lab.phones, seat.extension, id, isOver, 'the call is rejected');
    assert.equal(await lab.trunk.calls('stranger'), []);
    const log = await readFile(`${test.box.stateFolder}/a/log/sip-engine.log`, 'utf8');
    const line = log.split('\n').find((one) => one.includes('SIP server certificate is not trusted')) ?? '';
    assert.match(line, `${CARRIERS} ${String(WAYS.stranger.port)}`);
    assert.match(line, 'self-signed certificate');
  });

  it('leave one closed CDR for every call', async () => {
    // One inbound and one outbound call for each of the three trunks; the lost call, its callback and the later caller;
    // and one call for each of the last two carriers.
    await lab.closedRecords('', 11, 'a');
  });
});
