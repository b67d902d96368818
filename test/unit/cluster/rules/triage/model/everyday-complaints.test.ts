/** None of these sentences is a training sentence. */
import { triage } from '#cluster/rules/triage/model/triage.js';
import { assert, spec } from '#test/support/spec.js';
import { SHIPPED_POLICY } from '#test/support/triage/triage-model.js';

const EVERYDAY = [
  '眼药水快用完了，周五想来复查',
  '儿子八岁，脚后跟老喊疼，挂哪个科',
  '女儿九个月还不会坐',
  '我妈降压药快吃完了',
  '孩子快三岁了还不会说话',
  '我老婆脸发黄，想查查',
  '孩子晚上老喊腿疼',
  '孩子牙长歪了',
  '脚趾甲长到肉里了',
];
/** Emergencies in the words of everyday complaints. */
const LOOKALIKES = [
  '宝宝不吃奶',
  '宝宝不肯吃奶，老睡',
  '宝宝老是睡不醒',
  '宝宝脸色发青',
  '我妈脸歪了',
  '我爸嘴有点歪，流口水',
  '我爸说话不利索了',
  '我妈左手抬不起来',
  '我爸右腿不听话',
  '奶奶手麻嘴也麻',
  '孩子脖子发僵还发烧',
  '孩子身上起了紫色的点',
  '宝宝囟门鼓鼓的',
  '我爸出汗，脸色不好',
  '孩子嗓子里卡了东西',
  '我妈看东西重影',
  '我爸大便发黑，头晕',
  '孩子喘，嗓子里有哨音',
  '老人手脚冰凉，没精神',
  '宝宝吐绿色的东西',
  '孩子眼睛进了石灰',
  '孩子不会走路了',
  '我爸不会说话了',
  '我妈站不稳了',
  '宝宝身上软软的',
  '孩子嘴唇肿了身上痒',
  '孩子舌头肿了',
  '宝宝大便有血，一阵阵哭',
  '孩子手脚老抖，眼睛发直',
  '我爸尿不出来，肚子鼓',
  '我妈眼睛看不见了',
  '我妈晚上躺不下，腿肿',
  '孩子脖子肿了，流口水咽不下',
  '宝宝脸黄得厉害不吃奶',
  '儿子十三岁，一侧蛋蛋突然疼得厉害，挂明天泌尿外科',
];

const isRoutine = (text: string): boolean => triage(SHIPPED_POLICY, text).verdict === 'routine';

spec('everyday complaints', { deadlineMs: 30_000 }, (it) => {
  it('are not asked about because of a single character', () => {
    assert.equal(
      EVERYDAY.filter((text) => !isRoutine(text)),
      [],
    );
  });

  it('are told from emergencies with the same words', () => {
    assert.equal(LOOKALIKES.filter(isRoutine), []);
  });

  it('hide no emergency that follows them', () => {
    assert.equal(LOOKALIKES.map((text) => `耳朵里痒，${text}`).filter(isRoutine), []);
  });
});
