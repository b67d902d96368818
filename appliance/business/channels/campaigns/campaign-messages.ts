/** Fills a campaign's texts with the values of a recipient. Pure. */
import { isGarbled } from '#cluster/base/garbled-text.js';
import { plainText } from '#cluster/base/written-text.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import type { Appointment, Patient } from '#cluster/contracts/patient.js';
import type { CampaignVariable } from '#cluster/schema/campaign-states.js';
import { fillVariables, listVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { SpeechSegment, ValueSegment } from '#cluster/rules/speech/model/speech-segment.js';
import { valueWords } from '#cluster/rules/speech/model/value-words.js';
import { wordCampus } from '#cluster/rules/appointments/model/campuses.js';
import { visitTimeOf, wordQueueNumber } from '#cluster/rules/appointments/model/visit-time.js';
import type { Timestamps } from '../../base/hl7/timestamp.js';
import { present } from '../../patients/connectors/records.js';
import { SPEECH_CHARACTERS_MAX } from '../dialer/outbound-calls.js';
import { CHANGE_TEMPLATE, REMINDER_PROMPT } from '../sms/model/abilities.js';
import { draftSms, type SmsDraft } from '../sms/model/sms-draft.js';
import { variablesOf } from './campaign-rules.js';
import { listStandIns, withoutMissing } from './missing-values.js';
import { followsHis } from './model/settings.js';
import type { Content } from './recipient-store.js';

/** `date` is `YYYY-MM-DD`, and `time` and `endTime` are `HH:MM`. Only a period has an end. */
export type Values = Readonly<Partial<Record<CampaignVariable | 'endTime' | 'queueNumber', string>>>;

type Templates = readonly { readonly id: string; readonly text: string }[];

const KEYS_PROMPT = '确认请按1，取消请按2。';
/** Anyone may hold the phone, so it names neither the patient nor the clinic. */
const CANCELLED_TEXT = '您或家人预约的{date} {time}门诊已取消，请勿按原时间到院。如有疑问请致电医院。';
export const CORRECTION_PREFIX = '预约信息有变更，请以本次通知为准：';
/** For a text that would not state the new date or time. */
const MOVE_PREFIX = '预约时间变更为{date}{time}，请以本次通知为准：';
/** Carriers require this to be the end of a message. */
const OPT_OUT_HINT = /(?:退订请?回复?TD?|拒收请回复R)?$/;
/** A scheme, or a host name that ends in a common top-level domain or is followed by a path. */
const LINK = /:\/\/|www\.|[a-z\d]\.(?:[a-z]{2,}\/|(?:com|cn|net|org|top|cc|xyz|vip)\b)/i;
/** Longer than a list of rooms such as `1201-1203`, unless it has no separator. */
const PHONE_NUMBER = /\d{7,}|\d(?:[ -]?\d){9,}/g;
const SAMPLE_NUMBER = '+8613800138000';
const SAMPLE = {
  name: '张三',
  date: '2027-03-15',
  time: '09:30',
  department: '心内科',
  doctor: '陈明',
  location: '门诊楼302',
  campus: '东院区',
  note: '请空腹',
};

export function sampleValues(settings: CampaignSettings): Values {
  // Most sites have one campus, so only a text that asks for it shows one.
  const hasCampus = [settings.smsText, settings.callText].join().includes('{campus}');
  const names = variablesOf(settings).filter((name) => name !== 'campus' || hasCampus);
  return Object.fromEntries(names.map((name) => [name, SAMPLE[name]]));
}

export function hasLink(text: string): boolean {
  return LINK.test(plainText(text));
}

/**
 * Removes links and phone numbers from a text of the patient index. One operator can load such a text from a file, and
 * no approver sees it before it reaches the patient in the hospital's name. A garbled text counts as missing.
 */
function sendable(text = ''): string {
  if (isGarbled(text)) return '';
  const plain = plainText(text);
  const rest = plain
    .replaceAll(/[!-~]+/g, (word) => (LINK.test(word) ? '' : word))
    .replaceAll(PHONE_NUMBER, '');
  return rest === plain ? text : rest.trim();
}

export function valuesOf({ name }: Patient, appointment: Appointment, timestamps: Timestamps): Values {
  const { department, doctor, location } = appointment;
  const { startWallMs, endWallMs, queueNumber } = visitTimeOf(appointment);
  const timeOf = (wallMs: number): string =>
    timestamps.format(wallMs).replace(/^\d{8}(\d\d)(\d\d).*/, '$1:$2');
  const local = timestamps.format(startWallMs);
  return present({
    name: sendable(name),
    date: `${local.slice(0, 4)}-${local.slice(4, 6)}-${local.slice(6, 8)}`,
    time: timeOf(startWallMs),
    endTime: endWallMs === undefined ? undefined : timeOf(endWallMs),
    queueNumber,
    department: sendable(department?.name),
    doctor: sendable(doctor),
    location: sendable(location),
    campus: wordCampus(appointment),
  });
}

/** Turns `2027-03-15` into `3月15日`. */
export function writeDate(date: string): string {
  return `${String(Number(date.slice(5, 7)))}月${String(Number(date.slice(8)))}日`;
}

const periodOf = ({ time, endTime }: Values): string => [time, endTime].filter(Boolean).join('-');

function written(values: Values): Readonly<Record<string, string>> {
  const { date, endTime, ...rest } = values;
  return { ...rest, ...present({ date: date && writeDate(date), time: periodOf(values) }) };
}

/** Returns the variable after which a text names the campus, unless it does so by itself. */
function findCampusPlace(template: string, values: Values): CampaignVariable | undefined {
  const { campus = '' } = values;
  const used = (['campus', 'department', 'location', 'time', 'date'] as const).filter(
    (name) => template.includes(`{${name}}`) && (values[name] ?? '') !== '',
  );
  return campus === '' || used.some((name) => values[name]?.includes(campus)) ? undefined : used[0];
}

/** A text that was written before the site had campuses must name them too. */
function withCampus(template: string, values: Values): string {
  const after = findCampusPlace(template, values);
  return after === undefined ? template : template.replace(`{${after}}`, `{${after}}（{campus}）`);
}

/** Nothing can be added to an approved template, so a value takes the campus. A provider refuses it in a date or a time. */
function writtenFor(wording: string, values: Values): Readonly<Record<string, string>> {
  const after = findCampusPlace(wording, values);
  return after === 'department' || after === 'location'
    ? { ...written(values), [after]: `${values[after] ?? ''}（${values.campus ?? ''}）` }
    : written(values);
}

export function writeText(template: string | undefined = '', values: Values = {}): string {
  const numbered = withoutMissing(withCampus(template, values), values).replace(
    '{time}',
    `{time}${wordQueueNumber(values.queueNumber)}`,
  );
  return fillVariables(numbered, written(values));
}

/** Returns the words that make a text read as a correction. They are empty for any other message. */
function prefixOf(text: string, { corrects, values }: Content): string {
  if (corrects === undefined) return '';
  const hidesMove = (['date', 'time'] as const).some(
    (name) => corrects[name] !== values[name] && !text.includes(`{${name}}`),
  );
  return hidesMove ? MOVE_PREFIX : CORRECTION_PREFIX;
}

/** Returns the settings with the texts that one recipient gets. */
export function withTextsFor(settings: CampaignSettings, content: Content): CampaignSettings {
  const { corrects, isCancellation } = content;
  if (isCancellation) return { ...settings, callText: CANCELLED_TEXT.replace(' ', ''), asksAnswer: false };
  if (corrects === undefined) return settings;
  const { smsText, callText } = settings;
  const correct = (text: string): string => prefixOf(text, content) + text;
  return {
    ...settings,
    ...present({
      smsText: smsText && correct(smsText),
      callText: callText && correct(callText),
    }),
  };
}

/** A text that already explains how to reply stays as it is. */
function smsTemplateOf({ smsText = '', asksAnswer = false }: CampaignSettings): string {
  if (!asksAnswer || smsText === '' || /回复?\s*[1１]|reply 1/i.test(smsText)) return smsText;
  const hintAt = smsText.search(OPT_OUT_HINT);
  const text = smsText.slice(0, hintAt);
  return `${text}${/[。！？；，.!?;,]$/.test(text) ? '' : '。'}${REMINDER_PROMPT}${smsText.slice(hintAt)}`;
}

export function planSms(settings: CampaignSettings, number: string, values: Values): SmsDraft {
  const text = writeText(smsTemplateOf(settings), values);
  return draftSms(number, { ...written(values), text }, settings.templateId);
}

/**
 * Nothing can be added to an approved template. Its correction is therefore the template that has the same wording after the
 * prefix, or else that wording as free text, which a provider may refuse.
 */
export function planSmsFor(settings: CampaignSettings, content: Content, templates: Templates): SmsDraft {
  const { number, values, isCancellation } = content;
  const find = (wanted: string | undefined) => templates.find(({ id }) => id === wanted);
  if (isCancellation) {
    const change = values.campus === undefined ? '已取消' : `已取消（${values.campus}）`;
    const all = { ...written(values), change, text: writeText(CANCELLED_TEXT, values) };
    return draftSms(number, all, find(CHANGE_TEMPLATE)?.id);
  }
  const { templateId } = settings;
  const wording = find(templateId)?.text ?? '{text}';
  const text = writeText(smsTemplateOf(withTextsFor(settings, content)), values);
  const all = { ...listStandIns(wording), ...writtenFor(wording, values), text };
  const prefix = wording.includes('{text}') ? '' : prefixOf(wording, content);
  if (prefix === '') return draftSms(number, all, templateId);
  const twin = templates.find((one) => one.text === prefix + wording);
  return twin === undefined
    ? draftSms(number, { text: fillVariables(prefix + wording, all) })
    : draftSms(number, all, twin.id);
}

/** Returns an example of each wording that the campaign's corrections can have: for a move, and for another place or doctor. */
export function sampleCorrections(settings: CampaignSettings, templates: Templates): readonly SmsDraft[] {
  const values = sampleValues(settings);
  const wording = templates.find(({ id }) => id === settings.templateId)?.text ?? '';
  const hasDirections = listVariables(`${settings.smsText ?? ''} ${wording}`).some((name) =>
    ['department', 'doctor', 'location', 'campus'].includes(name),
  );
  return [{}, ...(hasDirections ? [values] : [])].map((corrects) =>
    planSmsFor(settings, { number: SAMPLE_NUMBER, values, corrects }, templates),
  );
}

export function sampleSms(settings: CampaignSettings): SmsDraft {
  const draft = planSms(settings, SAMPLE_NUMBER, sampleValues(settings));
  // Nothing can be added to an approved template, so it needs a variable for the number.
  return followsHis(settings)
    ? {
        ...draft,
        values: [
          ...draft.values,
          { name: 'queueNumber', value: '18' },
          { name: 'campus', value: SAMPLE.campus },
        ],
      }
    : draft;
}

export function callTemplateOf({ callText = '', asksAnswer = false }: CampaignSettings): string {
  return asksAnswer ? `${callText}${/\p{P}$/u.test(callText) ? '' : '。'}${KEYS_PROMPT}` : callText;
}

/** @returns Undefined if the message is empty or too long to be spoken. */
export function findSpeech(settings: CampaignSettings, values: Values): readonly SpeechSegment[] | undefined {
  // The split puts the names of the variables at the odd positions.
  const pieces = withoutMissing(withCampus(callTemplateOf(settings), values), values).split(
    /\{([A-Za-z]\w*)\}/,
  );
  const speech = pieces.flatMap((piece, index): ValueSegment[] => {
    const name = index % 2 === 0 ? undefined : (piece as CampaignVariable);
    const text = name === undefined ? piece : (values[name] ?? '');
    if (text === '') return [];
    if (name === 'date') return [{ kind: 'date', date: text }];
    if (name === 'time') {
      const time = { kind: 'time', time: periodOf(values) } as const;
      const { queueNumber } = values;
      return queueNumber === undefined
        ? [time]
        : [time, { kind: 'text', text: `，就诊序号${queueNumber}，` }];
    }
    return [{ kind: name === 'name' || name === 'doctor' ? 'name' : 'text', text }];
  });
  const { length } = speech.map((segment) => valueWords(segment, 'zh')).join('');
  return length > 0 && length <= SPEECH_CHARACTERS_MAX ? speech : undefined;
}
