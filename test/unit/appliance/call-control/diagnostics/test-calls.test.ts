import type { IncomingCall } from '#appliance/call-control/ports/signalling-port.js';
import { TestCalls, type TonePartyPort } from '#appliance/call-control/diagnostics/test-calls.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { exampleSite } from '#firmware-config/defaults/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { FakeLegClaims } from '#test/support/fakes/fake-leg-claims.js';
import { assert, spec } from '#test/support/spec.js';
import type { Peer } from '#appliance/call-control/routing/model/peer.js';

const NUMBER = '+861065129120';
const { telephony: calm, routing } = parseExampleCalls(parseSite(exampleSite()));
const telephony = { ...calm, testCallsEverySeconds: 300 };
const [trunk] = telephony.trunks;
const OF_RANGE = { departmentId: 'emergency', priority: 0, skills: [] };

/** The far end of a test call that the partner makes. */
class Bench {
  readonly clock = new FakeClock();
  readonly recorded: string[] = [];
  hasParty = true;
  isHeard = false;
  /** Whether the caller hangs up while the test's media is being closed. */
  hangsUpBeforeAnswer = false;
  rules = routing;
  readonly legs = new FakeLegClaims();
  readonly tests: TestCalls;

  constructor() {
    const format = (text: string): void => void this.recorded.push(text);
    const party: TonePartyPort = {
      sdp: 'tone',
      sendToneTo: () => undefined,
      hears: () => this.isHeard,
      close: () => undefined,
    };
    this.tests = new TestCalls({
      telephony,
      legs: this.legs,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
      routing: () => this.rules,
      media: {
        offerFrom: () => Promise.resolve('offer'),
        joinTo: () => Promise.resolve('answer'),
        close: () => {
          if (this.hangsUpBeforeAnswer) this.legs.onLeg({ kind: 'ended', legId: 'c-0', cause: 'hung up' });
          return Promise.resolve({});
        },
      },
      signalling: {
        answer: () => {
          format('200');
          return Promise.resolve(true);
        },
        call: () => {
          format('INVITE');
        },
        end: () => {
          format('end');
        },
      },
      openParty: () => (this.hasParty ? Promise.resolve(party) : Promise.reject(new Error('no port'))),
      localAddress: () => undefined,
      credentialsOf: () => undefined,
      nextCallId: () => 'n',
      newMediaCallId: () => 'm',
      sendToPartner: (message) => {
        format(message.kind === 'testReturn' ? message.state : message.kind);
      },
      onUnknownCaller: (_incoming, _peer, isAnswered) => {
        format(`stranger, ${isAnswered ? 'answered' : 'not answered'}`);
      },
    });
    this.tests.onNotice({ testId: 't', number: NUMBER, callerId: trunk?.callerId ?? '', forMs: 5000 });
  }

  /** @returns Whether the call is claimed as the test call. */
  comesBack(claimedNumber = '01065129000'): boolean {
    const call = {
      callId: 'c',
      sipCallId: 'i',
      legId: 'c-0',
      localAddress: '',
      user: undefined,
      to: '',
      sdp: 'x',
      listeningPort: 5060,
      isPrivate: false,
    };
    const source = { address: '10.77.0.20', port: 5060, protocol: 'udp' };
    const incoming: IncomingCall = { ...call, source, dialled: '01065129120', claimedNumber, waitedMs: 0 };
    return this.tests.claims(incoming, { kind: 'trunk', trunk } as Peer);
  }

  async take(afterMs: number): Promise<string> {
    await this.clock.advance(afterMs);
    return this.recorded.splice(0).join(', ');
  }
}

spec('a returning test call', (it) => {
  it('is answered once and reported to the dialling node', async () => {
    const bench = new Bench();
    bench.isHeard = true;
    assert.equal([bench.comesBack(), bench.comesBack()], [true, false]);
    assert.is(await bench.take(100), 'returned, 200, heard');
    bench.legs.onLeg({ kind: 'ended', legId: 'c-0', cause: 'hung up' });
    assert.is(await bench.take(100), 'end');
  });

  it('is served as a real emergency when our tone is not heard and the caller stays on the line', async () => {
    const bench = new Bench();
    assert.ok(bench.comesBack());
    assert.is(await bench.take(4500), 'returned, 200, stranger, answered');
  });

  it('is dropped when the caller hangs up before being served', async () => {
    const bench = new Bench();
    bench.hangsUpBeforeAnswer = true;
    assert.ok(bench.comesBack());
    assert.is(await bench.take(4500), 'returned, 200');
  });

  it('is routed unanswered when no tone endpoint can be opened', async () => {
    const bench = new Bench();
    bench.hasParty = false;
    assert.ok(bench.comesBack());
    assert.is(await bench.take(0), 'stranger, not answered');
  });

  it('is not confused with another caller, or with the same number after the test', () => {
    const bench = new Bench();
    assert.not.ok(bench.comesBack('13800138000'));
    assert.not.ok(bench.comesBack('anonymous'));
    bench.tests.onNotice({ testId: 't', number: NUMBER, callerId: trunk?.callerId ?? '', forMs: 0 });
    assert.not.ok(bench.comesBack());
  });
});

spec('an outgoing test call', (it) => {
  it('is announced to the partner ahead of its INVITE', async () => {
    const bench = new Bench();
    const running = bench.tests.run(NUMBER, trunk!.id);
    assert.equal([await bench.take(200), await bench.take(100)], ['testNotice', 'INVITE']);
    await bench.take(6000);
    assert.is((await running).outcome, 'notAnswered');
  });
});

spec('the list of test calls', (it) => {
  it('omits emergency prefix rules, which cannot be dialled', () => {
    const bench = new Bench();
    const numbersOf = (): readonly string[] => bench.tests.list().map(({ number }) => number);
    const before = numbersOf();
    const range = { id: 'range', number: '+861065129*', isEmergency: true };
    bench.rules = { ...routing, numbers: [...routing.numbers, { ...range, ...OF_RANGE }] };
    assert.equal(numbersOf(), before);
  });

  it('marks tests as overdue when they are no longer made', async () => {
    const bench = new Bench();
    const isOverdue = (): boolean => bench.tests.list().some((test) => test.isOverdue);
    const everyMs = telephony.testCallsEverySeconds * 1000;
    await bench.take(3 * everyMs);
    assert.is(isOverdue(), false);
    await bench.take(1000);
    assert.is(isOverdue(), true);
    const byMs = -8 * 3_600_000;
    bench.clock.jumpWall(byMs);
    bench.tests.onClockSet(byMs);
    assert.is(isOverdue(), true, 'the clock was set back');
  });
});
