import { composeText } from '#appliance/business/channels/sms/compose-sms.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import {
  asksForReply,
  findApproved,
  listAbilities,
  withoutPrompts,
} from '#appliance/business/channels/sms/model/abilities.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

spec('fitting a text to an SMS connection', (it) => {
  it('tells a request for a reply from other uses of the word', () => {
    const requests = [
      '回复１确认',
      '参加请回复“是”',
      '确认回Y',
      '如有不适可直接回复',
      '回复本短信即可，拒收请回复R',
      'Reply YES to confirm',
    ];
    const others = [
      '请勿回复本短信',
      '我们会尽快回复您',
      '请回2号楼取药',
      '退订回TD',
      '拒收请回复R',
      '回复TD退订',
      'Do not reply to this message',
    ];
    assert.equal([...requests, ...others].filter(asksForReply), requests);
  });

  it('chooses the closest approved template, and none that would change a word', () => {
    const templates = [
      { text: '您{rest}', providerId: 'wide' },
      { text: '您{date} {time}的门诊。', providerId: 'close' },
      { text: '请复诊' },
      { text: '{a}和{a}', providerId: 'twice' },
    ];
    const find = (text: string) => findApproved({ templates } as SmsSettings, text);
    assert.equal(find('您1月2日 09:00的门诊。'), {
      providerId: 'close',
      values: { date: '1月2日', time: '09:00' },
    });
    assert.is(find('您1月2日 09:00的门诊。已取消')?.providerId, 'wide');
    assert.equal(['请复诊', '您', '请您复诊', '甲和乙'].filter(find), []);
  });

  it('offers an opt-out by phone on an account without replies, unless only the other wording is approved', () => {
    const compose = (kind: string, text: string, ...approved: string[]): string => {
      const templates = approved.map((one) => ({ text: one, providerId: '1' }));
      const settings = { gateway: { kind, isOneWay: true }, templates } as SmsSettings;
      return composeText(draftSms('', { text }), { settings, version: 1, callbackToken: '' }).text;
    };
    const [byReply, byPhone] = ['请复诊。退订回TD', '请复诊。退订请致电医院'];
    for (const text of [byReply, '请复诊。拒收请回复R', '请复诊。回T退订'])
      assert.is(compose('smpp', text), byPhone);
    assert.is(compose('aliyun', byReply, byReply, byPhone), byPhone);
    assert.is(compose('aliyun', byReply, byReply), byReply);
  });
});

const ALL = ['receipts', 'replies', 'freeText', 'emergencyAdvice', 'codes', 'changes', 'clinicNotices'];
const approved = (id: string, text = '') => ({ id, text, providerId: '1' });
const NOTICE = '停诊。已知悉请回复1，需要改约请回复2。';
const ADVICE = approved('own', '您描述的情况可能危及生命，请立即拨打120。回复1，我们马上给您回电。');

cases(
  'an SMS connection lacks',
  (given: { kind: string; isOneWay?: true; hasToken?: false; templates?: readonly object[] }) => {
    const { templates = [], hasToken = true, ...gateway } = given;
    const abilities: readonly string[] = listAbilities({ gateway, templates } as SmsSettings, hasToken);
    return ALL.filter((one) => !abilities.includes(one)).join(' ');
  },
  [
    ['nothing as a session', { kind: 'smpp', hasToken: false }, ''],
    ['nothing with callbacks', { kind: 'http' }, ''],
    [
      'all that arrives, without a token for callbacks',
      { kind: 'http', hasToken: false },
      'receipts replies emergencyAdvice',
    ],
    ['replies on a one-way account', { kind: 'smpp', isOneWay: true }, 'replies emergencyAdvice'],
    [
      'every text without approved templates',
      { kind: 'aliyun' },
      'freeText emergencyAdvice codes changes clinicNotices',
    ],
    ['nothing with approved free text', { kind: 'tencent', templates: [approved('text', '{text}')] }, ''],
    [
      'a text whose own template is not approved',
      { kind: 'aliyun', templates: [approved('text'), { id: 'identity-code', text: '' }] },
      'codes',
    ],
    [
      'only free text with a template for each use',
      {
        kind: 'aliyun',
        templates: [
          approved('identity-code'),
          approved('appointment-change'),
          approved('clinic-cancellation', NOTICE),
          ADVICE,
        ],
      },
      'freeText',
    ],
    [
      'notices whose approved text asks for a reply that cannot arrive',
      { kind: 'smpp', isOneWay: true, templates: [approved('clinic-cancellation', NOTICE)] },
      'replies emergencyAdvice clinicNotices',
    ],
    [
      'no notices if that request can be removed',
      { kind: 'smpp', isOneWay: true, templates: [{ id: 'clinic-cancellation', text: NOTICE }] },
      'replies emergencyAdvice',
    ],
  ],
);

cases('a text for an account without replies', withoutPrompts, [
  ["loses a reminder's prompt", '请复诊。确认请回复1，取消请回复2。', '请复诊。'],
  ['gets another way to rebook', NOTICE, '停诊。需要改约请致电医院。'],
  ["keeps an author's words", '不适请回复1或拨打120。', '不适请回复1或拨打120。'],
]);
