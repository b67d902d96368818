import { STALL_CAUSES } from '#cluster/contracts/node-service.js';
import { messages } from '#web-admin/features/console/overview/messages.js';
import { describeAlarm } from '#web-admin/features/platform/alerts/model/alarm-text.js';
import { assert, spec } from '#test/support/spec.js';

function describeStall(
  language: 'en' | 'zh',
  cause: { stallCause?: string },
): ReturnType<typeof describeAlarm> {
  const texts = Object.fromEntries(Object.entries(messages).map(([key, text]) => [key, text[language]]));
  const params = { node: 'a', count: '7', longest: '0.3', ...cause };
  return describeAlarm({ code: 'nodeStalling', params }, texts, String);
}

spec('the alarm for a node that stalls', (it) => {
  it('has its own title and remedy for each cause, in both languages', () => {
    for (const language of ['en', 'zh'] as const) {
      const words = STALL_CAUSES.map((stallCause) => describeStall(language, { stallCause }));
      assert.is(new Set(words.flatMap(({ title, next }) => [title, next])).size, 2 * STALL_CAUSES.length);
    }
    assert.match(describeStall('en', { stallCause: 'stolenCpu' }).title, /^Node A .* steal its CPU time/);
  });

  it('names the likely causes for a node of release 1.4, which reports none', () => {
    const { title, next } = describeStall('en', {});
    assert.match(`${title} ${next}`, /short of CPU or is being paused .* Reserve CPU/);
  });
});
