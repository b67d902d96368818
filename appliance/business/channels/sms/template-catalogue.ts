/**
 * The templates that a cloud provider must approve. Each wording comes from the code that sends it, and is tested against the
 * saved settings with the longest values that this code writes. Pure.
 */
import { wordChange } from '#cluster/rules/appointments/model/change-text.js';
import { CODE_DIGITS, fillVariables, listVariables } from '#cluster/rules/sms/model/sms-text.js';
import { CONSENT_CODE_TEXT } from '../../patients/consents/model/code-text.js';
import { CORRECTION_PREFIX } from '../campaigns/campaign-messages.js';
import { writeNoticeSms } from '../campaigns/clinic/clinic-rules.js';
import {
  CHOICE_TEXTS,
  draftChoice,
  draftOutcome,
  OUTCOME_KINDS,
  writeOutcome,
} from '../campaigns/replies/reply-texts.js';
import { IDENTITY_TEXTS } from '../chat/identity-texts.js';
import { draftEmergencySms, EMERGENCY_SMS, type EmergencySmsKind } from '../inbox/emergency-sms.js';
import { END_MESSAGE } from '../surge/model/notices.js';
import { composeText } from './compose-sms.js';
import {
  ALERT_TEXT,
  CHANGE_TEMPLATE,
  CODE_TEMPLATE,
  CODE_TEXT,
  LONG_CODE_TEMPLATE,
  NOTICE_TEMPLATE,
  REMINDER_PROMPT,
  withoutPrompts,
} from './model/abilities.js';
import { areWithin, valueLengthMaxOf } from './model/fit-values.js';
import { PROVIDERS } from './model/providers.js';
import { draftCode, draftSms, type SmsDraft } from './model/sms-draft.js';
import type { CatalogueRow } from './schemas.js';
import { abilitiesOf, type ActiveSettings } from './sms-settings.js';

export interface CatalogueEntry {
  readonly id: string;
  readonly text: string;
  /** @param templateId That of the entry, if the site has such a template. */
  readonly drafts: (templateId: string | undefined) => readonly SmsDraft[];
  /** The site's template with this ID replaces the wording. Any other entry is found by its wording. */
  readonly templateId?: string | undefined;
}

/** The settings of programmes' links. */
interface Link {
  readonly publicUrl?: string | undefined;
  readonly templateId?: string | undefined;
}

const NUMBER = '+8613800138000';
const LANGUAGES = ['zh', 'en'] as const;
const LABEL = '12月30日 08:00 欧阳晓明';
const VISIT = { date: '12月30日', time: '08:00-08:30' };
const SLOT = {
  startWallMs: Date.UTC(2027, 11, 30),
  endWallMs: Date.UTC(2027, 11, 30, 0, 30),
  queueNumber: '118',
};
/** For the site's own templates. The length of any other variable is not known. */
const LONGEST: Readonly<Record<string, string>> = {
  ...VISIT,
  visit: LABEL,
  name: '阿依古丽·买买提',
  department: '心血管内科专家门诊',
  doctor: '欧阳晓明',
  location: '门诊楼三层B区302诊室',
  campus: '东院区',
  token: 'x'.repeat(22),
};

/** Lists what a site sends whatever its campaigns are. */
export function listEntries(active: ActiveSettings, link: Link = {}): readonly CatalogueEntry[] {
  const { gateway } = active.settings;
  const hasReplies = abilitiesOf(active).includes('replies');
  const asked = (text: string): string => (hasReplies ? text : withoutPrompts(text));
  const reminder = asked(`您预约了{date} {time}的门诊，请提前15分钟到院。${REMINDER_PROMPT}退订回TD`);
  const filled = (id: string, text: string, values: Readonly<Record<string, string>>): CatalogueEntry => ({
    id,
    text,
    drafts: (templateId) => [draftSms(NUMBER, { ...values, text: fillVariables(text, values) }, templateId)],
  });
  const code = (id: string, text: string, digits: number = CODE_DIGITS.short): CatalogueEntry => ({
    id,
    text,
    templateId: id,
    drafts: (templateId) => [draftCode(NUMBER, '8'.repeat(digits), text, templateId)],
  });
  const longCode =
    valueLengthMaxOf(gateway) < CODE_DIGITS.long
      ? '您本次办理的确认号共10位，前5位是{first}，后5位是{last}，请勿告诉任何人。'
      : '您本次办理的确认号是{code}，请勿告诉任何人。';
  const answers: readonly CatalogueEntry[] = [
    ...(Object.keys(EMERGENCY_SMS) as EmergencySmsKind[]).map((kind) => ({
      id: `urgency-${kind}`,
      text: EMERGENCY_SMS[kind].zh,
      drafts: () => LANGUAGES.map((language) => draftEmergencySms(kind, NUMBER, language)),
    })),
    ...OUTCOME_KINDS.map((outcome) => ({
      id: `reply-${outcome}`,
      text: writeOutcome(outcome, '{visit}', 'zh'),
      drafts: () =>
        LANGUAGES.flatMap((language) =>
          [LABEL, ''].map((label) => draftOutcome(NUMBER, outcome, label, language)),
        ),
    })),
    ...(['confirm', 'cancel'] as const).map((answer) => ({
      id: `choose-${answer}`,
      text: CHOICE_TEXTS[answer],
      drafts: () => [draftChoice(NUMBER, answer, { letter: 'a', label: LABEL })],
    })),
  ];
  const invitation = `{name}您好，医院想了解您的近况，请打开 ${link.publicUrl?.replace(/\/$/, '') ?? ''}/f/{code} 告诉我们。`;
  return [
    ...(gateway.isOneWay === true ? [] : answers),
    code(CODE_TEMPLATE, CODE_TEXT),
    code(LONG_CODE_TEMPLATE, longCode, CODE_DIGITS.long),
    code('chat-code', IDENTITY_TEXTS.zh.sms),
    code('consent-code', CONSENT_CODE_TEXT),
    {
      id: CHANGE_TEMPLATE,
      text: '您{date} {time}的门诊{change}。如有疑问，请致电医院。',
      templateId: CHANGE_TEMPLATE,
      drafts: (templateId) => [draftSms(NUMBER, wordChange('book', SLOT, 'Asia/Shanghai'), templateId)],
    },
    { ...filled(NOTICE_TEMPLATE, asked(writeNoticeSms([])), VISIT), templateId: NOTICE_TEMPLATE },
    filled('alert', ALERT_TEXT, {}),
    filled('surge-end', END_MESSAGE, {}),
    filled('reminder', reminder, VISIT),
    filled('reminder-correction', CORRECTION_PREFIX + reminder, VISIT),
    ...(link.publicUrl !== undefined && PROVIDERS[gateway.kind].allowsLinkCode
      ? [
          {
            ...filled('follow-up', invitation, { name: '*芳', code: 'x'.repeat(8) }),
            templateId: link.templateId,
          },
        ]
      : []),
  ];
}

/** Writes the variables as the provider's console wants them: `${date}` at Aliyun, and `{1}` at Tencent Cloud. */
function writeForProvider(text: string, isNumbered: boolean): string {
  const names = listVariables(text).map(
    (name, at) => [name, isNumbered ? `{${String(at + 1)}}` : `\${${name}}`] as const,
  );
  return fillVariables(text, Object.fromEntries(names));
}

/**
 * Returns Wardline's templates and then the site's other approved ones. It is empty unless the provider needs templates.
 * @param refusals The result of `readRefusedTemplates`.
 */
export function describeCatalogue(
  active: ActiveSettings,
  link: Link = {},
  refusals: ReadonlyMap<string, string> = new Map(),
): CatalogueRow[] {
  const { gateway, templates } = active.settings;
  if (!PROVIDERS[gateway.kind].needsTemplates) return [];
  const lengthMax = valueLengthMaxOf(gateway);
  const used = new Set<string | undefined>();
  const stateOf = (drafts: readonly SmsDraft[]): CatalogueRow['state'] => {
    const contents = drafts.map((draft) => composeText(draft, active));
    for (const { providerId } of contents) used.add(providerId);
    if (contents.some(({ providerId }) => providerId === undefined)) return 'missing';
    if (contents.some(({ providerId = '' }) => refusals.has(providerId))) return 'refused';
    return contents.every(({ values = {} }) => areWithin(values, lengthMax)) ? 'approved' : 'tooLong';
  };
  /** A template of the site's may have any variables. */
  const withSamples = ({ values, ...draft }: SmsDraft, text = ''): SmsDraft => ({
    ...draft,
    values: [...values, ...listVariables(text).map((name) => ({ name, value: LONGEST[name] ?? '-' }))],
  });
  const rowOf = (id: string, text: string, state: CatalogueRow['state'], isOwn: boolean): CatalogueRow => ({
    id,
    text,
    providerText: writeForProvider(text, gateway.kind === 'tencent'),
    state,
    isOwn,
  });
  const rows = listEntries(active, link).map(({ id, text, drafts, templateId }) => {
    const saved = templates.find((one) => one.id === templateId);
    return rowOf(
      id,
      saved?.text ?? text,
      stateOf(drafts(saved?.id).map((draft) => withSamples(draft, saved?.text))),
      false,
    );
  });
  const others = templates.filter(({ providerId }) => providerId !== undefined && !used.has(providerId));
  return [
    ...rows,
    ...others.map(({ id, text }) =>
      rowOf(id, text, stateOf([withSamples(draftSms(NUMBER, {}, id), text)]), true),
    ),
  ];
}
