import { EventEmitter, once } from 'node:events';
import { SmsSender } from '#appliance/business/channels/sms/sms-sender.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { cases } from '#test/support/cases.js';

const log = openLog({ name: 'test', level: 'silent' });

cases(
  'a message that asks for a reply, on a connection that receives none,',
  async ({ message, hasReplies = false }: { message?: object; hasReplies?: boolean }, t) => {
    const content = { number: '+8613800138000', text: '确认请回复1，取消请回复2。' };
    const claims = [[{ id: 'm', content, isOptional: true, ...message }]];
    const events = new EventEmitter();
    const outbox = {
      claim: async () => ({ messages: claims.pop() ?? [] }),
      end: async (_claim: object, results: Map<string, object>) => events.emit('ended', results.get('m')),
      readBacklog: async () => ({ hasDue: false }),
    };
    const sender = new SmsSender(
      { clock: new FakeClock(), log, isServing: () => true } as never,
      outbox as never,
      {} as never,
      async () => new Map([['m', 'deceased']]) as never,
    );
    t.defer(() => sender.stop());
    await sender.use({ settings: { gateway: { kind: 'http' } }, countryCode: '86', hasReplies } as never);
    const ended = once(events, 'ended');
    sender.wake();
    const [{ problem }] = (await ended) as [{ problem: string }];
    // The check before sending bars whatever gets that far, so no gateway is needed.
    return problem === 'deceased' ? 'goes on' : problem;
  },
  [
    ['is refused', {}, 'noReplies'],
    ['differs from one on a connection that does', { hasReplies: true }, 'goes on'],
    [
      'differs from one that asks for none',
      { message: { content: { number: '+8613800138000', text: '请准时。' } } },
      'goes on',
    ],
    [
      'differs from emergency advice, which must go out',
      { message: { isOptional: false, content: { number: '+4915112345678', text: '回复1' } } },
      'foreignNumber',
    ],
  ],
);
