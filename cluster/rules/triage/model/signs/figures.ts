/** Finds alarming words that report nothing: parts of names, exaggerations, and what is said of a device. */
import { anywhere, atEnd, atStart, english, type Mention } from './markers.js';

/** `possible` if the words can also be read as a report, as in 我爸昏迷病房没人. */
export type Figure = 'certain' | 'possible' | undefined;

const NAME_AFTER = atStart(
  '[性症病伤]?的?(?:中心|门诊|专[科病家]|[内外]?科|病[房区]|单元|绿色?通|筛查|风险|高危|防治|干预|热线|促醒|整形|介入|睡眠监测|咨询(?:门诊|电话)|康复|后遗|恢复期|家族史|病?史|手术|术后)',
  '[法术仪]?的?(?:培训|课|讲座|知识|常识|技能|演练|宣[传教]|科普|手册|证|[收车]?费(?![劲力])|发票|票据|记录|保险|理赔|鉴定|疤|[包箱膏室](?![友扎])|站(?![不都也着])|转运|调度|办公室|微创|三项|基因|检测|通道|恩人|(?:怎么|如何)收费)',
  ' (?:cent(?:er|re)|clinic|unit|ward|department|rehab|prevention|screening|risk|training|class|course|bill|fees?\\b|medic|specialist|awareness|survivor|hazard)',
);
const NAME_BEFORE = atEnd(
  '(?:[防抗]|治疗?|筛查|(?<![同放上])学习?|应对|关于|了解|擅长|陈旧性|腔隙性)(?:一下|老人|小儿|孩子)?|(?:眼皮|眼角)(?:[老总]是?|经常|有点)?',
  '(?<!showing |has )\\b(?:learn|signs of|(?:receipt|invoice|bill) for|insurance cover) (?:an? |the |my )?',
);
export const PATIENT = atEnd('[我他她爸妈爷奶娃人者位床客婆公哥姐弟妹叔姨生]|[孩儿孙妻]子|小孩|宝宝|女儿');

const HYPERBOLE_BEFORE = atEnd(
  '(?:笑|(?<![月岁天周]|肚子)大|苦|困|饿|贵|等|排|忙|挤|绕|烦|吵|慢|热闹|尴尬|无聊|折腾)[得的到][我人让都快要想简直真差点]{0,6}',
  '[气吓急累愁][得的到]?[我人]?(?:都?快要?|都要|差点儿?|简直)|[气吓急][出成]|(?:房贷|工作|生活|费用?)压得我?|赖床|句话|简直[是要让人]{0,3}',
  '\\b(?:nearly|almost) (?:had|gave me) an? |\\bgiv\\w+ me an? ',
);
const IDIOM = anywhere(
  '[气累][得到]?我?[都要想快直]{0,2}吐血|(?:钱包|荷包).{0,3}出血|心.{0,2}滴血|救命(?:钱|药|稻草|的)|跳楼价|[要用]憋气',
  '[对冲朝给]我.?翻白眼|压力.{0,6}喘不过气|气得.{0,5}[都快]要?犯|抢救一下|stroke of',
);
export const GRIEVANCE = anywhere(
  '排.{0,6}队|[排等]了.{0,4}(?:小时|钟头|午)|抢.{0,4}号|号.{0,3}难|价[格钱]|账单|缴费单|[收药查]费|太贵|这么[贵多]|态度|效率|流程|系统',
  '停车费|电话.{0,4}不通|房贷|作业|加班|验证码|密码|就诊卡|顺便|小程序|公众号|网站|难[挂抢约]',
);
const ALMOST = atEnd('(?:快要?|都要|真[要是想]|差点儿?|[让令]人|都想|我要|[看听气急][得的]我)[都给就]?');
/** The words with which people exaggerate. Nobody says 忙得我胸痛 for effect. */
const STOCK_EXAGGERATION =
  /血|[晕昏死疯炸]|断气|心梗|心肌梗|心脏病|脑梗|中风|不行|不醒|不过气|heart attack|stroke/;
const PERSON = anywhere(
  '[他她爸妈爷奶孩娃]|老[人伴公婆]|儿子|女儿|同[事学]|邻居|朋友|保安|[玩看]',
  english('he|she'),
);

const DEVICE =
  '(?:系统|网[站页络]|程序|软件|公众号|[手助号费印]机|电脑|页面|屏幕|按[钮键]|血[压糖][计仪]|轮胎|信号|点了|扫码|刷卡|\\bapp\\b|website|portal|system)';
const FAULTY_DEVICE = atEnd(
  `${DEVICE}(?:[又都也就快还老总是了,]|一直|突然|怎么|好像|是不是|彻底|[点按]了?|[卡死]机?|一点|半天|\\b(?:is|was|has|keeps)\\b| )*`,
);
const MALFUNCTION = anywhere(
  '反应|动静|抽|瘫|中毒|没气|不[动能行]|卡|黑|休克|抢救|respond|respons|crash|collapse',
);

/** The patient explains why a time is too early, and tells of nothing that has happened. */
const TOO_EARLY = /(?:太|那么|这么|有点儿?)早|[\d六七八九]点|[早上][上午晨]/;
const HAS_HAPPENED = /[突忽]然|今[天早]|现在|刚|摔|跌|倒|地上|[叫喊推]|不[来起]床?了|[晕痛软瘫]|怎么/;

export function findFigure({ words, before, after, start }: Mention, text: string): Figure {
  if (
    /起不/.test(before.slice(-1) + words + after.slice(0, 1)) &&
    TOO_EARLY.test(text) &&
    !HAS_HAPPENED.test(text)
  )
    return 'certain';
  if (NAME_AFTER.test(after)) return PATIENT.test(before) ? 'possible' : 'certain';
  if (NAME_BEFORE.test(before) && !/^(?:.?了|加重|越来越)/.test(after))
    return after === '' && /治疗?$/.test(before) ? 'possible' : 'certain';
  // People exaggerate about themselves. Said of somebody else, or as a fact, the words may be literal.
  const isOfOwn = !PERSON.test(before) && !/[得的到成出]$/.test(before);
  if (IDIOM.test(before.slice(-8) + words + after.slice(0, 2))) return isOfOwn ? 'certain' : 'possible';
  if (HYPERBOLE_BEFORE.test(before) || (ALMOST.test(before) && GRIEVANCE.test(text)))
    return isOfOwn && STOCK_EXAGGERATION.test(words) ? 'certain' : 'possible';
  const lead = text.slice(Math.max(0, start - 30), start);
  return MALFUNCTION.test(words) && !PERSON.test(lead) && FAULTY_DEVICE.test(lead) ? 'certain' : undefined;
}
