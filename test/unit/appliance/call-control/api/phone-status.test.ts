import { RefusedCalls } from '#appliance/call-control/agents/refused-calls.js';
import type { DeviceParts } from '#appliance/call-control/api/device-methods.js';
import { phoneAlarms, readPhoneStatus } from '#appliance/call-control/api/phone-status.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const SEAT = 'seat-8005';
const ADDRESS = '10.77.0.105';

function open() {
  const clock = new FakeClock();
  const node = new FakeCallNode('a', clock);
  const { control, telephony } = node;
  const ofEngine = { reason: 'password', address: ADDRESS, atWallMs: clock.wallMs() };
  const sources = [{ reason: 'notTls', address: ADDRESS, atWallMs: clock.wallMs() }];
  const phoneMonitor = {
    hasAddress: true,
    cutOffSeatIds: [] as string[],
    findRespondedWallMs: (): number | undefined => undefined,
  };
  const parts = {
    control,
    runtimeConfig: { telephony },
    phoneMonitor,
    refusedCalls: new RefusedCalls({ events: control.events, seats: control.seats, clock }),
    askEngine: async (method: string) => (method === 'sourceProblems' ? sources : [['8005', ofEngine]]),
    clock,
  } as unknown as DeviceParts;
  let cseq = 0;
  const register = (expiresSeconds: number, aor = '8005', protocol = 'udp'): void => {
    control.sip.onRegister({
      user: '8005',
      aor,
      isRemoveAll: false,
      sipCallId: 'r',
      cseq: (cseq += 1),
      source: { address: ADDRESS, port: 5060, protocol },
      userAgent: 'Fanvil X3U 2.4.5',
      contacts: [{ uri: `sip:8005@${ADDRESS}`, expiresSeconds, instance: undefined, regId: undefined }],
    });
  };
  const read = () => readPhoneStatus(parts);
  const report = async () => (await read()).phones![SEAT]!;
  return { clock, node, parts, ofEngine, sources, phoneMonitor, register, read, report };
}

spec("a node's report about a phone", (it) => {
  it('has the later of the refusals of the engine and of call control, for a week', async () => {
    const { clock, ofEngine, register, read } = open();
    const reasonAfter = async (aor: string, expiresSeconds: number) => {
      await clock.advance(1);
      register(expiresSeconds, aor);
      return (await read()).refusals?.[SEAT]?.reason;
    };

    assert.is(await reasonAfter('8005', 5), 'expiry');
    assert.is(await reasonAfter('8005', 90), 'password');
    ofEngine.atWallMs -= 7 * DAY_MS;
    assert.is(await reasonAfter('8005', 90), undefined);
    assert.is(await reasonAfter('8006', 90), 'otherSeat');
  });

  it('has the time of its last response, and tells silence from a closed connection', async () => {
    const { node, phoneMonitor, register, report } = open();
    const { registrar } = node.control.seats;
    register(60, '8005', 'tls');
    phoneMonitor.findRespondedWallMs = () => 1234;
    const stateWith = async (isSilent: boolean) => {
      registrar.setHealth(registrar.list(false)[0]!, { isDisconnected: true, isSilent });
      return (await report()).registrations.map(({ state, respondedWallMs }) => [state, respondedWallMs]);
    };
    assert.equal(await stateWith(false), [['disconnected', 1234]]);
    assert.equal(await stateWith(true), [['silent', 1234]]);
  });

  it('has the address, the model and the last registration, also after that has expired', async () => {
    const { clock, register, report } = open();
    register(60);
    await clock.advance(30_000);
    register(60);
    const last = {
      address: ADDRESS,
      transport: 'udp',
      userAgent: 'Fanvil X3U 2.4.5',
      registeredWallMs: clock.wallMs(),
    };
    assert.equal((await report()).registrations, [{ ...last, state: 'usable' }]);
    await clock.advance(80_000);
    assert.equal((await report()).registrations, [{ ...last, state: 'ended' }]);
  });

  it('has no usable registration at a node that has lost its address', async () => {
    const { phoneMonitor, register, report } = open();
    register(60);
    phoneMonitor.hasAddress = false;
    assert.equal((await report()).registrations, []);
  });

  it('names a phone that is cut off, also in an alarm', async () => {
    const { parts, phoneMonitor, report } = open();
    assert.equal(phoneAlarms(parts), []);
    phoneMonitor.cutOffSeatIds = [SEAT];
    assert.equal(
      [(await report()).isCutOff, phoneAlarms(parts)],
      [true, [{ code: 'phonesCutOff', detail: '8005' }]],
    );
  });

  it('has a call that the phone refused without ringing, but not one that the agent declined', async () => {
    for (const hasRung of [false, true]) {
      const { clock, node, register, report } = open();
      register(60);
      node.register('8006');
      const legId = `${node.calls('8006', '8005')}-1`;
      await clock.advance(10);
      if (hasRung) node.control.sip.onLeg({ kind: 'ringing', legId });
      node.control.sip.onLeg({ kind: 'failed', legId, status: 486 });
      const { refusedCall, rungWallMs } = await report();
      assert.equal(
        [refusedCall?.status, rungWallMs],
        hasRung ? [undefined, clock.wallMs()] : [486, undefined],
      );
    }
  });

  it('lists the devices that have failed to connect for a day', async () => {
    const { sources, read } = open();
    assert.is((await read()).sources?.length, 1);
    sources[0]!.atWallMs -= DAY_MS + 1;
    assert.equal((await read()).sources, []);
  });
});
