/** Tests how a leg's end is classified: a deliberate hang-up, or a lost line, which leads to a callback. */
import type { LegEvent, SignallingListener } from '#appliance/call-control/ports/signalling-port.js';
import { DrachtioSignalling } from '#appliance/call-control/signalling/drachtio-signalling.js';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { EngineProcess } from '#test/support/sip/engine-process.js';
import { RawDialog } from '#test/support/sip/raw-dialog.js';
import { RawSipPeer } from '#test/support/sip/raw-sip-peer.js';
import { sdp } from '#test/support/sip/sip-text.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** A stand-in for call control that only records events. */
class Listener implements SignallingListener {
  readonly events: LegEvent[] = [];
  /** Leg IDs by Call-ID. */
  readonly legs = new Map<string, string>();
  isConnected = false;
  #calls = 0;

  callIdFor(): string {
    return `c${String((this.#calls += 1))}`;
  }

  onIncoming({ sipCallId, legId }: Parameters<SignallingListener['onIncoming']>[0]): void {
    this.legs.set(sipCallId, legId);
  }

  onLeg(event: LegEvent): void {
    this.events.push(event);
  }

  onEngine(isConnected: boolean): void {
    this.isConnected = isConnected;
  }

  credentialsFor = (): undefined => undefined;
  onOfferAsked = (ours: string): string => ours;
  onRenegotiation = (): Promise<{ status: number }> => Promise.resolve({ status: 488 });
  onReferral = (): number => 603;
  onRegister = (): { status: number; contacts: [] } => ({ status: 403, contacts: [] });
  onSubscribe = (): number => 403;
  answerNode = (): undefined => undefined;
  onSubscribed = (): void => undefined;
  onRefreshed = (): void => undefined;
  onUnsubscribed = (): void => undefined;
}

spec('classification of an ended caller leg', { deadlineMs: 30_000 }, (it, before) => {
  const listener = new Listener();
  let engine: EngineProcess;
  let signalling: DrachtioSignalling;
  let peer: RawSipPeer;

  before(async (t) => {
    const config = { limits: { trustedSources: ['127.0.0.0/8'] }, timers: { t1Ms: 50 } };
    engine = await EngineProcess.start({ config });
    t.defer(() => engine.kill());
    const { address: host, port } = engine.control;
    const log = openLog({ name: 'test', level: 'silent' });
    signalling = new DrachtioSignalling({ host, port, secret: engine.secret, clock: new RealClock(), log });
    signalling.start(listener);
    t.defer(() => {
      signalling.stop();
    });
    peer = await RawSipPeer.open();
    t.defer(() => peer.close());
    await waitFor('call control is connected', () => listener.isConnected);
  });

  const legOf = ({ callId }: RawDialog): Promise<string> =>
    waitFor('the INVITE is reported', () => listener.legs.get(callId) ?? notYet('nobody'));
  const endOf = (legId: string): Promise<Extract<LegEvent, { kind: 'ended' }>> =>
    waitFor('the leg has ended', () => {
      const event = listener.events.find((one) => one.legId === legId && one.kind === 'ended');
      return event?.kind === 'ended' ? event : notYet(listener.events);
    });

  async function talk(isAckLost = false): Promise<{ readonly caller: RawDialog; readonly legId: string }> {
    const caller = RawDialog.calling({ peer, engine: engine.at() });
    const invite = caller.invite();
    const legId = await legOf(caller);
    assert.ok(await signalling.answer(legId, sdp()));
    caller.learn(await caller.response(invite, 200));
    if (!isAckLost) caller.ack(invite);
    return { caller, legId };
  }

  it('treats a plain BYE as a hang-up', async () => {
    const { caller, legId } = await talk();
    await caller.exchange('BYE', 200);
    assert.not.ok((await endOf(legId)).isLost);
  });

  it('treats a BYE for an expired session timer as a lost line', async () => {
    const { caller, legId } = await talk();
    const reason = ['Reason', 'SIP;cause=408;text="Session timer expired"'] as const;
    await caller.exchange('BYE', 200, { headers: [reason] });
    assert.ok((await endOf(legId)).isLost);
  });

  it('puts a BYE down to the network unless each of its Reason headers has a normal cause', async () => {
    for (const [isByNetwork, ...reasons] of [
      [false],
      [false, 'Q.850;cause=16;text="Normal call clearing"'],
      [true, 'Q.850;cause=41'],
      [true, 'Q.850;cause=38'],
      [true, 'Q.850;cause=16', 'SIP;cause=503'],
    ] as const) {
      const { caller, legId } = await talk();
      await caller.exchange('BYE', 200, { headers: reasons.map((reason) => ['Reason', reason] as const) });
      assert.is((await endOf(legId)).by, isByNetwork ? 'network' : 'party', reasons.join());
    }
  });

  it("puts the engine's BYE for a lost ACK down to Wardline despite its normal cause, and spares a kept leg", async () => {
    const kept = await talk(true);
    signalling.keepDialog(kept.legId);
    const { by, isLost, text } = await endOf((await talk(true)).legId);
    assert.equal([by, isLost, text], ['wardline', true, 'SIP;cause=200;text="ACK timeout"']);
    await kept.caller.exchange('BYE', 200);
    assert.is((await endOf(kept.legId)).by, 'party');
  });

  it('treats a 408 response to a re-INVITE as a lost line, unless the leg is kept', async () => {
    for (const isKept of [false, true]) {
      const { caller, legId } = await talk();
      if (isKept) signalling.keepDialog(legId);
      const asked = signalling.renegotiate(legId, sdp()).catch(() => 'refused');
      caller.answer(await caller.incoming('INVITE'), 408);
      assert.is(await asked, 'refused');
      if (isKept) await caller.exchange('BYE', 200);
      assert.is((await endOf(legId)).by, isKept ? 'party' : 'network');
    }
  });

  it('treats a 481 response to a re-INVITE as a lost line', async () => {
    const { caller, legId } = await talk();
    const asked = signalling.renegotiate(legId, sdp()).catch(() => 'refused');
    caller.answer(await caller.incoming('INVITE'), 481);
    assert.is(await asked, 'refused');
    assert.ok((await endOf(legId)).isLost);
  });

  it('does not treat an unanswered leg that disappears in a SIP engine crash as a lost line', async () => {
    const caller = RawDialog.calling({ peer, engine: engine.at() });
    caller.invite();
    const legId = await legOf(caller);
    const { address, port } = engine.control;
    await engine.kill();
    engine = await EngineProcess.start({ control: `${address}:${String(port)}` });
    assert.not.ok((await endOf(legId)).isLost);
  });
});
