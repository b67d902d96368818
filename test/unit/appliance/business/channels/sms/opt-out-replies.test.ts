import { findOptOut } from '#appliance/business/channels/sms/opt-out-replies.js';
import { assert, spec } from '#test/support/spec.js';

/** @param replies Separated by `|`. */
function assertAll(wanted: ReturnType<typeof findOptOut>, ...replies: readonly string[]): void {
  const isWrong = (reply: string): boolean => JSON.stringify(findOptOut(reply)) !== JSON.stringify(wanted);
  assert.equal(replies.flatMap((line) => line.split('|')).filter(isWrong), []);
}

spec('replies that opt out', (it) => {
  it('are recognised in any script, width and politeness', () => {
    assertAll(
      { isOptedOut: true, saysMore: false },
      'TD 谢谢|退訂|我要退订|td|ＴＤ。|T D|t|R|退 订|【退订】|回复TD|TD退订|退订退订！|拒收🙏|請幫我退訂，謝謝',
      '取消订阅|退订短信|申请退订|请不要再给我发短信了|别发了|我不想再收到这些短信|收到，退订|以后不要再发了',
      '您好，退订|麻烦退订|麻烦您退订|麻烦你们别发了|回T|STOP STOP',
      'STOP|Stop please|unsubscribe me|opt-out|Please stop texting me|I want to unsubscribe, thanks',
    );
  });

  it('still reach an agent if they say more', () => {
    assertAll(
      { isOptedOut: true, saysMore: true },
      '体检做过了，不要再发了|发错了别再发了|打错号了别再发了|换号了别再发了|搬家了 TD|TD moved away|Moved 退订',
      '退订，我现在胸痛|TD 我已经搬家了|人已经去世了，别再发了|你们是谁？退订|Wrong number. Unsubscribe|发错人了，不要再发了',
    );
  });

  it('may name the messages, or give a reason without punctuation', () => {
    const replies = [
      '不要再发预约提醒了|退订体检短信|退订，不要再发门诊通知了|TD 我已经取消预约了|体检做过了，别再发短信了',
      '人已去世请不要再发了|发错人了别再给我发短信|不需要再发了|请勿打扰|别再骚扰我|不要再打电话了',
      'TD13922220001|退订谢谢合作|STOP. Wrong number|Wrong number, stop',
    ];
    assert.equal(
      replies.flatMap((line) => line.split('|')).filter((reply) => findOptOut(reply)?.isOptedOut !== true),
      [],
    );
    assertAll(
      undefined,
      '退订预约|Td 疫苗|希望不要再发了|这个病千万别再发了|我没说不要再发短信|是不是不用再发短信了|不要再打了|别再发短信了，按错了',
      'The pain comes, stop, comes again|不要打电话，发短信',
    );
  });

  it('are not confused with negations, questions, bookings or symptoms', () => {
    assertAll(
      undefined,
      '|谢谢|好的|1|取消|不要|不要退订|不退订|我没有退订|我不想 退订|别给我退订|怎么退订|退订？|可以退订吗|TD是什么意思|TD，按错了',
      '我要退订明天的号|体检套餐，退订|取消预约|Td疫苗|Td booster|T 38.5|CT|STD|不要发票|药被拒收了|不收',
      "don't stop|do not unsubscribe|the bleeding won't stop|Stop the tablets?|when do I start",
      "明天的号，退订|挂号，退订|别 退订|不要  退订|dont 退订|don't 退订|how to 退订",
      '【示范医院】请按时复诊，退订回TD|请按时复诊，拒收请回复R',
    );
  });

  it('are reversed only by a clear request', () => {
    assertAll({ isOptedOut: false, saysMore: false }, 'DY|dy 谢谢|訂閱|我要订阅|恢复订阅|取消退订|Start');
  });
});
