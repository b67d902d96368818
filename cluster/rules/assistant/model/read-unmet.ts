/** Finds the wishes by which the assistant cannot select a slot, so that it can say so. The texts are skeletons of one clause. */
import { anyWord, pattern } from './patterns.js';
import type { UnmetWish } from './understanding.js';

const KINDS: readonly (readonly [UnmetWish, RegExp])[] = [
  [
    'campus',
    pattern(
      '(?<!住)院区|[分总]院|本部|分部|[东西南北新老]院(?!长)|[东西南北新]区|离[^,]{1,4}近[一点些]*的',
      anyWord('campus|branch|(?:east|west|north|south|main) (?:site|hospital|building)'),
    ),
  ],
  [
    'doctorSex',
    pattern(
      '[男女](?:性|士)?的?(?:医[生师]|大夫|专家|主任|教授)|(?:医生|大夫)[^,]{0,4}[男女]的|(?:[要找有换挑选]|最好是?|得是)一?[个位]?[男女]的|^[男女]的',
      anyWord('(?:fe)?male|(?:wo)?man doctor|lady doctor'),
    ),
  ],
  [
    'doctorGrade',
    pattern(
      '专家|主任|教授|主治医师|[正副]高|特需|名医|普通(?:号|门诊|的|医生|大夫|就)|职称|级别|资深|资历',
      anyWord('senior|chief|professor|consultant|expert|junior'),
    ),
  ],
  [
    'price',
    pattern(
      '便宜|实惠|省钱|[太最别不很]贵|贵的|[元块]钱?(?:以[内下]|之内|左右|的)|(?:[不别]要?能?超过|低于)[^,@]{1,4}[元块]|(?:费|价格?|费用)[^,]{0,3}[低少](?!钱)|预算|免费的',
      anyWord('cheap\\w*|expensive|yuan|budget|afford\\w*'),
    ),
  ],
  [
    'date',
    pattern(
      '农历|阴历|[腊正]月|(?:节|过完?年|放假|[寒暑]假|开学|发工资|例假|月经[^,]{0,2})[以之]?[前后](?=[的再吧去来,]|$)|(?:[寒暑]假|放假)(?:的时候|期间)',
    ),
  ],
  [
    'several',
    pattern(
      '[挂约][^,]{0,5}[两俩三2]个?[^,@]{0,3}号|各[挂约]|[挂约]#[和跟]#|我[和跟][^,]{1,4}都[要想]?[挂约看]',
    ),
  ],
  [
    'message',
    pattern(
      '转告|备注|留言|[捎带]个?话|[跟和给](?:医生|大夫|&|护士)[^,]{0,2}(?:说|讲|打个?招呼)|告诉(?:医生|大夫|&)|(?:让|请|叫)(?:医生|大夫|&)等',
      anyWord('tell the doctor|let the doctor know'),
    ),
  ],
];
/** The patient describes the doctor or the visit in words that select nothing, or insists on something. */
const OTHER = pattern(
  '(?:[要找挂约换选挑]|最好是?)一?[个位名间](?![@#&]|别的|其[他它]|[最靠]?[早晚前后])[^,@#&]{1,10}的(?:#的?)?(?:医生|大夫|诊室|号|,|$)',
  '(?:经验|年[纪龄轻资]|态度|技术|水平|口碑|耐心|擅长|会[说讲]|厉害|靠谱|有名|好一?点|人少|楼)[^,@#&]{0,6}的(?:#的?)?(?:医生|大夫|诊室|号)|(?:[老好]|年轻)(?:医生|大夫|中医)',
  '^我?(?:想?要|不要|得是)(?![^,]*(?:[@#&早晚前后快第别这那的他她]的|原来|刚才|[早晚快前后第]))[^,@#&]{2,10}的,?$|别给我(?:安排|[挂约排])[^,@#&早晚太]{2,6},?$|离[^,]{1,4}近一?点',
  '(?:最好|希望|尽量|必须|一定要|要求|只要|前提是)(?![^,]*(?:[@#&早晚快前后]|时间|[挂约改换]上?[,了]))[^,]{2}',
  '(?:[要借备留供排]|安排)一?[个辆台位名下]?(?:轮椅|翻译|手语|陪诊|车位|床位|担架|单间)|加个?号|插个?队|无障碍|[视线网][频上][问看门]诊|上门|不用?排队的|提醒我',
  // Only a consultation is booked.
  '(?<![不没别用要想])(?:[想要]{1,2}|预?约|打算|准备)去?[做拍照查]一?[个下次]?[^,过完了]{0,5}(?:[胃肠喉]镜|ct|核磁|磁共振|b超|彩超|造影|手术)(?![^,]*[吗么?])|无痛[胃肠]{1,2}镜,?$(?<![过完了不][^,]*,?)',
  anyWord('wheelchair|interpreter|(?:who|that) speaks|[a-z]+ speaking|experienced|ground floor|video'),
);
const INDIFFERENT = /都(?:行|可以|一样)|无所谓|不挑|不限|随便/;
/** 专家号多少钱 and 是东院吗 ask for a fact, and 上次在东院看的 tells one. */
const NO_WISH = pattern(
  '怎么|多少|几[楼点]|在哪|区别|是不是|^[^,]{0,6}是[^,]{1,6}(?:[吗么吧]|还是)|[男女]的[男女]的|上次|[之以]前|[看查做开]的,?$|(?:专家|主任|教授)(?:说|让|叫|建议)',
  '^ ?(?:how|where|what|is)\\b',
);

export function listUnmetWishes(skeleton: string): readonly UnmetWish[] {
  if (INDIFFERENT.test(skeleton)) return [];
  const kinds = KINDS.filter(
    ([kind, words]) => words.test(skeleton) && (kind === 'date' || !NO_WISH.test(skeleton)),
  ).map(([kind]) => kind);
  return kinds.length === 0 && OTHER.test(skeleton) && !NO_WISH.test(skeleton) ? ['other'] : kinds;
}
