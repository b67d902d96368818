/**
 * Both nodes of a pair are replaced, and the site then shrinks to one node, while a carrier that tries each address once keeps
 * calling. An emergency caller is waiting all the time, and two ordinary calls last from the first change to the last.
 */
import { FAILOVER_MS } from '#ops/softphone/server-list.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import {
  CARRIER_ADDRESS,
  clock,
  ContainerSite,
  ROUTER_ADDRESS,
  type BuiltPackage,
} from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { HeldCalls } from '#test/support/containers/held-calls.js';
import { ANSWERS, DR_NODE, Operator, PARTNER, SLOW } from '#test/support/containers/operator.js';
import { addAgents } from '#test/support/containers/telephones.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 600_000 };
const ADDRESSES = { a: '10.77.0.1', b: '10.77.0.2', d: '10.78.0.1' };
const SERVER = { address: ANSWERS.serviceAddress, port: 5060 };
const FALLBACKS = [PARTNER, DR_NODE].map(({ serviceAddress = '' }) => ({
  address: serviceAddress,
  port: 5060,
}));
const EMERGENCY_PHONES = ['8101', '8102', '8103'];
/** An emergency that is hung up within about 2 s is called back. */
const SLOW_ANSWER = { kind: 'answer', afterMs: 3000, hangUpAfterMs: 3500 } as const;
const CALL_PATH = ['sip-engine', 'calls', 'rtpengine', 'redis-own', 'recorder'];
const PATIENCE_MS = 45_000;
/** All agents are busy, so a caller hears ringback for 10 s, and the unattended emergency phones ring after 15 s. */
const EMERGENCY_INTERVAL_MS = 8000;

type HostId = keyof typeof ADDRESSES;

/** Returns what the caller has missed, if anything. */
function findComplaint({ times, status, audio }: CallReport, isEmergency: boolean): string | undefined {
  if (status !== 200) return `status ${String(status)}`;
  if (audio.received === 0) return 'no audio';
  const silenceMs = (times.ringing ?? times.up ?? 0) - (times.invite ?? 0);
  if (isEmergency && times.ringing === undefined) return 'no ringback';
  return silenceMs < scaledMs(FAILOVER_MS) ? undefined : `silence for ${silenceMs.toFixed(0)} ms`;
}

spec('a site whose machines change under calls', (it, before) => {
  const machines = {} as Record<HostId, Container>;
  let site: ContainerSite;
  let built: BuiltPackage;
  let farm: UaFarm;
  let operator: Operator;
  let held: HeldCalls;
  let callCount = 0;

  /** An emergency must reach a phone, which ends it. Any other caller hangs up in the menu. */
  async function dial(isEmergency: boolean): Promise<string | undefined> {
    callCount += 1;
    const caller = String(13_820_000_000 + callCount);
    const number = isEmergency ? '+861065120120' : '+861065129000';
    const dialled = `${number} at ${new Date().toTimeString().slice(0, 8)}`;
    const call = await farm.call('carrier', number, `+86${caller}`);
    const isFinished = async () => {
      const { progress, audio } = await farm.report(call);
      return progress === 'over' || (!isEmergency && progress === 'up' && audio.received > 0);
    };
    await waitFor('the call is finished', isFinished, { deadlineMs: PATIENCE_MS, intervalMs: 200 }).catch(
      String,
    );
    const isHeard = (leg: CallReport): boolean =>
      leg.isIncoming && leg.caller.endsWith(caller) && leg.endedBy === 'us' && leg.audio.received > 0;
    const isServed = !isEmergency || (await farm.allCalls()).some(isHeard);
    const complaint = isServed
      ? findComplaint(await farm.report(call), isEmergency)
      : 'no whole conversation';
    await farm.command({ do: 'hangUp', call }).catch(String);
    return complaint && `${dialled}: ${complaint}`;
  }

  async function underCalls(work: () => Promise<unknown>): Promise<void> {
    const done = new AbortController();
    const keepDialling = async (isEmergency: boolean) => {
      const results = [];
      while (!done.signal.aborted) {
        results.push(dial(isEmergency));
        await clock.sleep(isEmergency ? EMERGENCY_INTERVAL_MS : 1500);
      }
      return Promise.all(results);
    };
    const [emergencies, others] = await Promise.all([
      keepDialling(true),
      keepDialling(false),
      work().finally(() => done.abort()),
    ]);
    process.stdout.write(`${String(emergencies.length)} emergency calls, ${String(others.length)} others\n`);
    assert.equal([...emergencies, ...others].filter(Boolean), []);
    assert.is(await held.countDropped(), 0);
  }

  const listProcesses = (hostId: HostId): Promise<string> =>
    machines[hostId].run(
      `systemctl show -p MainPID ${CALL_PATH.map((name) => `wardline-${name}`).join(' ')}`,
    );

  /** As the guide says, a node that still works gives its address away before it is switched off. */
  async function switchOff(hostId: 'a' | 'b'): Promise<void> {
    const hasMoved = async () => {
      const { addresses } = await operator.call('GET /api/live');
      const left = addresses.filter(({ holder }) => holder === hostId);
      for (const { homeNodeId } of left)
        await operator.call(
          'POST /api/addresses/:homeNodeId/move',
          { to: hostId === 'a' ? 'b' : 'a' },
          homeNodeId,
        );
      return left.length === 0 || notYet(addresses);
    };
    await waitFor('the partner has both addresses', hasMoved, SLOW);
    await machines[hostId].powerOff();
  }

  async function replace(hostId: 'a' | 'b', partnerId: 'a' | 'b'): Promise<void> {
    const oldKeys = await machines[hostId].run('cat /etc/wardline/live-state-*.pem');
    const readProcesses = () => Promise.all([listProcesses(partnerId), listProcesses('d')]);
    const processes = await readProcesses();
    operator = await operator.logInAt(ADDRESSES[partnerId]);
    await switchOff(hostId);
    machines[hostId] = await site.addMachine(`${hostId}2`, ADDRESSES[hostId], built);
    await underCalls(() => operator.join(machines[hostId], { kind: 'replacement', hostId }));
    assert.equal(await readProcesses(), processes);

    // The old machine's disk, at the only address that the partner's firewall admits.
    await machines[hostId].run('cat > /tmp/old.pem', oldKeys);
    await machines[hostId].run('cat /etc/wardline/live-state-*.pem > /tmp/new.pem');
    const ping = (file: string) =>
      machines[hostId].run(
        `redis-cli -h ${ADDRESSES[partnerId]} -p 6381 --tls --insecure --cert ${file} --key ${file} ping 2>&1; true`,
      );
    assert.match(await ping('/tmp/new.pem'), /NOAUTH/);
    assert.not.match(await ping('/tmp/old.pem'), /NOAUTH/);
  }

  async function pass(start: () => Promise<{ readonly operationId: string }>): Promise<void> {
    const { operationId } = await waitFor('the operation starts', start, SLOW);
    const { state, steps } = await operator.waitForOperation(operationId);
    assert.is(state, 'passed', JSON.stringify(steps));
  }

  const remove = (hostId: HostId): Promise<void> =>
    pass(() => operator.call('POST /api/membership/removals', { hostId, acceptsLoss: true }));

  async function waitForAlarms(wanted: readonly string[]): Promise<void> {
    const codes = ['restartDue', 'noRedundancy', 'notReplicated', 'notHeld'];
    const probe = async () => {
      const { alarms } = await operator.call('GET /api/live');
      const raised = alarms.map(({ code }) => code).filter((code) => codes.includes(code));
      return raised.join() === wanted.join() || notYet(alarms);
    };
    await waitFor(`the alarms are [${wanted.join()}]`, probe, SLOW);
  }

  before({ deadlineMs: 900_000 }, async (t) => {
    site = await ContainerSite.start();
    t.defer(() => site.stop());
    built = await site.buildPackage();
    farm = await UaFarm.start(site.router, clock);
    t.defer(() => farm.stop());
    const carrier = { agent: 'carrier', address: CARRIER_ADDRESS, port: 5060 };
    await farm.open({ ...carrier, server: SERVER, fallbacks: FALLBACKS, policy: SLOW_ANSWER });
    for (const hostId of ['a', 'b', 'd'] as const)
      machines[hostId] = await site.addMachine(hostId, ADDRESSES[hostId], built);
    operator = await Operator.initialise(site, machines.a);
    await operator.join(machines.b, PARTNER);
    await operator.join(machines.d, DR_NODE);
    held = new HeldCalls(farm, operator, await addAgents(farm, operator, 2), 2);
    for (const extension of EMERGENCY_PHONES) {
      const phone = { extension, media: 'rtp', departments: ['emergency'], takesEmergencies: true };
      const { user, password } = await operator.call('POST /api/phones', phone);
      const login = { agent: extension, user, password: password ?? '' };
      await farm.open({ ...login, address: ROUTER_ADDRESS, server: SERVER, policy: SLOW_ANSWER });
      const isRegistered = async () => (await farm.register(extension, 3600)) === 200;
      await waitFor('the phone is registered', isRegistered, SLOW);
    }
    await held.dial();
  });

  it('replaces node A', LONG, () => replace('a', 'b'));

  it('replaces node B', LONG, () => replace('b', 'a'));

  it('removes the DR node, and restarts the partners in turn', LONG, async () => {
    const processes = await listProcesses('a');
    await machines.d.powerOff();
    await underCalls(() => remove('d'));
    assert.not.equal(await listProcesses('a'), processes);
    await waitForAlarms([]);
  });

  it('removes a partner, and asks for the restart of the last node', LONG, async () => {
    await switchOff('b');
    await underCalls(() => remove('b'));
    await waitForAlarms(['restartDue']);
  });

  it('gives up the former service address with that restart', LONG, async () => {
    await held.hangUp();
    const body = { scope: 'services', acceptsRisks: true };
    await pass(() => operator.call('POST /api/nodes/:node/restart', body, 'a'));
    await waitForAlarms([]);
    assert.not.match(await machines.a.run('ip -o address'), PARTNER.serviceAddress ?? '');
    assert.is(await machines.a.run('systemctl is-active wardline-keepalived; true'), 'inactive\n');
    assert.is(await dial(false), undefined);
  });
});
