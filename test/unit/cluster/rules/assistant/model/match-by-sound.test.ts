import { matchBySound } from '#cluster/rules/assistant/model/match-by-sound.js';
import { readings } from '#test/support/readings.js';
import { assert, spec } from '#test/support/spec.js';

const SLOTS = [
  '1月5日（周二）08:30 郑宏伟',
  '1月5日（周二）10:00 谢春芳',
  '1月6日（周三）14:00-17:00 郑宏伟',
];

spec('matching a reply by sound', (it) => {
  it('corrects a position, a time, a day and a name, and keeps the words around it', () => {
    const replies = {
      地耳歌: '第二个',
      '我要吧点办的。': '我要八点半的',
      兄弟一个吧: '第一个吧',
      时间: undefined,
      下午亮点: '下午两点',
      走散: '周三',
      正空位医生: '郑宏伟医生',
    };
    for (const [heard, meant] of Object.entries(replies))
      assert.is(matchBySound(heard, SLOTS, readings), meant, heard);
    assert.is(matchBySound('顾客，顾客', ['眼科', '骨科'], readings), '骨科');
  });

  it('matches no refusal, question, other number or unrelated reply', () => {
    for (const heard of [
      '不要地耳歌',
      '地耳歌不行',
      '别弟一个',
      '那些兄弟一个',
      '正空位吗',
      '四点',
      '第七个',
      '第四个',
      '喂你好',
      'ok',
      '',
    ])
      assert.is(matchBySound(heard, SLOTS, readings), undefined, heard);
  });

  it('does not choose between two that are equally close, or one that is barred', () => {
    assert.is(matchBySound('章民', ['张明', '张敏'], readings), undefined);
    assert.is(matchBySound('地衣歌', [undefined, '骨科'], readings), undefined);
  });
});
