/** Keeps the survey settings, which are versioned and encrypted in the store, and follows changes to them. */
import { isCertificate } from '#cluster/base/ca-file.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { trustsNewCa } from '#cluster/outbound/new-ca.js';
import { createAnswerKeys, type AnswerKeys } from '#cluster/rules/surveys/answers.js';
import { DEFAULT_SURVEY_SETTINGS } from '#cluster/rules/surveys/model/default-surveys.js';
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import { FORM_KINDS } from '#cluster/schema/survey-types.js';
import { configHints } from '#cluster/schema/hints.js';
import type { SurveySettings } from '#cluster/schema/surveys.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { DataContext } from '../../../base/context.js';
import { defineSettings, type Versioned } from '../../../base/settings.js';
import type { SurveySettingsView } from './schemas.js';
import { followUpHints } from '../model/hints.js';

export interface ActiveSurveySettings extends Versioned<SurveySettings> {
  /** Created when the settings are first saved. */
  readonly answerKeys?: AnswerKeys;
}

function isRepeated<Item>(items: readonly Item[], at: number, keyOf: (item: Item) => string): boolean {
  const keys = items.map(keyOf);
  return keys.indexOf(keys[at] ?? '') < at;
}

function* findQuestionnaireProblems({ questionnaires, rules }: SurveySettings): Generator<Problem> {
  const idOf = ({ id }: { readonly id: string }): string => id;
  for (const [at, { id, questions }] of questionnaires.entries()) {
    const path = `questionnaires[${String(at)}]`;
    if (
      isRepeated(questionnaires, at, idOf) ||
      questions.some((_, index) => isRepeated(questions, index, idOf))
    )
      yield {
        path: `${path}.id`,
        problem: 'or one of its question IDs is used twice',
        fix: requestHints.anotherId.en,
      };
    if (questions[0]?.kind !== 'rating')
      yield {
        path: `${path}.questions[0].kind`,
        problem: 'is not a rating',
        fix: followUpHints.firstIsRating.en,
      };
    const uncarried = questions.findIndex(
      (one) =>
        !FORM_KINDS.some((kind) => kind === kindOf(one)) ||
        (one.ranges?.length ?? 0) + (one.options?.length ?? 0) > 0,
    );
    if (uncarried >= 0)
      yield {
        path: `${path}.questions[${String(uncarried)}].kind`,
        problem: 'cannot be asked',
        fix: followUpHints.formKinds.en,
      };
    const isByKeypad = rules.some((rule) => rule.channel === 'call' && rule.questionnaireId === id);
    if (isByKeypad && questions[0]?.promptId === undefined)
      yield {
        path: `${path}.questions[0].promptId`,
        problem: 'is missing',
        fix: followUpHints.keypadPrompt.en,
      };
  }
}

function* findRuleProblems({ questionnaires, rules }: SurveySettings): Generator<Problem> {
  for (const [at, { questionnaireId }] of rules.entries()) {
    const path = `rules[${String(at)}]`;
    if (questionnaires.every(({ id }) => id !== questionnaireId))
      yield {
        path: `${path}.questionnaireId`,
        problem: 'does not exist',
        fix: configHints.existingQuestionnaire.en,
      };
    if (isRepeated(rules, at, ({ channel, departmentId = '' }) => `${channel} ${departmentId}`))
      yield {
        path: `${path}.departmentId`,
        problem: 'is used twice',
        fix: followUpHints.oneRule.en,
      };
  }
}

export const sendsLinks = ({ rules }: SurveySettings): boolean =>
  rules.some(({ channel, percent }) => channel === 'sms' && percent > 0);

function* findLinkProblems(settings: SurveySettings): Generator<Problem> {
  const { isOutside, url, key, caCertificate, fromHour, toHour } = settings.links;
  if (url === undefined ? isOutside || sendsLinks(settings) : !URL.canParse(url))
    yield {
      path: 'links.url',
      problem: 'is missing or invalid',
      fix: (isOutside ? configHints.surveyUrl : followUpHints.publicAddress).en,
    };
  else if (isOutside && url?.startsWith('https:') !== true)
    yield {
      path: 'links.url',
      problem: 'is not encrypted',
      fix: followUpHints.httpsOutside.en,
    };
  if (isOutside && key === undefined)
    yield {
      path: 'links.key',
      problem: 'is missing',
      fix: configHints.surveyAccessKey.en,
    };
  if (caCertificate !== undefined && !isCertificate(caCertificate))
    yield {
      path: 'links.caCertificate',
      problem: 'cannot be read',
      fix: requestHints.optionalCertificate.en,
    };
  if (fromHour >= toHour)
    yield { path: 'links.toHour', problem: 'is too early', fix: requestHints.hourOrder.en };
}

export const surveySettings = defineSettings<SurveySettings, Pick<ActiveSurveySettings, 'answerKeys'>>({
  kind: 'surveys',
  initial: DEFAULT_SURVEY_SETTINGS,
  complete(input, { settings: saved }) {
    // Sending the saved key to a new address would disclose it.
    const isSamePeer = input.links.url === saved.links.url && !trustsNewCa(saved.links, input.links);
    const key = isSamePeer ? saved.links.key : undefined;
    return { ...input, links: { ...(key !== undefined && { key }), ...input.links } };
  },
  findProblems: (settings) =>
    [findQuestionnaireProblems, findRuleProblems, findLinkProblems].flatMap((find) => [...find(settings)]),
  toStored: ({ settings, answerKeys = createAnswerKeys() }) => ({ settings, answerKeys }),
  fromStored: (document: ActiveSurveySettings) => document,
});

export const saveSurveySettings = surveySettings.save;

export async function readSurveySettings(context: DataContext): Promise<SurveySettingsView> {
  const { version, settings } = await surveySettings.read(context);
  const { key, ...links } = settings.links;
  return { version, settings: { ...settings, links }, hasKey: key !== undefined };
}
