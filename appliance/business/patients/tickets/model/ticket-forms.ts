/** The hospital's ticket types with their fields, and its sources and causes of complaints. Pure. */
import { requestHints } from '#cluster/base/request-hints.js';
import { SYSTEM_TYPES, TICKET_TYPES, type BuiltInType } from '#cluster/schema/tickets.js';
import type { TicketForms } from '../schemas.js';
import { ticketHints } from './hints.js';

type Names = Readonly<Record<'en' | 'zh', string>>;

export const TYPE_NAMES = {
  enquiry: { en: 'Enquiry', zh: '咨询' },
  request: { en: 'Request', zh: '求助' },
  complaint: { en: 'Complaint', zh: '投诉' },
  unreachable: { en: 'Could not get through', zh: '电话打不通' },
  suggestion: { en: 'Suggestion', zh: '建议' },
  praise: { en: 'Praise', zh: '表扬' },
  voicemail: { en: 'Voicemail', zh: '语音留言' },
  riskCase: { en: 'Risk case', zh: '风险核查' },
  regulation: { en: 'Regulatory review', zh: '法规评估' },
  followUp: { en: 'Follow-up answer', zh: '随访异常答复' },
} satisfies Record<BuiltInType, Names>;

const entry = (id: string, en: string, zh: string) => ({ id, names: { en, zh } });

export const INITIAL_FORMS: TicketForms = {
  types: [
    ...TICKET_TYPES.map((id) => ({
      id,
      names: TYPE_NAMES[id],
      isComplaint: id === 'complaint',
      fields: id === 'complaint' ? [entry('reference', 'Outside reference', '转办单号')] : [],
    })),
    {
      ...entry('repair', 'Repair', '报修'),
      fields: [{ ...entry('location', 'Location', '报修地点'), isRequired: true }],
    },
  ],
  sources: [
    entry('phone', 'Hospital line', '本院热线'),
    entry('hotline', '12345 line', '12345 热线'),
    entry('commission', 'Health commission', '卫健委转办'),
    entry('visit', 'In person', '现场'),
    entry('letter', 'Letter or online', '来信或网络'),
  ],
  causes: [
    entry('attitude', 'Attitude', '服务态度'),
    entry('care', 'Quality of care', '医疗质量'),
    entry('communication', 'Communication', '医患沟通'),
    entry('waiting', 'Waiting and procedures', '就医流程'),
    entry('charges', 'Charges', '收费'),
    entry('facilities', 'Facilities', '环境设施'),
    entry('other', 'Other', '其他'),
  ],
};

interface Entry {
  readonly id: string;
  readonly names: Names;
  readonly isRetired?: boolean;
}

export const PHONE_NOTE = 'phone.note';
/** A complaint's form has this field too. */
export const REFERENCE = 'reference';
/** The fields that Wardline fills on a ticket of any type. */
export const BUILT_IN_FIELDS = [
  { id: REFERENCE, names: { zh: '转办单号', en: 'Outside reference' } },
  { id: PHONE_NOTE, names: { zh: '分机及其他号码', en: 'Extension and other numbers' } },
] as const;

/** A field may have an ID such as `constructor`, which every object seems to have. */
export function valueIn(fields: FieldValues, id: string): string {
  return (Object.hasOwn(fields, id) ? fields[id] : undefined) ?? '';
}

/** An ID that the list lacks, for example after a restore of older settings, is shown as it is. */
export function nameIn(list: readonly Entry[], id: string, language: keyof Names): string {
  return list.find((one) => one.id === id)?.names[language] ?? id;
}

/** Returns the entries that a form offers: those in use, and a retired one that the ticket already has. */
export function offered<T extends Entry>(list: readonly T[], ...kept: readonly string[]): readonly T[] {
  return list.filter(({ id, isRetired }) => isRetired !== true || kept.includes(id));
}

/** Returns the types that a user may choose. One that only Wardline opens is listed only for a ticket that has it. */
export function offeredTypes({ types }: TicketForms, ...kept: readonly string[]): TicketForms['types'] {
  return offered(types, ...kept).filter(({ id }) => !SYSTEM_TYPES.includes(id) || kept.includes(id));
}

/** Tickets are kept for ever, so an entry that the user has removed stays as a retired one. */
function withRetired<T extends Entry>(edited: readonly T[], saved: readonly T[]): T[] {
  const removed = saved.filter(({ id }) => edited.every((one) => one.id !== id));
  return [...edited, ...removed.map((one) => ({ ...one, isRetired: true }))];
}

export function keepRemoved(edited: TicketForms, saved: TicketForms): TicketForms {
  const types = edited.types.map((type) => ({
    ...type,
    fields: withRetired(type.fields, saved.types.find(({ id }) => id === type.id)?.fields ?? []),
  }));
  const office = edited.office ?? saved.office;
  return {
    ...(office !== undefined && { office }),
    types: withRetired(types, saved.types),
    sources: withRetired(edited.sources, saved.sources),
    causes: withRetired(edited.causes, saved.causes),
  };
}

export interface FormProblem {
  readonly path: string;
  readonly problem: string;
  readonly fix: string;
}

export function findRepeats({ types, sources, causes }: TicketForms): readonly FormProblem[] {
  const repeatsIn = (path: string, list: readonly Entry[]): FormProblem[] =>
    list.flatMap(({ id, names, isRetired }, at) =>
      list.slice(0, at).some((one) => one.id === id || (isRetired !== true && one.names.zh === names.zh))
        ? { path: `${path}.${String(at)}.names.zh`, problem: 'is repeated', fix: ticketHints.repeatedName.en }
        : [],
    );
  return [
    ...repeatsIn('types', types),
    ...types.flatMap(({ fields }, at) => repeatsIn(`types.${String(at)}.fields`, fields)),
    ...repeatsIn('sources', sources),
    ...repeatsIn('causes', causes),
  ];
}

export type FieldValues = Readonly<Record<string, string>>;

interface Filled {
  readonly type: string;
  readonly source?: string | undefined;
  readonly cause?: string | undefined;
  /** Undefined if the fields are not being entered. */
  readonly fields?: FieldValues | undefined;
}

/** @param before The ticket's present values, which stay valid after the hospital has changed a field. */
export function findFormProblems(
  forms: TicketForms,
  { type, source = '', cause = '', fields }: Filled,
  before: FieldValues = {},
): readonly FormProblem[] {
  const unlisted = (path: string): FormProblem => ({
    path,
    problem: 'is not listed',
    fix: requestHints.listedValue.en,
  });
  const isListed = (list: readonly Entry[], id: string): boolean => list.some((one) => one.id === id);
  const own = forms.types.find(({ id }) => id === type)?.fields;
  if (own === undefined) return [unlisted('type')];
  const missing = offered(own)
    .filter(
      ({ id, isRequired }) =>
        isRequired === true && fields !== undefined && valueIn(fields, id).trim() === '',
    )
    .map(({ id }) => ({ path: `fields.${id}`, problem: 'is missing', fix: ticketHints.requiredField.en }));
  const wrong = Object.entries(fields ?? {}).flatMap(([id, value]) => {
    if (value === '' || value === before[id] || BUILT_IN_FIELDS.some((one) => one.id === id)) return [];
    const path = `fields.${id}`;
    const field = own.find((one) => one.id === id);
    if (field === undefined) return { path, problem: 'is not a field', fix: ticketHints.foreignField.en };
    const { choices = [] } = field;
    return choices.length === 0 || choices.includes(value) ? [] : unlisted(path);
  });
  return [
    ...(source === '' || isListed(forms.sources, source) ? [] : [unlisted('source')]),
    ...(cause === '' || isListed(forms.causes, cause) ? [] : [unlisted('cause')]),
    ...missing,
    ...wrong,
  ];
}

/** Returns the filled fields with their names. A value that was entered under an earlier type keeps that type's name. */
export function nameFields(
  { types }: TicketForms,
  { type, fields }: { readonly type: string; readonly fields: FieldValues },
  language: keyof Names,
): readonly (readonly [name: string, value: string])[] {
  const known = [...types.filter(({ id }) => id === type), ...types].flatMap((one) => one.fields);
  return Object.entries(fields).map(([id, value]) => [
    nameIn([...known, ...BUILT_IN_FIELDS], id, language),
    value,
  ]);
}
