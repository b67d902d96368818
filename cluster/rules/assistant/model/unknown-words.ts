/**
 * Notices that a request may be for another patient. No list has every name, pet name and kinship term, so this lists the
 * words that cannot mean a person, and treats any other as one that might (docs/adr/0111-one-dialogue-for-phone-and-chat.md).
 */
import { findTerms } from '../../specialties/model/find-terms.js';
import { readTokens, type Readings } from '../../triage/model/read-tokens.js';
import { findTimes } from './find-times.js';
import { anyOf, anyWord, replaceSpans } from './patterns.js';

/**
 * Add no pronoun of the third person, and no character that begins a pet name (小, 阿, 老). A word that can exclude the writer
 * is known only within a phrase that cannot: a negation (不, 没), a contrast (别的, 另外) and acting for a person (帮, 给, 替).
 */
const CHINESE = [
  '我 自己 本人 你 您 你们 帮我 给我 替我 为我 请帮忙 麻烦帮忙 请 请问 麻烦 劳驾 谢谢 多谢 感谢 你好 您好 喂 不好意思 抱歉 对不起 辛苦',
  '的 了 吗 呢 吧 啊 呀 哦 噢 嗯 呃 哈 啦 嘛 么 哎 是 有 在 要 想 能 会 就 还 再 也 都 又 把 到 从 去 来 过 得 着 和 跟 对 行',
  '好的 好了 好吗 好吧 好像 可以 可不可以 能否 是否 需要 希望 打算 准备 应该 可能 已经 现在 目前 最近 之前 以前 原来 原先 本来 刚才 刚刚',
  '上次 下次 这次 那次 一直 还是 或者 但是 不过 因为 所以 然后 顺便 如果 的话 其实 直接 重新 全部 所有 赶紧 尽快 尽量 马上 临时 突然',
  '这 那 个 哪 几 些 儿 一下 一个 一次 一点 一天 一声 一趟 两个 第一 第二 第三 最后 什么 怎么 怎么样 怎样 如何 多久 多少 哪天 哪里 几点 有点',
  '时候 时间 时段 日期 日子 那天 改天 任何 随便 最早 最快 早 晚 早点 晚点 往前 往后 前面 后面 以后 之后 左右 提前 推迟 推后',
  '预约 约 挂 号 号源 订 预订 预定 定 安排 登记 取消 退 掉 撤 撤销 删 作废 改 更改 修改 变更 换 更换 调 调整 挪 推 延 延期 延后 改期 成 为止',
  '改为 换为 查 查询 查看 看 瞧 问 咨询 确认 知道 告诉 记得 记不清 记录 忘 忘记 成功 约上 挂上 约好 挂好 做好 出好 办 办理 做 拍 抽 验 照 取 拿',
  '查下 看下 问下 改下 退下 取消下 出 出来 完 算了 等 状态 情况 进度 信息 网上 手机 电话 微信',
  '报告 结果 单 单子 片 片子 检查 检验 化验 体检 血 尿 血常规 尿常规 肝功能 肾功能 肝功 血糖 血脂 核酸 病理 活检 彩超 超声 核磁 磁共振 共振',
  '胸片 心电图 胃镜 肠镜 胃肠镜 产检 唐筛 超 光 门诊 科 科室 医院 医生 大夫 主任 教授 专家 普通 特需 看病 就诊 复诊 复查 初诊 手术 开药',
  '有事 有点事 急事 没空 有空 空 方便 合适 冲突 来不及 赶不上 没法 无法 办法 上班 加班 请假 出差 开会 上课 考试 工作 单位 公司 外地 不舒服',
  '找 瞅 排 留 加号 名额 位置 空位 余号 去掉 划掉 销 放弃 顺延 收到 短信 我名下 清楚 正好 上回 今儿 下去 两天 几天 先 才 做完 弄',
  '记 赶 最好 只能 申请 因故 重复 不变 停诊 换药 术后 治疗 白天 夜间 看牙 转人工 院区 到底 份',
  '之间 中间 最晚 最迟 太早 太晚 更早 更晚 靠后 靠前 一些 同一 同样 一样 照旧 工作日 只有 或 才能 无所谓 一周 一个星期 两周 三天 呗 哪位 选',
  '稍等 考虑 让我 日程 明白 听清 没听清 一遍 再说 说错 记错 看错 打错 留着 保留 干脆 万一 要是 挂号费 费用 手续费 收费 扣钱 扣费 退费 退款 退钱 多少钱 医保 空腹 几楼',
  '自动 这样 那样 这么 那么 这回 这边 这里 那边 搞错 弄错 选错 挂重 约重 挂多 刚挂 刚约 确定 确实 实在 真的 估计 恐怕 大概 差不多 只是 只要 只留 而已 暂时',
  '礼拜 星期 收钱 加钱 花钱 另外收钱 另外收费 额外 给医生看 给大夫看 小时 一小时 两小时 半小时 半个小时 分钟 钟头 当天 整天 全天 半天 一早 值班 下班 下课 培训 会议 有课 行程 计划 有变 变动 旅游 出门 回家 回来 老家 家里有 下雨 下雪 天气 堵车 休息 调休',
  '起不来 走不开 过不去 过不来 赶不过 赶不回 回不来 赶不及 抽不开身 请不了假 请不下假 用不着 用不上 不疼了 好多了 好转 没事了 不用去了 不过去了 不过来了 没问题 没关系 不着急',
  '影响 爽约 违约 黑名单 原路 退回 到账 会不会 用不用 需不需要 通知 提醒 取号 身份证 医保卡 就诊卡 报销 停车 迟到 地方 诊室 有效 操作 处理 系统 挂的 一共 总共 分别 具体',
  '眼睛 牙齿 皮肤 心脏 耳朵 鼻子 嗓子 膝盖 看腿 看腰 看胃 洗牙 补牙 拔牙 太赶 太远 太忙 比较 稍微 其中 剩下 余下 就行 就好 越早越好 越晚越好 越快越好 空档 下旬 照常 机器人',
  '推一推 挪一挪 调一调 改一改 挂着 约着 转到 改签 原定 核实 核对 千万 一定 肯定 一会 一会儿 晚到 堵 路上 限号 不凑巧 不想要了 不打算 住上院 住院 给退 给取消 给改 留 还要 记岔 肝功 指标 调药',
  '最前 最后面 最上面 最下面 日历 日历上 本子 纸 纸条 找不着 找不到 弄丢',
  '账号 账户 里 里面 上面 下回 这下 提 瞧瞧 瞅瞅 来着 在不在 对不对 好不好 成不成 没看的 没去看 没挂上 没约上 没抢上 没抢到 抢号 快疯了',
  '用 继续 同意 再见 拜拜 能不能 行不行 是不是 要不要 有没有 出没出 要不 没错 约错 挂错 不用了 不要了 不知道 不记得 不清楚 不太清楚',
  '去不了 来不了 到不了 去不成 不能去 不能来 不去了 不来了 不看了 不用看了 不想去了 不想看了 不需要了 没时间 没办法 没出 没有出 没收到 没有收到 查不到',
];
/** The same words are left out here, and so are "we", "mine" and given names such as will, may, mark, hope and bill. */
const ENGLISH = [
  'i im ive id ill me my myself you your it its this that thats these those there the a an any all both one first second third last',
  'is are am was were be been do does did have has had can could would should yes',
  'want wanted need needed like get got make made take go going come coming came see give tell let know find look show put keep help wondering',
  'to for of on in at by from with about up out off back if whether and or so because as just still yet already now again anymore',
  'what whats when whens where which how same new next upcoming existing current earlier earliest later latest soon',
  'hi hello hey bye forget please thanks thank sorry ok okay sure actually unfortunately possible asap only also longer more done over',
  'appointment booking book booked visit slot reservation consultation schedule scheduled cancel cancelled canceled reschedule move change',
  'postpone push switch bring forward drop remove delete list check confirm remind forgot remember available ready status time date day week',
  'report result test lab blood urine scan ct mri x ray xray b ultrasound biopsy pathology checkup follow followup doctor specialist clinic',
  'department hospital work busy meeting trip due through feeling better kindly rebook exam um something anything opening down sick oclock',
  'after before between around until than too early late fine works then wait moment think repeat fee refund',
];
const listWords = (lines: readonly string[]): string[] => lines.flatMap((line) => line.split(' '));
const CHINESE_WORDS = new Set(listWords(CHINESE));
const ENGLISH_WORDS = new Set(listWords(ENGLISH));
const WORD_LENGTH_MAX = 4;
/** Any doubled character may be a pet name (来来, 晚晚), except the verbs and interjections that patients double, and 去不了了. */
export const PET_NAME = /(?![想好行看查问改换调挪找瞧瞅等谢刚拜嗯哦噢哈对是不]|(?<=不)了)(\p{Script=Han})\1/u;
/** Stands for a time, a doctor or a clinical term. */
export const VALUE = '#';
/** Phrases in which a negation or a contrast plainly is about something other than the patient. */
const KNOWN_PHRASES = new RegExp(
  anyOf(
    '^(?:嗯?好|不[是对行要用]?|没有|错了|no|nope)(?=,|$)',
    `(?:不是|不要|除了|避开|别[排约挂]?在?|\\b(?:not|instead of) (?:on |at |in |the )*)${VALUE}`,
    `(?:${VALUE}|时间|日期|科室)[我都也]{0,2}(?:不太?(?:行|方便|合适|对)|错了)|不是?[要想]?(?:取消|退号)(?![我自本])`,
    '(?<=^|,|算了)(?:[那我就先]|要不|还是){0,4}(?:不用?|别)(?:[改退挂约]|取消)了(?=吧?(?:,|$))',
    `^不是[这那]个(?=,?是${VALUE})|(?<=${VALUE}(?:的|那个)?)(?:别动|不用?动)|^帮忙(?=[看查][看查一下]{0,2}我)|(?<=号就?(?:自动)?)没了`,
    `不看${VALUE}了`,
    '(?<=^|,|千万|号)(?:别|不要)(?:给我|把我的号)?(?:退|取消)了?(?=,|$)',
    '(?<=[了来好上到行成以改退约]|日子|日期|时间)(?:没有?|不)(?=[啊呀]?(?:[,?]|$))',
    '(?:别的|其[他它]的?)(?:时间|时段|日子|医生|大夫|医院|地方|安排|事|科|选项|吗)|(?:不要|不想[找挂看])[这那][个位](?:医生|大夫|时间)',
    anyWord(
      '(?:cant|cannot|can not|can no longer|wont|wont be able to) (?:make it|make (?:my|the) appointment|come|go|attend)',
      '(?:not|isnt|arent|hasnt|havent) (?:ready|out|come|received)|dont (?:remember|know)|(?:doesnt|wont) work|never ?mind',
      '(?:another|other|different|some) (?:time|day|date|slot|doctor|department|option)s?|another appointment|instead$|but (?=i\\b)',
    ),
  ),
  'g',
);
/** The other kinds include words for children and parts of the body that are also names. */
const CLINICAL_TERMS = new Set(['name', 'disease', 'symptom']);

/** Tries every division, since the longest word may leave a rest: 约上次 is 约 and 上次, not 约上. */
function consistsOfKnownWords(run: string): boolean {
  const isEnd = [true];
  for (let end = 1; end <= run.length; end += 1)
    for (let start = Math.max(0, end - WORD_LENGTH_MAX); start < end; start += 1)
      if (isEnd[start] === true && CHINESE_WORDS.has(run.slice(start, end))) isEnd[end] = true;
  return isEnd[run.length] === true;
}

/** @param text A result of `respell`, with `VALUE` for the names of doctors. */
export function hasUnknownWords(text: string, today: string, readings: Readings): boolean {
  const withoutTimes = replaceSpans(text, findTimes(text, today), VALUE);
  const tokens = readTokens(withoutTimes, readings);
  const terms = findTerms(tokens, readings)
    .filter(({ meaning }) => CLINICAL_TERMS.has(meaning.kind))
    .map(({ from, to }) => ({ start: tokens[from]?.start ?? 0, end: tokens[to - 1]?.end ?? 0 }));
  const rest = replaceSpans(withoutTimes, terms, VALUE).replaceAll(KNOWN_PHRASES, ',');
  const words = rest.match(/\p{Script=Han}+|(?:(?!\p{Script=Han})\p{L})+/gu) ?? [];
  return words.some((word) =>
    /\p{Script=Han}/u.test(word)
      ? PET_NAME.test(word) || !consistsOfKnownWords(word)
      : !ENGLISH_WORDS.has(word) && !ENGLISH_WORDS.has(word.replace(/(?<=.{3})s$/, '')),
  );
}
