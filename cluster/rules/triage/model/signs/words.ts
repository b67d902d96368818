/**
 * Tells where the words of a Chinese text are, so that a sign does not match part of another word (重影 in 严重影响).
 * The segmenter is ICU's, which Node.js and browsers contain. Its dictionary has few medical terms, which are added here.
 */
import type { Span } from './markers.js';

/** Words that contain the characters of a sign and do not mean it. A sign contains such a word whole or not at all. */
const MEDICAL_WORDS = [
  '血压 血糖 血脂 血常规 血型 血管 血检 血象 血栓 血丝 血清 血氧 血小板 血红蛋白 血透 血沉 血色素 血液科 血液病 出血点 血球 血液循环 白血病',
  '抽血 验血 查血 采血 献血 输血 贫血 补血 活血 充血 淤血 瘀血 缺血 供血 气血 止血药',
  '抽烟 抽空 抽时间 抽奖 抽查 抽屉 抽签 抽水 抽样 抽取 抽风机 抽动症',
  '病毒 抗病毒 消毒 梅毒 尿毒 毒素 排毒 解毒 头孢 乳头 奶头 龟头 指头 舌头 骨头 枕头 针头 头发 头皮 眉头 额头 钟头',
  '心理 担心 小心 放心 恶心 烧心 手心 脚心 中心 胸片 胸外科 胸椎 胸罩 胸透 胸腔积液 呼吸科 呼吸道 呼吸内科 支气管',
  '口气 胀气 疝气 脚气 湿气 火气 气色 嗳气 生气 天气 脾气 哮喘 机器人 风吹 推迟 喷嚏 上火 火龙果 青霉素 青春 青光眼 紫外线 紫癜',
  '备孕 避孕 不孕 孕酮 孕检 白开水 温开水 凉开水 动不动 拉肚子 闹肚子 舌苔 脸颊 复发 不良反应 怀疑 突发性 过敏性鼻炎 晕车 吐奶',
].flatMap((line) => line.split(' '));
const MEDICAL_WORD = new RegExp(
  // In 血压不住 the blood cannot be stopped, and 今天气不够 is not about the weather.
  `(?:${MEDICAL_WORDS.toSorted((a, b) => b.length - a.length).join('|')})(?<!压(?=不住)|[今昨]天气)`,
  'g',
);

/**
 * Characters that leave the meaning of their neighbour as it is: grammar, degree, place, and parts and states of the body.
 * The dictionary joins them to it in 我想, 小脸, 摔下 and 昏迷不醒.
 */
const TRANSPARENT = new RegExp(
  `^[${[
    '我你他她它人们的地得了着过在到是有没不无都也还又就才很好太挺最更再要想会能被把给让和跟这那个些一二两三四五六七八九十几半多少',
    '上下出进来去起住开掉完成里外中前后左右边面部儿子头大小老全满整发变直快点次口声色样处经已正刚样总只条根块片颗粒把么',
    '身体手脚腿臂脸嘴唇眼睛舌牙鼻喉咙颈胸心肚腹胃背腰肩脑皮肉骨血汗水气尿便奶',
    '痛晕昏迷醒喘憋咳嗽呕吐泻麻木肿胀红白黑青紫冷热凉烧烫抖抽搐摔跌倒撞伤破裂断流喝吃吞咽叫喊哭睡躺动僵硬软死救鲜剧急猛塞飞',
  ].join('')}]*$`,
);

/** The most characters of a match that the medical list, and that the segmenter, may declare an accident. */
const ACCIDENT_MAX = { listed: 3, segmented: 2 };

export type Fit = 'whole' | 'unclear' | 'inside';

let segmenter: Intl.Segmenter | undefined;

export function lengthOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { start, end }) => sum + end - start, 0);
}

export class Words {
  readonly #text: string;
  /** The word of several characters that covers each position, if any. */
  readonly #wordAt: (Span & { readonly isMedical: boolean })[] = [];

  constructor(text: string) {
    this.#text = text;
    segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
    for (const { 0: word, index } of text.matchAll(MEDICAL_WORD)) this.#add(index, word, true);
    const rest = text
      .replaceAll(MEDICAL_WORD, (word) => '.'.repeat(word.length))
      .replaceAll(/[^一-鿿]/g, '.');
    for (const { segment, index } of segmenter.segment(rest)) this.#add(index, segment, false);
  }

  /**
   * Says whether a match consists of whole words. The segmenter errs, most of all on misheard speech, so only the medical
   * list proves the opposite. It is not asked about a long match, which is no accident.
   * @param stretches The parts of the match between its gaps.
   */
  fit(stretches: readonly Span[]): Fit {
    const leftovers = stretches
      .flatMap(({ start, end }) => {
        const [first, last] = [this.#wordAt[start], this.#wordAt[end - 1]];
        return [
          { word: first, text: this.#text.slice(first?.start ?? start, start) },
          { word: last, text: this.#text.slice(end, last?.end ?? end) },
        ];
      })
      .filter(({ text }) => text !== '');
    const length = lengthOf(stretches);
    if (leftovers.some(({ word }) => word?.isMedical))
      return length > ACCIDENT_MAX.listed ? 'unclear' : 'inside';
    return length > ACCIDENT_MAX.segmented || leftovers.every(({ text }) => TRANSPARENT.test(text))
      ? 'whole'
      : 'unclear';
  }

  /** Whether a character stands alone. A recogniser's error usually leaves one that forms no word with its neighbours. */
  hasStray(stretches: readonly Span[]): boolean {
    return stretches.some(({ start, end }) =>
      Array.from({ length: end - start }, (_, at) => this.#wordAt[start + at]).includes(undefined),
    );
  }

  #add(start: number, word: string, isMedical: boolean): void {
    if (word.length < 2) return;
    const span = { start, end: start + word.length, isMedical };
    for (let at = start; at < span.end; at += 1) this.#wordAt[at] = span;
  }
}
