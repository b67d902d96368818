import { judgeHeard } from '#appliance/call-control/routing/model/judge-heard.js';
import type { Heard } from '#cluster/rules/speech/model/heard.js';
import { cases } from '#test/support/cases.js';
import { EXAMPLE_RULES } from '#test/support/speech/example-rules.js';

cases<Heard & { readonly isWaiting?: boolean }>(
  'what speech may cause',
  ({ isWaiting = true, ...heard }) => {
    const { text, found, possibleRoute } = judgeHeard(heard, isWaiting, EXAMPLE_RULES);
    const facts = [text, found.verdict, found.isEmergency && 'acts', found.category, ...found.words];
    return [...facts, possibleRoute && `offers ${possibleRoute.phrase}`].filter(Boolean).join(' ');
  },
  [
    ['ordinary words cause nothing', { text: '口腔科' }, '口腔科 routine'],
    [
      "the caller's own words act",
      { text: '胸痛', asExpected: '胸外科' },
      '胸痛 emergency acts chest-pain 胸痛',
    ],
    ['a favoured keyword is asked about', { text: '商行', asKeyword: '胸痛' }, '商行 unsure chest-pain 胸痛'],
    [
      'so is one from the expected replies',
      { text: '商行', asKeyword: '上海', asExpected: '昏迷' },
      '商行 unsure unconscious 昏迷',
    ],
    [
      'words that sound like an emergency are asked about',
      { text: '孩子在充处' },
      '孩子在充处 unsure seizure 抽搐',
    ],
    [
      'also in a biased reading',
      { text: '我大回来了', asKeyword: '我大婚迷了' },
      '我大回来了 unsure unconscious 昏迷',
    ],
    ['but not in a conversation', { text: '孩子在充处', isWaiting: false }, '孩子在充处 routine'],
    ['nor if they are denied', { text: '孩子没有充处' }, '孩子没有充处 routine'],
    ['a bias hides no denial', { text: '口腔科', asKeyword: '没有抽搐' }, '口腔科 routine'],
    ['the spoken emergency key is asked about', { text: '按一' }, '按一 unsure help 按一'],
    ['so is the star', { text: '星号键' }, '星号键 unsure help 星号键'],
    ['another key is not', { text: '按二' }, '按二 routine'],
    ['a numeral in a conversation is no key', { text: '一', isWaiting: false }, '一 routine'],
    [
      'a favoured route is offered',
      { text: '郭秀兰医生', asKeyword: '郭秀兰低烧' },
      '郭秀兰医生 routine offers 低烧',
    ],
    [
      'also from the second reading',
      { text: '医生', asKeyword: '一生', asExpected: '发烧' },
      '医生 routine offers 发烧',
    ],
    ["the caller's own route needs no offer", { text: '发烧', asKeyword: '低烧' }, '发烧 routine'],
    ['a topic is left to the assistant', { text: '瓜好', asExpected: '投诉' }, '瓜好 routine'],
  ],
);
