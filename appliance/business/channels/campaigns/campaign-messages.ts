/** Fills a campaign's texts with the values of a recipient. Pure. */
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { CampaignVariable } from '#firmware-config/schema/campaign-states.js';
import { fillVariables, listVariables } from '#firmware-config/sms/model/sms-text.js';
import type { SpeechSegment, ValueSegment } from '#firmware-config/speech/model/speech-segment.js';
import { valueWords } from '#firmware-config/speech/model/value-words.js';
import { SPEECH_CHARACTERS_MAX } from '../dialer/feature.js';
import { draftSms, type SmsDraft } from '../sms/model/sms-draft.js';
import { variablesOf } from './campaign-rules.js';

/** `date` is `YYYY-MM-DD`, and `time` is `HH:MM`. */
export type Values = Readonly<Partial<Record<CampaignVariable, string>>>;

const KEYS_PROMPT = '确认请按1，取消请按2。';
const SAMPLE = {
  name: '张三',
  date: '2027-03-15',
  time: '09:30',
  department: '心内科',
  doctor: '陈明',
  location: '门诊楼302',
  note: '请空腹',
};

export function sampleValues(settings: CampaignSettings): Values {
  return Object.fromEntries(variablesOf(settings).map((name) => [name, SAMPLE[name]]));
}

function written(values: Values): Readonly<Record<string, string>> {
  const { date } = values;
  if (date === undefined) return values;
  return { ...values, date: `${String(Number(date.slice(5, 7)))}月${String(Number(date.slice(8)))}日` };
}

/** A variable without a value is left out. */
export function writeText(template: string | undefined = '', values: Values = {}): string {
  const blanks = Object.fromEntries(listVariables(template).map((name) => [name, '']));
  return fillVariables(template, { ...blanks, ...written(values) });
}

export function planSms({ templateId, smsText }: CampaignSettings, number: string, values: Values): SmsDraft {
  return draftSms(number, { ...written(values), text: writeText(smsText, values) }, templateId);
}

export function callTemplateOf({ callText = '', asksAnswer = false }: CampaignSettings): string {
  return asksAnswer ? `${callText}${/\p{P}$/u.test(callText) ? '' : '。'}${KEYS_PROMPT}` : callText;
}

/** @returns Undefined if the message is empty or too long to be spoken. */
export function findSpeech(settings: CampaignSettings, values: Values): readonly SpeechSegment[] | undefined {
  // The split puts the names of the variables at the odd positions.
  const pieces = callTemplateOf(settings).split(/\{([A-Za-z]\w*)\}/);
  const speech = pieces.flatMap((piece, index): ValueSegment[] => {
    const name = index % 2 === 0 ? undefined : (piece as CampaignVariable);
    const text = name === undefined ? piece : (values[name] ?? '');
    if (text === '') return [];
    if (name === 'date') return [{ kind: 'date', date: text }];
    if (name === 'time') return [{ kind: 'time', time: text }];
    return [{ kind: name === 'name' || name === 'doctor' ? 'name' : 'text', text }];
  });
  const { length } = speech.map((segment) => valueWords(segment, 'zh')).join('');
  return length > 0 && length <= SPEECH_CHARACTERS_MAX ? speech : undefined;
}
