import { EventEmitter } from 'node:events';
import type { OutgoingCall, EarlyMedia } from '#appliance/call-control/ports/signalling-port.js';
import { OutgoingLeg } from '#appliance/call-control/signalling/outgoing-leg.js';
import type { SrfApi, SrfDialog, SrfRequest } from '#appliance/call-control/signalling/srf-types.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

interface Progress {
  readonly cbRequest: (error: unknown, request: SrfRequest) => void;
  readonly cbProvisional: (response: { readonly status: number; readonly body?: string }) => void;
}

/** An INVITE to one contact. */
interface Invite extends Progress {
  readonly answer: () => void;
  /** @param contact The target of a redirect. */
  readonly fail: (status: number, contact?: string) => void;
}

class Bench {
  readonly clock = new FakeClock();
  readonly recorded: string[] = [];
  readonly invites = new Map<string, Invite>();
  /** The connection to the SIP engine. */
  readonly engine = new EventEmitter();
  readonly leg: OutgoingLeg;
  /** Number of no-response events. */
  noResponse = 0;

  constructor(call: Partial<OutgoingCall>) {
    const whole: OutgoingCall = {
      legId: 'c-1',
      devices: [],
      sdp: '',
      localAddress: undefined,
      headers: {},
      credentials: undefined,
      from: { number: '1', name: undefined },
      ringMs: 60_000,
      ...call,
    };
    const srf = {
      _app: { client: { mapServer: new Map([[this.engine, {}]]) } },
      createUAC: (uri: string, _options: unknown, progress: Progress) => this.#invite(uri, progress),
    };
    const events = {
      onRinging: (early?: EarlyMedia) => this.recorded.push(`rings ${early?.sdp ?? ''}`.trim()),
      onNoResponse: () => {
        this.noResponse += 1;
      },
      onAnswered: (_dialog: SrfDialog, recorded: string) => this.recorded.push(`answered ${recorded}`.trim()),
      onFailed: (status: number, redirects: readonly { number: string }[] = []) =>
        this.recorded.push(`failed ${String(status)} ${redirects[0]?.number ?? ''}`.trim()),
    };
    this.leg = new OutgoingLeg(srf as unknown as SrfApi, whole, events, this.clock);
    this.leg.start();
  }

  #invite(uri: string, progress: Progress): Promise<SrfDialog> {
    const name = uri.replace('sip:', '');
    this.recorded.push(`INVITE ${name}`);
    return new Promise((resolve, reject) => {
      const dialog = {
        sip: { remoteTag: '' },
        local: {},
        remote: { sdp: '' },
        destroy: () => Promise.resolve(this.recorded.push(`BYE ${name}`)),
      };
      const answer = (): void => {
        resolve(dialog as unknown as SrfDialog);
      };
      const fail = (status: number, contact?: string): void => {
        const res = { has: () => contact !== undefined, get: () => contact };
        reject(Object.assign(new Error('refused'), { status, res }));
      };
      const cbProvisional: Progress['cbProvisional'] = (response) => {
        progress.cbProvisional(Object.assign({ has: () => false }, response));
      };
      this.invites.set(name, { ...progress, cbProvisional, answer, fail });
      progress.cbRequest(undefined, {
        cancel: ({ headers }: { headers?: object }) =>
          this.recorded.push(`CANCEL ${name}${headers === undefined ? '' : ' taken'}`),
      } as unknown as SrfRequest);
    });
  }

  at(name: string): Invite {
    const invite = this.invites.get(name);
    if (invite === undefined) throw new Error(`${name} was not called`);
    return invite;
  }

  async pass(ms: number): Promise<string> {
    await this.clock.advance(ms);
    return this.recorded.splice(0).join(', ');
  }
}

spec('outgoing leg', (it) => {
  it('rings again after an engine restart without reporting a failure', async () => {
    const bench = new Bench({ devices: [['sip:a'], ['sip:b']] });
    bench.at('a').cbProvisional({ status: 180 });
    assert.is(await bench.pass(1000), 'INVITE a, INVITE b, rings');
    bench.leg.ringAgain();
    bench.engine.emit('close');
    assert.is(await bench.pass(1000), '', 'no event is reported while the engine is down');
    bench.leg.ringAgain();
    assert.is(await bench.pass(1000), 'INVITE a, INVITE b');
    bench.at('b').answer();
    assert.is(await bench.pass(0), 'CANCEL a taken, answered');
  });

  it("retries a phone that is busy with the previous engine's INVITE", async () => {
    const bench = new Bench({ devices: [['sip:a']] });
    bench.engine.emit('close');
    await bench.pass(0);
    bench.leg.ringAgain();
    await bench.pass(0);
    bench.at('a').fail(486);
    assert.is(await bench.pass(600), 'INVITE a');
    await bench.pass(6000);
    bench.at('a').fail(486);
    assert.is(await bench.pass(600), 'failed 486');
  });

  it("retries a phone that is busy with a crashed process's INVITE", async () => {
    const bench = new Bench({ devices: [['sip:a']], oldInviteUntilMs: 2000 });
    bench.at('a').fail(486);
    assert.is(await bench.pass(600), 'INVITE a, INVITE a');
    await bench.pass(2000);
    bench.at('a').fail(486);
    assert.is(await bench.pass(600), 'failed 486', 'the phone is really busy');
  });

  it('reports the target of a redirect', async () => {
    const bench = new Bench({ devices: [['sip:a'], ['sip:b']] });
    bench.at('a').fail(302, '"Ward" <sip:8003@10.77.0.11>;q=1');
    bench.at('b').fail(486);
    assert.is(await bench.pass(0), 'INVITE a, INVITE b, failed 486 8003');
  });

  it('reports early media once', async () => {
    const bench = new Bench({ devices: [['sip:a']] });
    for (const body of ['v=0\r\n', 'v=0\r\n', '']) bench.at('a').cbProvisional({ status: 183, body });
    assert.is(await bench.pass(0), 'INVITE a, rings v=0, rings');
    bench.at('a').answer();
    assert.is(await bench.pass(0), 'answered v=0', 'the final response may omit the SDP');
  });

  it('reports a missing response repeatedly until one arrives', async () => {
    const bench = new Bench({ devices: [['sip:a']] });
    const noResponseAfter = async (ms: number): Promise<number> => {
      await bench.pass(ms);
      return bench.noResponse;
    };
    assert.equal(
      [await noResponseAfter(1900), await noResponseAfter(200), await noResponseAfter(2000)],
      [0, 1, 2],
    );
    bench.at('a').cbProvisional({ status: 100 });
    assert.is(await noResponseAfter(10_000), 2);
    const other = new Bench({ devices: [['sip:a']] });
    other.engine.emit('close');
    await other.pass(10_000);
    assert.is(other.noResponse, 0, 'nothing is reported while the engine is unavailable');
    other.leg.cancel();
  });

  it('fails when the engine does not return within the ring timeout', async () => {
    const bench = new Bench({ devices: [['sip:a']] });
    bench.engine.emit('close');
    assert.is(await bench.pass(60_000), 'INVITE a, failed 408');
  });

  it('moves on from an unresponsive contact and hangs up if it answers late', async () => {
    const bench = new Bench({ devices: [['sip:old', 'sip:new']] });
    assert.is(await bench.pass(2900), 'INVITE old');
    assert.is(await bench.pass(200), 'CANCEL old, INVITE new');
    bench.at('old').answer();
    assert.is(await bench.pass(0), 'BYE old');
    bench.at('new').answer();
    assert.is(await bench.pass(0), 'answered');
  });

  it('moves on from an unresponsive contact while another device is ringing', async () => {
    const bench = new Bench({ devices: [['sip:desk'], ['sip:old', 'sip:new']] });
    assert.is(await bench.pass(100), 'INVITE desk, INVITE old');
    bench.at('desk').cbProvisional({ status: 180 });
    assert.is(await bench.pass(3000), 'rings, CANCEL old, INVITE new');
  });

  it('keeps waiting for a contact that has responded, and for the last contact', async () => {
    const bench = new Bench({ devices: [['sip:old', 'sip:new']] });
    bench.at('old').cbProvisional({ status: 100 });
    assert.is(await bench.pass(50_000), 'INVITE old');
    const last = new Bench({ devices: [['sip:only']] });
    assert.is(await last.pass(31_000), 'INVITE only');
  });

  it('fails early on an unresponsive trunk when there is a backup', async () => {
    const bench = new Bench({ devices: [['sip:trunk']], hasBackup: true });
    assert.is(await bench.pass(3000), 'INVITE trunk, CANCEL trunk, failed 408');
  });

  it('fails early on an unresponsive last trunk that is retried, but waits for a slow one', async () => {
    const bench = new Bench({ devices: [['sip:trunk']], isRetried: true });
    assert.is(await bench.pass(3000), 'INVITE trunk, CANCEL trunk, failed 408');
    const slow = new Bench({ devices: [['sip:trunk']], isRetried: true });
    slow.at('trunk').cbProvisional({ status: 100 });
    assert.is(await slow.pass(30_000), 'INVITE trunk');
  });

  it('fails later on a trunk that sends 100 but never rings', async () => {
    const bench = new Bench({ devices: [['sip:trunk']], hasBackup: true });
    bench.at('trunk').cbProvisional({ status: 100 });
    assert.is(await bench.pass(11_900), 'INVITE trunk');
    assert.is(await bench.pass(100), 'CANCEL trunk, failed 408');
    const slow = new Bench({ devices: [['sip:trunk']], hasBackup: true });
    slow.at('trunk').cbProvisional({ status: 100 });
    await slow.pass(8000);
    slow.at('trunk').cbProvisional({ status: 183 });
    assert.is(await slow.pass(30_000), 'rings');
  });

  it('fails with 480 after ringing too long, so that no other trunk is tried', async () => {
    const bench = new Bench({ devices: [['sip:trunk']], hasBackup: true });
    bench.at('trunk').cbProvisional({ status: 180 });
    assert.is(await bench.pass(60_000), 'INVITE trunk, rings, CANCEL trunk, failed 480');
    const carrier = new Bench({ devices: [['sip:trunk', 'sip:other']], hasBackup: true });
    carrier.at('trunk').cbProvisional({ status: 183 });
    carrier.at('trunk').fail(408);
    assert.is(await carrier.pass(0), 'INVITE trunk, rings, failed 480');
  });
});
