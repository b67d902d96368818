import { isConsent } from '#cluster/rules/assistant/model/read-consent.js';
import { cases } from '#test/support/cases.js';

type Change = Parameters<typeof isConsent>[1];

/** A clause that begins with `!` tells of a symptom. */
function decide([change, text]: readonly [Change, string]): boolean {
  const clauses = text
    .split(/(?<=,)/)
    .map((one) => ({ skeleton: one.replace('!', ''), isComplaint: one.startsWith('!') }));
  return isConsent(clauses, change);
}

function rowsOf(change: Change, isYes: boolean, ...lines: readonly string[]) {
  return lines
    .flatMap((line) => line.split('|'))
    .map(
      (text) => [`${change}: ${text} is ${isYes ? 'a' : 'no'} yes`, [change, text] as const, isYes] as const,
    );
}

cases('the consent to a read-back', decide, [
  ...rowsOf(
    'book',
    true,
    '好的|好的,我老伴陪我来|行,我让闺女陪着去|好的我坐地铁过去|可以,我会带好身份证的|对,就是去开个药|好,我跟单位请个假|好,我记一下',
    '可以,&挺好的|好的,可算约上了|行,早点就早点|对,我一直找他看的|对,老病号了|好的,麻烦你了小姑娘|好的,拜拜|好,省得再跑|好,我怕没号了',
    '就这个吧,别的时间我也没空|好的,我不会迟到的|对,!最近老睡不着|对,!眼睛看不清|yes,my son will drive me|ok,ill bring my card',
  ),
  ...rowsOf(
    'book',
    false,
    '我老伴陪我来|好的,我老伴陪我来吗|好的,如果我儿子陪我去|好的,可能我儿子陪我去|好的,但是我坐地铁去|好的,没人陪我去|好的,我去社区看',
    '好的,我坐不了车去|好的,我带小明来|好的,豆豆陪我去|好的,社区更方便|好的,我明年来|好的,糖糖|好的,太贵了|yes,but ill drive',
    '对,!我妈头疼|对,!头已经不疼了|对,!咳嗽好多了|对,!想查胃病|对,!是胃疼|对,!腰疼得请假出差|对,!胃疼去社区|对,!给张三治胃病',
  ),
  ...rowsOf('move', true, '对,我闺女陪我去|好的,那天我正好休息'),
  ...rowsOf('move', false, '对,不要了|好的,那天我上班|好的,不改了'),
  ...rowsOf(
    'cancel',
    true,
    '对,不要了|是的,我那天要出差|对,已经在别的医院看过了|确认,以后有空再约|对,病已经好了|对,我挂错科了|对,把号让给别人吧|yes,im busy that day',
  ),
  ...rowsOf(
    'cancel',
    false,
    '好的,不要了|对,不用了|我那天要出差|对,我不出差了|对,出差取消了|对,我忙完就过去|对,我老伴陪我来|对,不好意思搞错了|对,我要出差吗|对,我在家里',
  ),
]);
