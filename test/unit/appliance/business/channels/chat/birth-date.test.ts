import { findBirthDate, maskNumbers } from '#cluster/base/birth-date.js';
import { ChatIdentity, maskProof } from '#appliance/business/channels/chat/chat-identity.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

spec('a typed date of birth', (it) => {
  it('is read in the ways that people write it', () => {
    for (const text of [
      ...[
        '19860715',
        '1986、7、15',
        '1986，7，15',
        '86年的7月15',
        '860715',
        '１９８６．７．１５',
        '86/7/15',
        '1986 7 15',
        '86年7月15号',
        '生日是1986年07月15日',
      ],
      ...[
        '一九八六年七月十五',
        '八六年七月十五日',
        'July 15, 1986',
        "July 15th, '86",
        '15th of jul 86',
        '15/7/1986',
        '7/15/1986',
      ],
    ])
      assert.is(findBirthDate(text, 2026), '19860715', text);
    assert.is(findBirthDate('二〇年十二月三十一号', 2026), '20201231');
    assert.is(findBirthDate('27年10月20日', 2026), '19271020');
  });

  it('is told from an incomplete date, and from other remarks', () => {
    for (const text of ['7月15号', '我生日是七月十五', '86年7月', '1986年腊月初八', 'July 15th'])
      assert.is(findBirthDate(text, 2026), '', text);
    for (const text of ['改到1月5日', '13900000001', '转人工'])
      assert.is(findBirthDate(text, 2026), undefined, text);
  });

  it('is masked like the code, at any step of an open check and among any words', () => {
    const mask = (text: string) => maskProof({ step: 'phone' }, text, Date.UTC(2026, 11, 30));
    assert.is(mask('400997，这两天有点咳嗽，晚上更厉害'), '••••••这两天有点咳嗽,晚上更厉害');
    assert.is(mask('我爸晕倒了，他是五九年八月十四的'), '我爸晕倒了,他是••••••');
    assert.is(mask('咳了3天，改到1月5日'), '咳了3天，改到1月5日');
  });

  it('is masked however its numerals are written or spread, unlike a vital sign', () => {
    const mask = (text: string) => maskProof({ step: 'code' } as never, text, Date.UTC(2026, 11, 30));
    for (const text of [
      '四零零九九七',
      '肆零零玖玖柒',
      'four double oh nine nine seven',
      'si ling ling jiu jiu qi',
      'seventeenth of May nineteen eighty',
    ])
      assert.is(mask(text), '••••••', text);
    assert.is(mask('生日是庚申年四月初四'), '生日是庚申年••••••');
    assert.is(mask('400，呃，997'), '••••••呃,••••••');
    assert.is(mask('400997 血压180/110 烧到39.5度'), '••••••血压180/110 烧到39.5度');
  });

  it('is preceded by a code, which any words may surround', () => {
    const identity = new ChatIdentity({ clock: new FakeClock() } as never);
    for (const text of [
      '400997，这两天有点咳嗽，晚上更厉害',
      '400997 3天没退烧了',
      'my code is 400997, thanks a lot',
      '四零零九九七一直没退烧',
      '四洞洞，勾勾拐',
      'four zero zero nine nine seven',
    ])
      assert.is(identity.findAnswer({ step: 'code' } as never, text), '400997', text);
  });

  it('is masked without the words around it', () => {
    for (const date of [
      '86年7月15号',
      '一九八六年腊月初八',
      '１９８６、７、１５',
      '15th of July 1986',
      '483921',
    ])
      assert.is(maskNumbers(`是${date}我一直胸口疼`, '•'), '是•我一直胸口疼', date);
  });
});
