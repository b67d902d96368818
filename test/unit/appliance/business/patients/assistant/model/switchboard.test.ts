import { readFileSync } from 'node:fs';
import { listPublic } from '#appliance/business/telephony/phone-book/model/listings.js';
import { GROUP_PHONE_BOOK } from '#ops/tooling/lab/demo/phone-book.js';
import { Conversation, DEMO_HOSPITAL } from '#test/support/assistant/conversation.js';
import { REQUESTS_FILE } from '#test/support/assistant/request-files.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

interface Given {
  readonly said: readonly string[];
  readonly time?: string;
  readonly isChat?: true;
  readonly entries?: typeof GROUP_PHONE_BOOK;
}

const CAMPUSES = ['本部', '东院区'].map((name) => ({
  id: name,
  name,
  otherNames: name === '本部' ? ['总院'] : ['新院区'],
  clinics: [],
  address: '人民路1号',
  directions: '',
}));

function open({ time = '09:00', isChat, entries = GROUP_PHONE_BOOK }: Omit<Given, 'said'>) {
  const phoneBook = {
    listings: listPublic(entries),
    canConnect: isChat === undefined,
    wallMs: Date.parse(`2027-01-04T${time}+08:00`),
    timeZone: 'Asia/Shanghai',
    calendar: [],
  };
  return {
    phoneBook,
    chat: new Conversation([], {
      ...DEMO_HOSPITAL,
      world: { ...DEMO_HOSPITAL.world, campuses: CAMPUSES, phoneBook },
    }),
  };
}

/** Returns the last reply without its closing menu, and the extension to which the call goes. */
async function talk(given: Given): Promise<string> {
  const { chat } = open(given);
  let reply = '';
  for (const text of given.said) reply = await chat.say(text);
  return (
    reply.replace(/还有其他需要吗.*/, '').replace('如果无人接听，将转人工服务。', '') +
    (chat.state.extension ?? '')
  );
}

const WHICH = '请问您要找哪一个？[本部心内科病区][东院区心内科病区]';
const EAST = '正在为您转接东院区心内科病区。<agent>6201';
const RECORDS = '正在为您转接病案室。<agent>6301';
const CONFIRM = '您是要联系病案室吗？[病案室][暂不办理]<listing>';
const AGENT = '正在为您转接人工服务。<agent>';
const NO_NUMBER =
  '抱歉，我无法提供这个号码。如有急症，请告诉我“紧急”。需要为您转人工吗？[转人工][暂不办理]<offer>';
const UNPLACED = { ...GROUP_PHONE_BOOK[0]!, name: '心内科二病区', number: '6109' };
const MANY = Array.from({ length: 10 }, (_, at) => ({
  ...GROUP_PHONE_BOOK[2]!,
  name: `${at + 1}病区`,
  number: `${6501 + at}`,
}));

cases('the assistant as the switchboard', talk, [
  [
    'tells a number and its extension apart',
    {
      said: ['病案室电话是多少'],
      isChat: true,
      entries: [{ name: '病案室', number: '01065123456', extension: '801', isPublic: true }],
    },
    '病案室的电话是01065123456。病案室的院内分机是801。',
  ],
  ['connects a public ward', { said: ['帮我转骨科护士站'] }, '正在为您转接骨科病区。<agent>6102'],
  [
    'connects in English',
    { said: ['Please put me through to the maternity ward'] },
    '正在为您转接产科病区。<agent>6103',
  ],
  ['connects a name with a campus', { said: ['帮我转东院区心内科病区'] }, EAST],
  ['tells shared names apart by the campus', { said: ['帮我转东院区的心内科病房'] }, EAST],
  [
    'tells the number at that campus',
    { said: ['东院区心内科病房电话'], isChat: true },
    '东院区心内科病区的院内分机是6201。',
  ],
  [
    'says that an entry names no campus',
    { said: ['东院区骨科病房电话'] },
    '电话簿没有注明骨科病区在哪个院区。您是要联系骨科病区吗？[骨科病区][暂不办理]<listing>',
  ],
  [
    'asks before it takes an entry of another campus',
    { said: ['帮我转东院区3病区'] },
    '您是要联系本部心内科病区吗？[本部心内科病区][暂不办理]<listing>',
  ],
  ['asks about a shared name', { said: ['转心内科病房'] }, `${WHICH}<listing>`],
  ['takes the campus as the answer', { said: ['转心内科病房', '东院区的'] }, EAST],
  ["takes a campus's other name as the answer", { said: ['转心内科病房', '新院区那个'] }, EAST],
  ['takes a refused campus as the answer', { said: ['转心内科病房', '不是本部的'] }, EAST],
  ['takes a corrected campus as the answer', { said: ['转心内科病房', '不是总院，是东院区'] }, EAST],
  [
    'asks again if an entry without a campus may be meant',
    { said: ['转心内科病房', '不是本部的'], entries: [...GROUP_PHONE_BOOK, UNPLACED] },
    `请告诉我您选哪一个。${WHICH}[心内科二病区]<listing>`,
  ],
  [
    'asks again after a campus that may be refused',
    { said: ['转心内科病房', '新院区就不用了'] },
    `请告诉我您选哪一个。${WHICH}<listing>`,
  ],
  ['takes a position as the answer', { said: ['转心内科病房', '第二个'] }, EAST],
  ['takes no yes as the answer', { said: ['转心内科病房', '好的'] }, `请告诉我您选哪一个。${WHICH}<listing>`],
  ...[
    '不是东院区心内科病区',
    '不要东院区心内科病区',
    '东院区心内科病区就不用了',
    '不是东院区的心内科病房',
    '不是东院区心内科病区，是本部的',
  ].map(
    (text) =>
      [
        `offers the other ward after ${text}`,
        { said: ['转心内科病房', text] },
        '您是要联系本部心内科病区吗？[本部心内科病区][暂不办理]<listing>',
      ] as const,
  ),
  ['takes a refused other name', { said: ['转心内科病房', '不是3病区', '对'] }, EAST],
  ['gives up if the only entry is refused', { said: ['病案室', '不是病案室'] }, ''],
  ['gives up if every entry is refused', { said: ['转心内科病房', '不是心内科病房'] }, ''],
  ['offers no entry that a request refuses', { said: ['别转骨科病房'] }, ''],
  ['offers the entry that replaces a refused one', { said: ['医保办', '不是医保办，是病案室'] }, CONFIRM],
  ['offers only the wanted one of two names', { said: ['帮我转病案室，不是医保办'] }, CONFIRM],
  ['takes a question for no refusal', { said: ['是不是病案室电话'] }, CONFIRM],
  ...[
    '重症监护室电话多少',
    '东院区重症监护室电话多少',
    'ICU的电话是多少',
    '总值班电话',
    '请问血透室的分机号是多少',
    '你好，麻烦问下新生儿病房电话号码',
    '我爸在重症监护室，电话多少',
    'What is the phone number of the ICU?',
  ].map((text) => [`has no number for ${text}`, { said: [text] }, NO_NUMBER] as const),
  ['gives an agent for such a number', { said: ['重症监护室电话多少', '好的'] }, AGENT],
  ['puts a request for an agent before a number', { said: ['转人工，我问下手术室电话'] }, AGENT],
  ['takes a no to that agent', { said: ['重症监护室电话多少', '不用了'] }, ''],
  ['puts an emergency before a number', { said: ['我爸没呼吸了，重症监护室电话多少'] }, AGENT],
  ['hears an emergency after that offer', { said: ['重症监护室电话多少', '我胸口疼得厉害'] }, AGENT],
  [
    'gives an agent instead of an answer',
    { said: ['转心内科病房', '转人工'] },
    '正在为您转接人工服务。<agent>',
  ],
  ["keeps the department's queue on offer", { said: ['帮我转心内科'] }, `${WHICH}[联系科室]<listing>`],
  [
    'asks for more of a common name',
    { said: ['帮我转病区'], entries: MANY },
    '这样的名称有很多，请告诉我完整的名称。<listing>',
  ],
  [
    'takes the whole name next',
    { said: ['帮我转病区', '三病区', '对'], entries: MANY },
    '正在为您转接3病区。<agent>6503',
  ],
  ['asks before it acts on a bare name', { said: ['病案室'] }, CONFIRM],
  ['asks before it acts on a longer sentence', { said: ['帮我转病案室的王主任'] }, CONFIRM],
  ['connects after a yes', { said: ['病案室', '对'] }, RECORDS],
  ['does not connect after a no', { said: ['病案室', '不是'] }, ''],
  [
    'tells the direct line, and offers to connect',
    { said: ['病案室电话是多少'] },
    '病案室的电话是01065126301。需要为您转接病案室吗？[病案室][暂不办理]<listing>',
  ],
  ['connects after that offer', { said: ['病案室电话是多少', '转吧'] }, RECORDS],
  [
    'says that an office is closed, and does not connect',
    { said: ['帮我转病案室'], time: '18:00' },
    '病案室的电话是01065126301。病案室现在不在工作时间，下次上班是1月5日（周二）08:00。',
  ],
  ['only tells an outside line', { said: ['帮我转体检中心'] }, '体检中心的电话是01065127700。'],
  ['only tells in a chat', { said: ['帮我转骨科病房'], isChat: true }, '骨科病区的院内分机是6102。'],
]);

spec('the phone book and the rest of the assistant', (it) => {
  it('answers about a private entry or a number exactly as without a phone book', async () => {
    for (const text of [
      '帮我转院长办公室',
      'ICU的电话是多少',
      '转重症监护室',
      '总值班电话',
      '重症监护室电话多少',
      '转6001',
      '转6102',
      '帮我转13900139000',
      '转人工',
    ])
      assert.is(await talk({ said: [text] }), await talk({ said: [text], entries: [] }), text);
  });

  it('does not connect an entry that was withdrawn after the offer', async () => {
    const { chat, phoneBook } = open({});
    await chat.say('病案室');
    phoneBook.listings = [];
    assert.match(await chat.say('对'), '<agent>');
    assert.is(chat.state.extension, undefined);
  });

  it('leaves bookings, symptoms and questions alone', async () => {
    const rows = readFileSync(REQUESTS_FILE, 'utf8').trim().split('\n').slice(1);
    const others = rows.filter((row) => !row.startsWith('transfer')).map((row) => row.split('\t')[3]!);
    assert.ok(others.length > 250);
    const taken: string[] = [];
    for (const text of [
      ...others,
      '心内科',
      '我要挂骨科',
      '我妈在骨科病房住院，想约复查',
      '病案室在几楼',
      '我要改电话号码',
      '我的电话是多少',
      '急救电话是多少',
      '孩子发烧了，儿科电话多少',
    ]) {
      const { chat } = open({});
      await chat.say(text);
      if (
        chat.state.question.step === 'listing' ||
        chat.state.said.some(({ template }) => /office/i.test(template))
      )
        taken.push(text);
    }
    assert.equal(taken, []);
  });
});
