/** What the assistant gives the recogniser, and what it makes of the recogniser's errors. */
import { CallSpeech } from '#appliance/call-control/speech/call-speech.js';
import { Hotwords } from '#appliance/call-control/speech/hotwords.js';
import { addDays } from '#cluster/base/calendar.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { AssistantContract } from '#cluster/contracts/assistant.js';
import type { SpeechEvents } from '#cluster/contracts/speech.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { clientOf } from '#test/support/business/business-node.js';
import { assert, spec } from '#test/support/spec.js';
import { BookingLine } from '#test/support/speech/booking-line.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

async function say(line: BookingLine, text: string): Promise<void> {
  await line.caller.say(text);
  await line.listen();
}

spec('misheard replies', { deadlineMs: 90_000 }, (it, before) => {
  let store: StorePort;

  before(async (t) => {
    store = await openTestStore(t);
  });

  for (const [choice, likeYes] of [
    ['吧点办', '缺人半里'],
    ['正空位', '地衣歌'],
  ] as const)
    it(`selects a slot for ${choice}, but takes ${likeYes} for no yes`, async (t) => {
      const line = await BookingLine.dial(t, store);
      await say(line, '我要挂明天内分泌科的号');
      await say(line, choice);
      assert.is(line.reply?.next.kind, 'confirm');
      await say(line, likeYes);
      assert.equal(line.booked, []);
      const resultOf = () => line.caller.node.control.calls.states[0]?.application?.exitStep.detail['result'];
      assert.is(resultOf(), 'none');
      await say(line, '是的');
      assert.equal(line.booked, [`${addDays(line.today, 1)} 08:30 郑宏伟`]);
      assert.is(resultOf(), 'served', 'reports count the call as self-service');
    });

  it("sends the recogniser the HIS's clinics and doctors once, and again after its restart", async (t) => {
    const { node, caller } = await BookingLine.dial(t, store);
    const business = clientOf<AssistantContract>(node.business.callMethods);
    await waitFor('the clinics are known', async () =>
      (await business('assistantVocabulary', {})).words.includes('郑宏伟'),
    );
    const clock = new FakeClock();
    const hotwords = new Hotwords(() => ['蓝色代码'], business, clock);
    const sent: (readonly string[])[] = [];
    let startedWallMs = 1;
    const access = {
      isEnabled: () => true,
      destination: { address: '127.0.0.1', port: 1 },
      sync: (params: { readonly hotwords?: readonly string[] }) =>
        Promise.resolve(sent.push(params.hotwords ?? [])),
      listen: async () => {
        await clock.sleep(1000);
        return { cursor: '', events: [], status: { startedWallMs } } as unknown as SpeechEvents;
      },
    };
    const { events, calls } = caller.node.control;
    new CallSpeech({
      access,
      events,
      calls,
      hotwords,
      clock,
      log: openLog({ name: 'calls', level: 'silent' }),
    }).start();
    await clock.advance(3000);
    await hotwords.refresh();
    await clock.advance(3000);
    startedWallMs = 2;
    await clock.advance(3000);
    const all = ['胸痛', '蓝色代码', '内分泌科', '郑宏伟'];
    assert.equal(
      sent.map((words) => words.filter((word) => all.includes(word))),
      [all.slice(0, 2), all, all],
    );
  });
});
