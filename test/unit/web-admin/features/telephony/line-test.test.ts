/** The line test's decisions, with a scripted carrier behind each of two nodes. */
import { LineTest } from '#appliance/call-control/diagnostics/line-test.js';
import type { DialResult } from '#appliance/call-control/diagnostics/model/outgoing-test.js';
import { TEST_KEYS } from '#appliance/call-control/diagnostics/model/test-protocol.js';
import { applianceErrors } from '#appliance/call-control/errors.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { faultsOf } from '#test/support/sip/line-steps.js';
import { assert, spec } from '#test/support/spec.js';
import { runLineTest } from '#web-admin/features/telephony/line-test/run-line-test.js';
import { TRUNK_PRESETS } from '#web-admin/features/telephony/trunks/model/presets.js';

interface Line {
  readonly trunk?: Partial<TelephonyTrunk>;
  readonly probeStatus?: number;
  readonly usedChannels?: number;
  /** Returns the expiry that the carrier grants to a node. */
  readonly register?: (node: string) => number;
  /** The nodes that can be asked. */
  readonly nodes?: readonly string[];
  /** Returns the call's result, or the status of a refusal. */
  readonly call?: (trunk: TelephonyTrunk, node: string, isForwarded: boolean) => DialResult | number;
}

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
const measured = { trunkId: 'main', keys: TEST_KEYS, countedMs: 2400, lossPercent: 0 };
const HEARD = { outcome: 'ok', status: undefined, returnedMs: 1 } as const;
const GOOD = { ...HEARD, measured };

const IMS = { ...TRUNK_PRESETS.ims, hasMobileZero: false, user: '+861065129000' };
const LINE = { port: 'eth1', address: '10.79.5.2/29' };

/** A carrier that keeps only the latest registration, and gives any other source this result. */
function oneContact(refusal: DialResult | number, isRefreshedFirst = false): Line {
  let bound = '';
  let calls = 0;
  return {
    trunk: IMS,
    register: (node) => {
      bound = node;
      return 600;
    },
    call: (_trunk, node) => {
      const isBound = node === bound || (isRefreshedFirst && calls === 0);
      calls += 1;
      return isBound ? GOOD : refusal;
    },
  };
}

async function test(line: Line) {
  const { trunk: changes, probeStatus = 200, usedChannels = 0, nodes = ['a', 'b'] } = line;
  const { call = () => GOOD, register = () => 600 } = line;
  const clock = new FakeClock();
  const trunk = { ...telephony.trunks[0]!, optionsEverySeconds: 30, ...changes };
  const on = (node: string) =>
    new LineTest({
      telephony: { trunks: [trunk] },
      control: {
        registrar: {
          findServiceRoute: () => undefined,
          renew: async () => [{ status: 200, expiresSeconds: register(node), sipCallId: 'id' }],
        },
        lines: { countLines: () => ({ used: usedChannels, ordinary: 10 }) },
        tests: {
          runForLine: async (tried, _number, dial) => {
            const result = call(tried, node, dial.forwardedFrom !== undefined);
            if (typeof result !== 'number') return result;
            dial.onLeg({ kind: 'failed', legId: 'test-0', status: result, refusal: {} });
            return { outcome: 'notAnswered', status: result, returnedMs: undefined };
          },
        },
      },
      signalling: { probe: async () => ({ status: probeStatus, isUntrusted: false }) },
      // The store is down.
      traces: { follow: () => undefined, flush: () => new Promise(() => undefined) },
      isAdmitted: () => true,
      nextId: () => 'test',
      clock,
    });
  const steps = runLineTest({
    trunk,
    nodes,
    homeNodeIds: ['a', 'b'],
    ask: (node, stage, trial) => on(node).run({ id: 'main', stage, ...(trial && { trial }) }),
    clock,
  });
  for (let second = 0; second < 20; second += 1) await clock.advance(1000);
  return steps;
}

const CASES: readonly (readonly [fault: string, Line])[] = [
  ['reachability noOptions', { probeStatus: 408 }],
  ['callOut lineFull', { usedChannels: 9 }],
  ['callOut password', { call: () => 407 }],
  ['callOut domain', { trunk: { domain: 'wrong.example' }, call: () => 404 }],
  ['callOut number national', { call: ({ numberFormat }) => (numberFormat === 'e164' ? 484 : GOOD) }],
  [
    'callOut forbidden nationalCallerId',
    { call: ({ callerIdFormat }) => (callerIdFormat === 'national' ? GOOD : 403) },
  ],
  ['callOut sourceAddress', { call: (_trunk, node) => (node === 'b' ? 403 : GOOD) }],
  ['registration notGranted', { trunk: IMS, register: () => 0 }],
  ['callOut nodeLeftOut B', { trunk: IMS, nodes: ['a'] }],
  ['callOut callerId account', { trunk: IMS, call: ({ ownCallerId }) => (ownCallerId ? GOOD : 403) }],
  ['callIn sourceNotAllowed 10.77.0.20', { trunk: { allowedSources: ['10.77.0.21'] }, call: () => 480 }],
  ['callIn otherTrunk backup', { call: () => ({ ...GOOD, measured: { ...measured, trunkId: 'backup' } }) }],
  ['audio noAudio', { call: () => ({ ...HEARD, outcome: 'silentIn' }) }],
  ['audio notMeasured', { call: () => HEARD }],
  [
    'forwarded forwardedCallerId hospital',
    // An announcement answers instead of a refusal.
    {
      call: (trunk, _node, isForwarded) =>
        isForwarded && trunk.forwardedCallerId !== 'hospital' ? { ...HEARD, outcome: 'notReturned' } : GOOD,
    },
  ],
];

spec('the line test of a pair', (it) => {
  for (const [fault, line] of CASES)
    it(`finds: ${fault}`, async () => assert.equal(faultsOf(await test(line)), [fault]));

  for (const [name, line] of [
    ['refuses the other node', oneContact(403)],
    ['answers the other node with 480', oneContact(480)],
    ['plays the other node an announcement', oneContact({ ...HEARD, outcome: 'notReturned' })],
    ['has just had a refresh from the first node', oneContact(403, true)],
  ] as const)
    it(`fails an IMS account whose carrier keeps one registration and ${name}`, async () =>
      assert.equal(faultsOf(await test(line)), ['callOut oneRegistration']));

  for (const [name, line] of [
    ['whose carrier keeps both registrations', { trunk: IMS }],
    ['on a dedicated line while a node is down', { trunk: { ...IMS, line: LINE }, nodes: ['a'] }],
  ] as const)
    it(`passes an IMS account ${name}`, async () =>
      assert.ok((await test(line)).every(({ state }) => state === 'passed')));

  for (const [status, fault, callCount] of [
    [407, 'callOut password', 1],
    [480, 'callIn notReturned', 3],
  ] as const)
    it(`does not blame the registration for one ${String(status)}`, async () => {
      let calls = 0;
      const steps = await test({ trunk: IMS, call: () => ((calls += 1) === 1 ? status : GOOD) });
      assert.equal([faultsOf(steps), calls], [[fault], callCount]);
    });

  it('waits for a scheduled test call, and names a partner that cannot test', async () => {
    let calls = 0;
    const steps = await test({
      call: (_trunk, node) => {
        if (node === 'b') throw new Error('unknown method');
        if ((calls += 1) < 3) throw applianceErrors.CALLS_TEST_IN_PROGRESS({});
        return GOOD;
      },
    });
    assert.equal(faultsOf(steps), ['callOut nodeLeftOut B']);
    assert.equal(
      steps.map(({ nodes }) => nodes.join('')),
      ['ab', 'ab', 'a', 'a', 'a', 'a', 'a'],
    );
  });
});
