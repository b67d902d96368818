import { EventEmitter } from 'node:events';
import type { SignallingListener } from '#appliance/call-control/ports/signalling-port.js';
import type { SrfApi, SrfRequest, SrfResponse } from '#appliance/call-control/signalling/srf-types.js';
import { Subscriptions } from '#appliance/call-control/signalling/subscriptions.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';

const log = openLog({ name: 'test', level: 'silent' });

/** Subscribes a phone that answers each NOTIFY with this status. */
async function subscribed(status: number, event = 'dialog') {
  const recorded: string[] = [];
  /** The Event header of each NOTIFY. */
  const reported: (string | undefined)[] = [];
  const sent: Readonly<Record<string, string>> = { Authorization: 'Digest username="8001"', Event: event };
  const dialog = Object.assign(new EventEmitter(), {
    id: 'd',
    request: ({ headers }: { readonly headers: Readonly<Record<string, string>> }) => {
      reported.push(headers['Event']);
      return Promise.resolve({ status });
    },
  });
  const srf = {
    createUAS: () => Promise.resolve(dialog),
    removeDialog: () => recorded.push('removed'),
  };
  const listener = {
    onSubscribe: ({ event: name }: { readonly event: string }) => (name === 'dialog' ? 202 : 489),
    onSubscribed: () => recorded.push('subscribed'),
    onUnsubscribed: () => recorded.push('unsubscribed'),
  };
  const request = {
    uri: 'sip:8002@a',
    has: (name: string) => name in sent,
    get: (name: string) => sent[name],
  };
  const clock = new FakeClock();
  const subscriptions = new Subscriptions(srf as unknown as SrfApi, clock, log);
  subscriptions.onSubscribe(
    request as unknown as SrfRequest,
    new EventEmitter() as SrfResponse,
    listener as unknown as SignallingListener,
  );
  await clock.advance(0);
  subscriptions.notify('d', { contentType: 'text/plain', body: '' });
  await clock.advance(0);
  return { subscriptions, recorded, reported };
}

spec('a subscription', (it) => {
  it('stays active while the phone accepts NOTIFYs', async () => {
    const { subscriptions, recorded } = await subscribed(200);
    assert.equal([subscriptions.has('d'), recorded], [true, ['subscribed']]);
  });

  it("is notified with the phone's event ID and no other parameter (RFC 6665 8.2.1)", async () => {
    const { reported } = await subscribed(200, 'Dialog; sla ; id=7');
    assert.equal(reported, ['dialog;id=7']);
    assert.equal((await subscribed(200)).reported, ['dialog']);
  });

  it('ends when the phone no longer knows it or is unreachable (RFC 6665 4.2.2)', async () => {
    for (const status of [481, 408]) {
      const { subscriptions, recorded } = await subscribed(status);
      assert.equal([subscriptions.has('d'), recorded], [false, ['subscribed', 'removed', 'unsubscribed']]);
    }
  });
});
