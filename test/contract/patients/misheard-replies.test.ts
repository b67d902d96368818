/** What the assistant gives the recogniser, and what it makes of the recogniser's errors. */
import { addDays } from '#cluster/base/calendar.js';
import type { Heard } from '#cluster/rules/speech/model/heard.js';
import { CONFIRMING_WORDS } from '#cluster/rules/speech/model/spoken-keys.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { BookingLine } from '#test/support/speech/booking-line.js';
import {
  ObedientCaller,
  readScripts,
  timetableOf,
  type Script,
} from '#test/support/speech/obedient-caller.js';
import { openTestStore } from '#test/support/store/test-store.js';

async function say(line: BookingLine, heard: string | Heard): Promise<void> {
  line.caller.node.played.length = 0;
  await line.caller.say(heard);
  await line.listen();
}

async function press(line: BookingLine, key: string): Promise<void> {
  await line.caller.press(key);
  await line.listen();
}

function said({ caller }: BookingLine): string {
  return caller.node.played.join(' ').replaceAll(/assistant-|(?<!Press)-\d\b/g, '');
}

/** Returns the key that the open question gives to a choice. */
function keyOf({ reply }: BookingLine, label: string): string {
  const at = reply?.choices.findIndex((choice) => JSON.stringify(choice.label).includes(`"${label}"`)) ?? -1;
  assert.ok(at >= 0, `${label} is not on offer`);
  return String(at + 2);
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

  async function reach(t: TestContext, ...replies: readonly string[]): Promise<BookingLine> {
    const line = await BookingLine.dial(t, store);
    for (const text of replies) await say(line, text);
    return line;
  }
  const reachReadBack = (t: TestContext) => reach(t, '我要挂明天眼科的号', '第二个');

  it('tells the recogniser what each question expects, and nothing at a read-back', async (t) => {
    const line = await reach(t);
    const expected = () =>
      ['骨科', '后天', '十点', '第二个', '刘海燕'].filter((one) => line.caller.expected.includes(one));
    const lists = [expected()];
    for (const text of ['我要挂号', '眼科', '明天']) {
      await say(line, text);
      lists.push(expected());
    }
    await say(line, '十点');
    assert.equal(lists, [
      ['骨科', '后天', '刘海燕'],
      ['骨科'],
      ['后天'],
      ['后天', '十点', '第二个', '刘海燕'],
    ]);
    assert.equal([line.reply?.next.kind, line.caller.expected], ['confirm', []]);
  });

  it('takes an expected reply for a choice, but never for a yes', async (t) => {
    const line = await reach(t);
    await say(line, { text: '不要挂隐测', asExpected: '我要挂眼科' });
    await say(line, { text: '名片', asExpected: '明天' });
    await say(line, { text: '牛还验', asExpected: '刘海燕' });
    assert.match(said(line), /readBackBook.*刘海燕/);
    await say(line, { text: '不型', asKeyword: '好的', asExpected: '好的' });
    assert.equal(line.booked, []);
  });

  it('lets no expected reply end the dialogue, or overrule a request for an agent', async (t) => {
    const line = await reach(t);
    await say(line, { text: '砖顾客', asExpected: '帮我转骨科' });
    assert.equal([line.caller.queued, line.reply?.isMissed], ['', true]);
    await say(line, { text: '转人工', asExpected: '骨科' });
    assert.is(line.caller.queued, 'reception');
  });

  for (const yes of ['科医', '缺人半里'])
    it(`asks for set words or the key after ${yes} at a read-back, and then for the key alone`, async (t) => {
      const line = await reachReadBack(t);
      for (const request of ['ivrSayToConfirm', 'ivrUseKeys']) {
        await say(line, yes);
        assert.match(
          said(line).replace(/^(?:notUnderstood|needsClearAnswer) /, ''),
          new RegExp(`^${request} choiceConfirm ivrPress-2 choiceDecline ivrPress-3`),
        );
      }
      assert.equal([line.booked, line.caller.queued], [[], '']);
      await press(line, '2');
      assert.equal(line.booked, [`${addDays(line.today, 1)} 10:00 刘海燕`]);
    });

  // Whisper wrote 好 for a real speaker's 号, and 是 for 四, which is the key for another patient.
  for (const doubtful of ['好', '是。', '嗯，是啊', '好好', '是，谢谢', '二'])
    it(`books nothing for ${doubtful}, and then books for the words that it asks for`, async (t) => {
      const line = await reachReadBack(t);
      await say(line, doubtful);
      assert.equal(line.booked, []);
      assert.match(said(line), /^(?:needsClearAnswer )?ivrSayToConfirm choiceConfirm ivrPress-2/);
      await say(line, CONFIRMING_WORDS);
      assert.equal(line.booked, [`${addDays(line.today, 1)} 10:00 刘海燕`]);
    });

  it('has a key back to the clinics and one to the days, once the caller has been missed', async (t) => {
    const line = await reach(t, '我要挂明天眼科的号');
    assert.not.match(said(line), 'choiceOther');
    await say(line, '我要挂明天隐测的号');
    for (const label of ['choiceOtherDepartment', '骨科', 'choiceOtherDay', addDays(line.today, 2)])
      await press(line, keyOf(line, label));
    for (const label of ['赵志刚', 'choiceConfirm']) await press(line, keyOf(line, label));
    assert.equal(line.booked, [`${addDays(line.today, 2)} 08:30 赵志刚`]);
  });

  const SCRIPTS = readScripts('open');
  const TIMETABLE = timetableOf(SCRIPTS);
  /** Each is understood, and is not what the caller has said. */
  const SLIPS = [
    '周一下午',
    '下周四',
    '胸外科',
    '挂胸外科',
    '冯学锋医生',
    '给我妈挂',
    '再说一遍',
    '还有别的吗',
    '不对',
    '是',
    '在几楼',
    '夜科',
  ];

  async function play(t: TestContext, script: Script, hear: (text: string) => string) {
    const line = await BookingLine.dial(t, store, TIMETABLE);
    const caller = new ObedientCaller(line, script, (text) => line.caller.say(hear(text)));
    return { ...(await caller.book(TIMETABLE)), queued: line.caller.queued };
  }

  it('books for a caller whose clinic is always heard as another', async (t) => {
    const { isCompleted } = await play(t, SCRIPTS[0]!, (text) => text.replace('消化内科', '胸外科'));
    assert.is(isCompleted, true);
  });

  for (const [at, script] of SCRIPTS.entries())
    it(`ends with the right booking or a person, however ${script.id} is misheard`, async (t) => {
      const pick = (from: readonly string[]): string => from[Math.floor(t.rng.fraction() * from.length)]!;
      // A recogniser repeats its errors, which is what makes a circle.
      const own = [pick(SLIPS), pick(SLIPS)];
      let count = 0;
      const hear = (text: string): string => {
        count += 1;
        if (at % 2 === 0) return count === 1 ? text : own[count % 2]!;
        return t.rng.fraction() < 0.3 ? text : pick(SLIPS);
      };
      const { isCompleted, isCircling, wrongWrites, queued } = await play(t, script, hear);
      assert.equal([isCircling, wrongWrites, isCompleted || queued !== ''], [false, 0, true], own.join());
    });

  it('passes a caller who only ever turns the pages to a person', async (t) => {
    const line = await reach(t, '我要挂明天眼科的号');
    for (let turn = 0; turn < 14 && line.caller.queued === ''; turn += 1)
      await press(line, keyOf(line, turn % 2 === 0 ? 'choiceMore' : addDays(line.today, 1)));
    assert.is(line.caller.queued, 'appointments');
  });

  it('gives the whole read-back again if the miss has interrupted it, or the caller asks', async (t) => {
    const line = await reachReadBack(t);
    await say(line, '科医');
    await line.caller.say('再说一遍');
    await line.caller.wait(1500);
    assert.is(line.caller.position?.assistant?.phase, 'readingBack');
    for (const text of ['科医', '按二']) {
      line.caller.node.played.length = 0;
      await line.caller.say(text);
      await line.caller.wait(1500);
      await line.caller.press('2');
      assert.equal([line.caller.position?.assistant?.phase, line.booked], ['readingBack', []], text);
    }
  });

  for (const opening of ['不要挂隐测', '没有了', '嘿，并且兄弟'])
    it(`offers the key menu after the opening ${opening}, and books by keys`, async (t) => {
      const line = await reach(t, opening);
      assert.match(said(line), /askRequest ivrUseKeys choiceBook ivrPress-2 .*choiceCancel/);
      await press(line, '2');
      await say(line, '隐测');
      for (const label of ['眼科', addDays(line.today, 2), '陈文静', 'choiceConfirm'])
        await press(line, keyOf(line, label));
      assert.equal(line.booked, [`${addDays(line.today, 2)} 08:30 陈文静`]);
    });

  it('offers the clinics by key instead of repeating its question, and an agent after the third miss', async (t) => {
    const line = await reach(t, '我要预约明天的夜科', '我要预约明天的夜科');
    assert.match(said(line), /askDepartment ivrUseKeys 心内科 ivrPress-2/);
    await say(line, '我要预约明天的夜科');
    assert.is(line.caller.queued, '');
    await say(line, '我要预约明天的夜科');
    assert.is(line.caller.queued, 'appointments');
  });

  for (const [first, yes] of [
    ['二', '按二'],
    ['我按2', '二号键'],
  ] as const)
    it(`takes ${first} for the choice that was announced with that key`, async (t) => {
      const line = await reach(t, '我要挂明天眼科的号', first, yes);
      assert.equal(line.booked, [`${addDays(line.today, 1)} 08:30 陈文静`]);
    });

  for (const [parts, isAccepted] of [
    [['一九八零年五月十七日'], true],
    [['八零年', '五月十七号'], true],
    [['一九八零年五月十一日'], false],
  ] as const)
    it(`${isAccepted ? 'accepts' : 'refuses'} the date of birth ${parts.join(' ')}, and saves none of it`, async (t) => {
      const line = await reach(t);
      const { caller } = line;
      for (const text of ['查一下我的预约', '井号键', ...parts]) {
        await caller.say(text);
        await caller.listen();
      }
      assert.match(said(line), /ivrEnterBirthDate ivrOrSayIt/);
      assert.is(said(line).includes('noAppointments'), isAccepted, said(line));
      assert.not.match(caller.published.join(), /八零|1980/);
    });
});
