import { composeText } from '#appliance/business/channels/sms/compose-sms.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import { asksForReply, findApproved } from '#appliance/business/channels/sms/model/abilities.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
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
