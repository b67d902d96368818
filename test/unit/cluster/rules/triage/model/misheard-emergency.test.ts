import { cases } from '#test/support/cases.js';
import { EXAMPLE_RULES } from '#test/support/speech/example-rules.js';

cases<string>('words that resemble an emergency phrase', EXAMPLE_RULES.respellAsEmergency, [
  ['one final may differ', '孩子在充处', '孩子在抽搐'],
  ['or one initial', '我大婚礼了', '我大昏迷了'],
  ['but not both', '我大婚纱了', undefined],
  ['血 has a colloquial reading', '他图了好多些。', '他出了好多血。'],
  ['a short phrase needs a person', '正在充处', undefined],
  ['shortly before it', '孩子突然充处', '孩子突然抽搐'],
  ['and no further', '孩子刚才在充处', undefined],
  ['who is no part of it', '我自己', undefined],
  ['a long one needs none, and two syllables may differ', '产博过气', '喘不过气'],
  ['but not three', '产博锅鸡', undefined],
  ['and none wholly', '不想看了', undefined],
  ['the phrase ends the report', '我爸血压有点高', undefined],
  ['a request for a visit has been heard well enough', '孩子挂充处', undefined],
  ['so has a question', '孩子在充处吗', undefined],
  ['and a long sentence', '从学校回来以后就一直产博过气', undefined],
  ["the hospital's exceptions hold", '他是中度', undefined],
]);
