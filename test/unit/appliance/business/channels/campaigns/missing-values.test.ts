import {
  findSpeech,
  planSmsFor,
  writeText,
} from '#appliance/business/channels/campaigns/campaign-messages.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { assert, spec } from '#test/support/spec.js';

const TEXT = '请于{date} {time}到{location}，{doctor}医生。';
const values = { date: '2027-01-02', time: '09:00' };

spec('a reminder with missing values', (it) => {
  it('is a whole sentence, and keeps every instruction', () => {
    for (const [template, expected] of [
      [TEXT, '请于1月2日 09:00到本院。'],
      [
        '{name}，您预约了{date}的{department}门诊（{doctor}医生）。地点：{location}。退订回TD',
        '您预约了1月2日的门诊。退订回TD',
      ],
      [
        '{name}您好，请{time}空腹到{department}{location}找{doctor}医生抽血。',
        '您好，请09:00空腹到本院找出诊医生抽血。',
      ],
      ['时间：{time}，医生：{doctor}，请带医保卡。', '时间：09:00，请带医保卡。'],
    ])
      assert.is(writeText(template, values), expected);
  });

  it('is whole in a call, and fills every variable of an approved template', () => {
    const settings = { callText: TEXT, templateId: 'visit' } as CampaignSettings;
    assert.equal(findSpeech(settings, values)?.at(-1), { kind: 'text', text: '到本院。' });
    const draft = planSmsFor(settings, { number: '', values }, [{ id: 'visit', text: TEXT }]);
    assert.is(
      draft.values
        .map(({ value }) => value)
        .join(' ')
        .trim(),
      '1月2日 09:00 本院 出诊',
    );
  });
});
