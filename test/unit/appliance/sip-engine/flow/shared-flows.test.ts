/** Tests that the engine of node B reaches a phone that is registered only at node A (ADR 180). */
import type { FlowMessage } from '#appliance/sip-engine/flow/shared-flows.js';
import type { SipFlow } from '#appliance/sip-engine/transport/sip-flow.js';
import { FakeClock } from '#cluster/base/clock.js';
import { FakeContinuity } from '#test/support/fakes/fake-continuity.js';
import { assert, spec } from '#test/support/spec.js';
import { ADDRESS_A, ADDRESS_B, EngineBench, SDP } from '../engine/engine-bench.js';
import type { VirtualApplication } from '../engine/virtual-application.js';
import type { VirtualPhone } from '../engine/virtual-phone.js';

type NodeId = 'a' | 'b';

const APPLICATION = { tags: ['desk'], routes: ['invite', 'register'] };
const CONNECTION = { protocol: 'tcp', connectionId: 7, remotePort: 41_000 } as const;
/** Nothing listens at the phone's Contact, so only the flow that it has opened reaches it. */
const FLOWS = { 'a connection': CONNECTION, 'UDP behind NAT': { remotePort: 41_000 } } as const;

class Pair {
  readonly clock = new FakeClock();
  readonly holders: Record<string, NodeId> = { [ADDRESS_A]: 'a', [ADDRESS_B]: 'b' };
  readonly stores = FakeContinuity.pair(this.clock);
  readonly a = this.#open('a', 'b');
  readonly b = this.#open('b', 'a');
  readonly apps = { a: this.a.application(APPLICATION), b: this.b.application(APPLICATION) };
  #isUp = true;

  setLink(isUp: boolean): void {
    this.#isUp = isUp;
    for (const { engine } of [this.a, this.b])
      if (isUp) engine.sharedFlows.onLinkUp();
      else engine.sharedFlows.onLinkDown();
  }

  async register(node: NodeId, flow: Partial<SipFlow>, expires = '300'): Promise<VirtualPhone> {
    const phone = this[node].phone('tina', 80, flow);
    phone.call().request('REGISTER', { contact: `<${uriOf(phone)}>`, headers: { Expires: expires } });
    this.apps[node].answer('REGISTER', 200);
    await this.settle();
    phone.take();
    return phone;
  }

  /** Calls the phone from address B, wherever that is. */
  async ring(phone: VirtualPhone, app: VirtualApplication = this.apps.b): Promise<void> {
    app.request(`INVITE ${uriOf(phone)}`, { 'X-Send-From': ADDRESS_B }, SDP);
    await this.settle();
  }

  async connect(phone: VirtualPhone, app: VirtualApplication = this.apps.b) {
    await this.ring(phone, app);
    const invite = phone.last('INVITE');
    const call = phone.call(invite);
    call.respond(invite, 200, { body: SDP, contact: `<${uriOf(phone)}>` });
    await this.settle();
    const { dialogId } = app.last('200 INVITE');
    app.requestInDialog(dialogId, 'ACK');
    await this.settle();
    return { call, dialogId };
  }

  settle(): Promise<void> {
    return this.clock.advance(50);
  }

  #open(node: NodeId, partner: NodeId): EngineBench {
    const send = (message: FlowMessage): boolean => {
      const text = JSON.stringify(message);
      if (!this.#isUp) return false;
      this.clock.schedule(1, () => {
        if (this.#isUp) this[partner].engine.sharedFlows.onLinkMessage(JSON.parse(text) as FlowMessage);
      });
      return true;
    };
    const bench = new EngineBench({
      clock: this.clock,
      seed: node,
      continuity: this.stores[node === 'a' ? 0 : 1],
      isHeld: (address) => this.holders[address] === node,
      flowLink: { send },
    });
    bench.isDown = ({ isReliable, connectionId = -1, localAddress }) =>
      this.holders[localAddress] !== node || (isReliable && !bench.connections.has(connectionId));
    return bench;
  }
}

function uriOf({ flow }: VirtualPhone): string {
  return `sip:tina@192.168.1.7:5060${flow.isReliable ? ';transport=tcp' : ''}`;
}

for (const [name, flow] of Object.entries(FLOWS))
  spec(`a phone that is registered only at node A, over ${name}`, (it) => {
    it("is called by node B on its own flow, and sees B's address in the dialog", async () => {
      const pair = new Pair();
      const phone = await pair.register('a', flow);
      const { dialogId } = await pair.connect(phone);
      pair.apps.b.requestInDialog(dialogId, 'BYE');
      await pair.settle();
      assert.is(phone.take(), 'INVITE, ACK, BYE');
      assert.match(phone.last('INVITE').header('Contact') ?? '', ADDRESS_B);
      assert.equal(new Set(pair.a.sent.map((sent) => sent.flow.localAddress)), new Set([ADDRESS_A]));
      assert.equal(pair.b.sent, []);
      assert.is(pair.apps.a.take(), 'REGISTER, sent 200 REGISTER');
    });

    it('holds and ends the call with requests that it sends to node A', async () => {
      const pair = new Pair();
      const phone = await pair.register('a', flow);
      const { call } = await pair.connect(phone);
      pair.apps.b.take();
      call.invite();
      await pair.settle();
      pair.apps.b.answer('INVITE', 200, {}, SDP);
      await pair.settle();
      call.ack(phone.last('200 INVITE'));
      call.request('BYE');
      await pair.settle();
      pair.apps.b.answer('BYE', 200);
      await pair.settle();
      assert.is(pair.apps.b.take(), 'INVITE, sent 200 INVITE, ACK, BYE, sent 200 BYE');
      assert.ok(phone.take().endsWith('200 INVITE, 200 BYE'));
    });

    it('stops ringing when node B cancels', async () => {
      const pair = new Pair();
      const phone = await pair.register('a', flow);
      await pair.ring(phone);
      const invite = phone.last('INVITE');
      const call = phone.call(invite);
      call.respond(invite, 180);
      await pair.settle();
      pair.apps.b.cancel(pair.apps.b.last('sent INVITE').transactionId);
      await pair.settle();
      call.respond(phone.last('CANCEL'), 200);
      call.respond(invite, 487);
      await pair.settle();
      assert.is(phone.take(), 'INVITE, CANCEL, ACK');
    });

    it('keeps its call when node B fails', async () => {
      const pair = new Pair();
      const phone = await pair.register('a', flow);
      const { dialogId } = await pair.connect(phone);
      pair.setLink(false);
      pair.holders[ADDRESS_B] = 'a';
      await Promise.all([pair.a.engine.takeOver('b', 1), pair.settle()]);
      pair.apps.a.requestInDialog(dialogId, 'BYE');
      assert.is(phone.take(), 'INVITE, ACK, BYE');
      assert.is(pair.a.sent.at(-1)?.flow.localAddress, ADDRESS_A);
    });

    it('keeps its call when node A fails, once it has registered again', async () => {
      const pair = new Pair();
      const { dialogId } = await pair.connect(await pair.register('a', flow));
      pair.setLink(false);
      pair.holders[ADDRESS_A] = 'b';
      const phone = await pair.register('b', 'connectionId' in flow ? { ...flow, connectionId: 8 } : flow);
      pair.apps.b.requestInDialog(dialogId, 'BYE');
      assert.is(phone.take(), 'BYE');
      assert.is(pair.b.sent.at(-1)?.flow.localAddress, ADDRESS_A);
    });

    it('keeps a call of address B that began on node A, when that address fails back', async () => {
      const pair = new Pair();
      pair.holders[ADDRESS_B] = 'a';
      const phone = await pair.register('a', flow);
      const { dialogId } = await pair.connect(phone, pair.apps.a);
      pair.holders[ADDRESS_B] = 'b';
      const [{ dialogs }] = await Promise.all([pair.b.engine.takeOver('b', 1), pair.settle()]);
      assert.is(dialogs, 1);
      pair.apps.b.requestInDialog(dialogId, 'BYE');
      await pair.settle();
      assert.is(phone.take(), 'INVITE, ACK, BYE');
    });
  });

spec("the partner's flows", (it) => {
  it('are not used for a phone that also has a flow to this node', async () => {
    const pair = new Pair();
    const atA = await pair.register('a', CONNECTION);
    const atB = await pair.register('b', { ...CONNECTION, connectionId: 9, localAddress: ADDRESS_B });
    await pair.ring(atB);
    assert.equal([atA.take(), atB.take()], ['', 'INVITE']);
  });

  it('are unavailable while the link is down, and return with it', async () => {
    const pair = new Pair();
    const phone = await pair.register('a', CONNECTION);
    assert.equal(pair.b.engine.connectedContacts(), [uriOf(phone)]);
    pair.setLink(false);
    await pair.ring(phone);
    assert.is(pair.apps.b.take(), 'sent INVITE, 503 INVITE');
    assert.equal(pair.b.engine.connectedContacts(), []);
    pair.setLink(true);
    await pair.settle();
    await pair.ring(phone);
    assert.is(phone.take(), 'INVITE');
  });

  const LOSSES: Readonly<Record<string, (pair: Pair, phone: VirtualPhone) => void>> = {
    'the link drops': (pair) => {
      pair.setLink(false);
    },
    "the phone's connection closes": (pair, phone) => {
      pair.a.connections.clear();
      pair.a.engine.onConnectionClosed(phone.flow);
    },
  };
  for (const [name, lose] of Object.entries(LOSSES))
    it(`fail an unanswered INVITE at once when ${name}`, async () => {
      const pair = new Pair();
      const phone = await pair.register('a', CONNECTION);
      await pair.ring(phone);
      lose(pair, phone);
      await pair.settle();
      assert.is(pair.apps.b.take(), 'sent INVITE, 503 INVITE');
      assert.equal(pair.b.engine.connectedContacts(), []);
    });

  it('lose a phone that has unregistered', async () => {
    const pair = new Pair();
    await pair.register('a', CONNECTION);
    await pair.register('a', CONNECTION, '0');
    assert.equal(pair.b.engine.connectedContacts(), []);
  });

  it('leave a UDP call to direct datagrams while the link is down', async () => {
    const pair = new Pair();
    const { dialogId } = await pair.connect(await pair.register('a', {}));
    pair.setLink(false);
    pair.apps.b.requestInDialog(dialogId, 'BYE');
    assert.equal(
      pair.b.sent.map(({ message, flow }) => [message.method, flow.localAddress, flow.remoteAddress]),
      [['BYE', ADDRESS_B, '10.77.1.80']],
    );
  });
});
