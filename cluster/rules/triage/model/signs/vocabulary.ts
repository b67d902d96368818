/**
 * The words from which signs are composed. A sign is a regular expression over normalised text (simplified, lower case,
 * 痛 for 疼), with two additions:
 *
 * - `~` skips a few characters or English words of the same clause, but no negation.
 * - ` & ` joins parts that may occur anywhere in the text. The last is the complaint, and the others are its setting.
 *
 * No clinician has reviewed the signs.
 */

export interface Signs {
  /** These escalate. */
  readonly sure: readonly string[];
  /** These make Wardline ask. */
  readonly unsure: readonly string[];
}

/** Returns a group that matches any alternative of any line. */
export const anyOf = (...lines: readonly string[]): string => `(?:${lines.join('|')})`;

export const NO = '(?:(?<!有)没有?|没得|冇|无|莫得|木有)';
export const NUMBER = '[\\d一二两三四五六七八九十半几]{1,4}';
export const SUDDENLY =
  '(?:突然|忽然|猛[地的然]|一下子|突发|骤然|冷不丁|好好的|好端端|一瞬间|.着.着[饭话]?就)';
/** 快 as "hurry". After a word of degree it means "fast", and before an amount or a date "almost". */
export const HURRY = `(?<![很太尽最越加痛愉凉])(?!(?<=[药素片膏林水号]都?也?)快要?(?:没有?了|不够))快(?![递捷乐越]|要?(?:[用吃喝抹滴打]完|到期|过期|开学|放假|过年|满|没药|${NUMBER}个?[岁年月周天]))`;
export const SEVERELY = anyOf(
  '厉害|不行|要命|要死|受不[了住]|[遭扛撑顶忍熬]不住|不得了|够呛|吓人|很凶|好凶|犀利|钻心|剧烈|严重|死去活来',
  '打滚|直不起|站不[起住]|动不了|不敢动|说不[出了]|直叫|直哭|直哼|[蜷缩]成',
);
export const CANNOT_MOVE = anyOf(
  '[抬举提]不[起动了]|动不[了得]|不[能会]动|动弹不|不听使唤|[使用]不上[劲力]|[拿握抓捏端]不[住稳]|郁唔到',
  `${NO}(?:力|劲|知觉|感觉)|发软|软了|软绵绵|瘫|耷拉|拖着`,
);

export const CHEST = '(?:胸|心口|心窝|心前区|心脏|心头)';
export const BELLY = '(?:肚子?|腹|胃)';
export const HEAD = '(?:(?<![心里外])头|脑袋|脑壳|后脑)';
export const THROAT = '(?:喉|嗓子|气管|气道|咽部)';
export const FACE = '(?:脸|面色|嘴|唇|口周|全身|浑身)';
export const LIMB = '(?:手|脚|腿|胳膊|臂|肢|身子|身体)';
export const ONE_SIDE = '(?:[半一左右单][边侧]|半[个拉]|[左右]半|一[只条]|[左右](?=[手腿脚胳臂]))';

export const BLUE = '(?:紫|青|[发变都]乌|乌了|乌黑|发绀|[发变死]灰|[发变]蓝)';
export const PALE = '(?:[煞惨苍刷蜡灰]白|白得|[脸唇]色?[都也发]+白|没有?血色)';
export const SWEAT = '(?:[冷虚大]汗|[一满浑全][身头脸]~汗|[冒淌]汗|汗~(?:湿透|直|往下)|湿透|湿冷)';
export const BREATHLESS = '(?:喘|憋|气[短紧促急]|气不够|[吸呼透]不|呼吸~(?:难|费|急|不)|上不来气)';
export const DROWSY = '(?:迷糊|迷迷糊|昏昏|昏睡|嗜睡|糊涂|胡话|不清醒|恍惚|不认[识得]?人|认不[出得]|睁不开)';
export const BLOOD = '血';

export const BABY = `(?:宝宝|婴|新生儿|奶娃|[小二]宝|毛毛|月子里|早产儿|满月|刚出生|(?:出生|生下来)~天|${NUMBER}(?:个多?月|天|周)大?的?(?:孩|娃|小|女儿|儿子|孙)|(?:孩子|娃|儿子|女儿|闺女|孙[子女])才?${NUMBER}个多?月)`;
export const CHILD = `(?:${BABY}|孩|娃|儿子|女儿|闺女|孙[子女]|外孙|小朋友|细路|崽)`;
const OFFSPRING = '(?:宝宝|宝贝|孩子|小孩|娃|伢|崽|小家伙|毛毛|bb|老[二三]|二宝)';
const WOMB = '(?:肚[子皮]?(?:里[头面边]?|入面)|腹[中内])';
/** The child before its birth. 孩子肚子里 is a child's own belly. */
export const UNBORN = `(?:胎儿|胎宝|(?<!${OFFSPRING}的?)${WOMB}(?:的|个|那个|有了?个?)?${OFFSPRING}|${OFFSPRING}在我?${WOMB})`;
/** States that a woman is pregnant now. Specialty guidance reads the same words. */
export const EXPECTING = anyOf(
  UNBORN,
  `孕妇|孕妈|准妈妈|身孕|身怀六甲|怀胎|有喜(?![欢事糖酒讯])|害喜|双身子|大肚婆|揣[着了上]个?${OFFSPRING}`,
  '妊娠(?!纹)|预产期|待产(?!包)|临[产盆]|胎[动心]|(?:试管|胚胎|移植)[^,.]{0,2}着床|试管[^,.]{0,4}成功',
);
/** Also has words that only suggest a pregnancy, which is enough beside a complaint such as bleeding. */
export const PREGNANT = `(?:${EXPECTING}|怀孕|孕|怀[了着]|产妇|足月|大肚|[头二三]胎|[二三四]十.?周|[234]\\d周|停经)`;
export const EXPECTING_EN =
  "(?:months|weeks) (?:along|gone)|trimester|unborn|(?:i'?m|is|am|are) expecting(?! (?:an?|the|my|your|you|to|some|it|results?)\\b)|expecting (?:a baby|a child|twins)";
/** Patients for whom a fever is an emergency. */
export const FRAIL = '(?:化疗|透析|血透|移植|白血病|(?:白|粒)细胞[^,.]{0,3}[低少缺]|免疫抑制)';

export const SWALLOWED = '(?:喝|吃|吞|服|灌|咽|嚼|舔|抿|尝|饮|食)';
export const MEDICINE =
  '(?:药|降[压糖]片|糖浆|安定|胶囊|布洛芬|扑热息痛|阿司匹林|止痛片|去痛片|唑仑|西泮|氯氮平|舍曲林|氨基酚|地高辛|美沙芬)';
/** Nobody mentions these to a hospital in passing. */
export const PESTICIDE = '(?:农药|百草枯|敌草快|敌敌畏|乐果|草甘膦|除草[剂的]|鼠药|耗子药|毒鼠|砒霜)';
export const POISON = anyOf(
  PESTICIDE,
  '杀虫[剂的药]|打(?:[虫草]|棉花|果树|庄稼|菜)的?药|蟑螂?药|毒药|亚硝酸',
  '洁厕|消毒[液水剂]|(?<![\\da-z])84(?!\\d)|八四|漂白|洗衣[液凝]|清洁剂|洗涤剂|疏通剂|[火烧强]碱|硫酸(?![亚镁氨氢])|强酸|卤水|蚊香液|花露水',
  '[汽煤柴]油|防冻液|玻璃水|甲醇|工业酒精|假酒|香蕉水|油漆|樟脑|卫生球|水银|电池|磁[铁力珠]|巴克球|乌头|草乌|断肠草',
);
export const ALLERGEN = anyOf(
  '过敏|青霉素|头孢|阿莫西林|造影剂|疫苗|输[完了着]?液|打[完了]~针|[吊挂]完|点滴|吃[完了]',
  '海鲜|虾|蟹|花生|坚果|芒果|蚕蛹|蜂|蜇|蛰|红火蚁|风团|疹|疙瘩',
);

export const CANNOT_EN = "(?:can'?t|can ?not|couldn'?t|won'?t|unable to|can (?:barely|hardly)|struggling to)";
export const NOT_EN = "(?:not|isn'?t|doesn'?t|hasn'?t|won'?t|no longer|stopped|barely|hardly)";

/** Words of the signs that also count when they are written with other characters of the same sound. */
export const SOUND_TERMS = [
  '胸口 心口 心脏 心跳 脉搏 呼吸 喘气 嘴唇 嘴角 喉咙 嗓子 气管 舌头 胳膊 半边 脸色 冷汗 大汗 发紫 睁眼 知觉 白沫 抽搐',
  '农药 百草枯 敌敌畏 除草剂 安眠药 降压药 洁厕灵 消毒液 煤气 蘑菇 过敏 头孢 青霉素 马蜂 怀孕 孕妇 羊水 胎动 宫缩 脐带 囟门',
  '哮喘 冠心病 按压 吱声 躺着 地上 粉色 摔倒 后背 厉害 肚子',
  '流血 鲜血 出血 止不住 遗书 手腕 开水 卡住 噎着 叫不醒 抬不起 动不了 说不清 喘不上 不想活 活不下去 不听使唤 一动不动',
].flatMap((line) => line.split(' '));
