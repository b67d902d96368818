import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { BlfNotifier } from '#appliance/call-control/agents/blf-notifier.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

const seat = (seatId: string) => ({ kind: 'seat', seatId }) as const;

function callOf(changes: Partial<CallState>): CallState {
  const attributes = {
    callId: 'c',
    sipCallId: 'i',
    homeNodeId: 'a',
    mediaCallId: 'm',
    sdp: '',
    dialled: '1',
  };
  const party = { kind: 'trunk', trunkId: 't', number: '1' } as const;
  return { ...openCall({ ...attributes, direction: 'inbound', party }, 0), ...changes };
}

const rung = callOf({
  ringing: { 'c-1': { legId: 'c-1', target: seat('s1'), offerId: undefined, hasRung: true } },
});
const talking = callOf({
  other: { legId: 'c-1', party: seat('s1'), sdp: '', isAnswered: true, isHolding: false },
});

class Bench {
  readonly clock = new FakeClock();
  readonly recorded: string[] = [];
  calls: readonly CallState[] = [];
  isElsewhere = false;
  called: readonly string[] = [];
  readonly reported: string[] = [];
  waiting = 0;
  /** The version of the last document sent. */
  version = -1;
  readonly watchers = new BlfNotifier({
    clock: this.clock,
    signalling: {
      notify: (id, { body }) => {
        this.version = Number(/ version="(\d+)"/.exec(body)?.[1]);
        const what = /<state>(\w+)|Voice-Message: (\d+)/.exec(body);
        this.recorded.push(`${id} ${what?.[1] ?? what?.[2] ?? ''}`);
      },
    },
    findSeat: (extension) => (extension === '8001' ? 's1' : undefined),
    calls: () => this.calls,
    ringingForCallbacks: () => this.called,
    onRinging: (seatIds) => void this.reported.push(seatIds.join('+')),
    isBusyElsewhere: () => this.isElsewhere,
    countWaiting: () => this.waiting,
  });

  async poll(): Promise<string> {
    this.watchers.scheduleUpdate();
    await this.clock.advance(100);
    return this.recorded.splice(0).join(', ');
  }
}

spec('BLF notifier', (it) => {
  it('sends the current state immediately and then only changes', async () => {
    const bench = new Bench();
    bench.watchers.add('x', '8001', 'dialog', false);
    assert.is(await bench.poll(), 'x terminated');
    bench.calls = [rung];
    assert.is((await bench.poll()) + (await bench.poll()), 'x early');
    bench.calls = [rung, talking];
    assert.is(await bench.poll(), 'x confirmed');
    bench.calls = [];
    bench.isElsewhere = true;
    assert.is(await bench.poll(), '');
    bench.isElsewhere = false;
    assert.is(await bench.poll(), 'x terminated');
  });

  it("shows seats ringing for the partner's calls and publishes local ones to the partner", async () => {
    const bench = new Bench();
    bench.watchers.add('x', '8001', 'dialog', false);
    assert.is(await bench.poll(), 'x terminated');
    bench.watchers.onPartnerRinging(['s1', 's2']);
    assert.is(await bench.poll(), 'x early');
    bench.isElsewhere = true;
    assert.is(await bench.poll(), 'x confirmed', 'being in a call takes precedence over ringing');
    bench.calls = [rung];
    bench.called = ['s3'];
    await bench.poll();
    await bench.poll();
    bench.calls = [talking];
    bench.called = [];
    await bench.poll();
    assert.equal(bench.reported, ['s1+s3', '']);
  });

  it('sends the full state with a higher version on a resumed subscription', async () => {
    const bench = new Bench();
    bench.calls = [talking];
    bench.watchers.add('x', '8001', 'dialog', true);
    assert.is(await bench.poll(), 'x confirmed');
    assert.ok(bench.version > 1_000_000_000);
  });

  it('reports pending callbacks as MWI', async () => {
    const bench = new Bench();
    bench.watchers.add('x', '8001', 'message-summary', false);
    bench.waiting = 2;
    assert.is(await bench.poll(), 'x 0, x 2');
  });

  it('resends the state on a refresh and sends nothing after unsubscribing', async () => {
    const bench = new Bench();
    bench.watchers.add('x', '8001', 'dialog', false);
    bench.watchers.refresh('x');
    assert.is(await bench.poll(), 'x terminated, x terminated');
    bench.watchers.remove('x');
    bench.calls = [talking];
    assert.is(await bench.poll(), '');
  });

  it('rejects unknown seats and events', () => {
    const { watchers } = new Bench();
    assert.equal(
      [
        watchers.statusOf('8001', 'dialog'),
        watchers.statusOf('9', 'dialog'),
        watchers.statusOf('8001', 'presence'),
      ],
      [202, 404, 489],
    );
  });
});
