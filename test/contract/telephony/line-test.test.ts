/** "Test this line" against the strict carrier, with a real SIP engine and a real rtpengine. */
import { LineTest } from '#appliance/call-control/diagnostics/line-test.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { HostedAgents } from '#ops/softphone/hosted-agents.js';
import type { HostPort } from '#ops/softphone/sip-wire.js';
import type { Policy } from '#ops/softphone/user-agent.js';
import { IMS_CARRIER, imsTrunk } from '#ops/tooling/lab/reference-carrier.js';
import { LabClock } from '#test/support/media-lab/media-lab.js';
import { SipLab } from '#test/support/media-lab/sip-lab.js';
import { faultsOf } from '#test/support/sip/line-steps.js';
import { assert, spec } from '#test/support/spec.js';
import { runLineTest } from '#web-admin/features/telephony/line-test/run-line-test.js';

interface Planted {
  readonly trunk?: Partial<TelephonyTrunk>;
  readonly policy?: Policy;
  readonly isFirewalled?: boolean;
}

const address = '127.0.0.1';
const { policy: loop } = IMS_CARRIER;
const CASES: readonly (readonly [string, Planted, ...faults: string[]])[] = [
  ['a wrong password', { trunk: { password: 'mistyped' } }, 'registration password'],
  ['a wrong domain', { trunk: { domain: 'carrier.example' } }, 'registration domain'],
  ['a foreign caller ID', { trunk: { callerId: '+861088880000' } }, 'callOut callerId account'],
  ['a number that cannot call itself', { policy: { kind: 'refuse', status: 486 } }, 'callIn notReturned'],
  [
    'blocked audio',
    { policy: { ...loop, deafness: 'toCaller' }, isFirewalled: true },
    `audio mediaNotAllowed ${address}`,
  ],
  ['10 % loss', { policy: { ...loop, loseEvery: 10 } }, 'audio packetLoss'],
  [
    'lost keys and a screened forwarded call',
    { trunk: { forwardedCallerId: 'caller' }, policy: { ...loop, dropsKeys: true } },
    'keys keysLost',
    'forwarded forwardedCallerId diversion',
  ],
  ['no fault on a line that removes the mark', { policy: { ...loop, keepsMark: false } }],
];

spec('a line test', { deadlineMs: 60_000 }, (it, before) => {
  const clock = new LabClock();
  let lab: SipLab;
  let carrier: HostedAgents;
  let port: number;
  let ids = 0;

  before(async (t) => {
    lab = await SipLab.open(t);
    carrier = new HostedAgents({ clock, rng: t.rng, onEvent: () => undefined });
    t.defer(() => {
      carrier.close();
      clock.stop();
    });
    const server = { address, port: lab.daemons.engine.at().port };
    ({ port } = (await carrier.execute({
      ...IMS_CARRIER,
      do: 'open',
      agent: 'ims',
      address,
      server,
    })) as HostPort);
  });

  for (const [name, { trunk: changes, policy = loop, isFirewalled = false }, ...faults] of CASES)
    it(`names ${name}`, async () => {
      await carrier.execute({ do: 'policy', agent: 'ims', policy });
      lab.setTrunk({ ...imsTrunk(address, port), ...changes });
      const { control, signalling, telephony } = lab.process;
      const test = new LineTest({
        control,
        signalling,
        telephony,
        traces: { follow: () => undefined, flush: () => Promise.resolve() },
        isAdmitted: () => !isFirewalled,
        nextId: () => `test${(ids += 1)}`,
        clock,
      });
      const steps = await runLineTest({
        trunk: telephony.trunks[0]!,
        nodes: ['a'],
        homeNodeIds: ['a'],
        ask: (_node, stage, trial) => test.run({ id: 'main', stage, ...(trial && { trial }) }),
        clock,
      });

      assert.equal(faultsOf(steps), faults);
      assert.is(
        steps.every(({ state }) => state === 'passed'),
        faults.length === 0,
      );
      assert.is(control.calls.opened, 0, 'no test call was routed like a patient');
      const { diagnosis, lossPercent = 0 } = steps.find(({ step }) => step === 'audio')!;
      assert.ok(Math.abs(lossPercent - (diagnosis === 'packetLoss' ? 10 : 0)) <= 2, `${lossPercent} % lost`);
    });
});
