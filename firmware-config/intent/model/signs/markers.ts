/** What the clause rules share: a mention, the builders of their patterns, and the markers of time, urgency and person. */
import type { Span } from './find-signs.js';
import { anyOf, SUDDENLY } from './vocabulary.js';

/** A mention with the text around it. */
export interface Mention extends Span {
  readonly words: string;
  /** The rest of its clause on each side. */
  readonly before: string;
  readonly after: string;
  /** What follows it, including later clauses. */
  readonly rest: string;
}

export const anywhere = (...lines: string[]): RegExp => new RegExp(anyOf(...lines));
export const everywhere = (...lines: string[]): RegExp => new RegExp(anyOf(...lines), 'g');
export const atStart = (...lines: string[]): RegExp => new RegExp(`^${anyOf(...lines)}`);
export const atEnd = (...lines: string[]): RegExp => new RegExp(`${anyOf(...lines)}$`);
export const english = (...lines: string[]): string => `\\b${anyOf(...lines)}\\b`;

export const NOW = anywhere(
  '现在|这会|此刻|眼下|正在|刚|今[天早晚儿]|这[次回]|已经|还在|而家|结果(?!出)|真的',
  english('now|just|today|tonight|this (?:morning|time)|currently|still'),
);
export const ONSET = anywhere(SUDDENLY, '又|越来越|加重|一直', english('sudden\\w*|again|worse'));
export const PLEA = anywhere('快来|快点|赶[紧快]|救救|快救|快[叫派]', english('hurry|quickly|please help'));
export const WORRY = anywhere(
  '[怎咋]么?[办整]|怀疑|好像|可能是|需要(?:救护车|急救|抢救)',
  english('having|need an ambulance'),
);
export const SOMEBODY =
  '(?:[我他她爸妈爷奶娃]|[孩儿孙妻]子|小孩|宝宝|女儿|老[人伴公婆]|[父母]亲|丈夫|媳妇|有人|同[事学]|朋友|邻居)';
export const PERSON = anywhere(
  '[他她爸妈爷奶孩娃]|老[人伴公婆]|儿子|女儿|同[事学]|邻居|朋友|[玩看]',
  english('he|she'),
);
export const DEVICE_NAME =
  '(?:系统|网[站页络]|程序|软件|公众号|[手助号费印]机|电脑|页面|屏幕|按[钮键]|血[压糖][计仪]|轮胎|信号|点了|扫码|刷卡|\\bapp\\b|website|portal|system)';
