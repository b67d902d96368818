/** Keeps the settings for the links of surveys after a call, which are versioned and encrypted in the store. */
import { isCertificate } from '#cluster/base/ca-file.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { trustsNewCa } from '#cluster/outbound/new-ca.js';
import { createAnswerKeys, type AnswerKeys } from '#cluster/rules/surveys/answers.js';
import { configHints } from '#cluster/schema/hints.js';
import type { SurveySettings } from '#cluster/schema/surveys.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { DataContext } from '../../../base/context.js';
import { defineSettings, type Versioned } from '../../../base/settings.js';
import type { SurveySettingsView } from './schemas.js';
import { programmeHints } from '../model/hints.js';
import { DEFAULT_INHERITED, type InheritedSettings } from '../model/inherited-surveys.js';

export interface ActiveSurveySettings extends Versioned<SurveySettings> {
  /** Created when the settings are first saved. */
  readonly answerKeys?: AnswerKeys;
  /** The surveys that release 1.4 keeps in the same document. They are never changed here. */
  readonly inherited?: InheritedSettings;
}

interface StoredSettings {
  readonly settings: InheritedSettings & SurveySettings;
  readonly answerKeys: AnswerKeys;
}

function* findLinkProblems({ links }: SurveySettings): Generator<Problem> {
  const { isOutside, url, key, caCertificate, fromHour, toHour } = links;
  if (url === undefined ? isOutside : !URL.canParse(url))
    yield {
      path: 'links.url',
      problem: 'is missing or invalid',
      fix: configHints.surveyUrl.en,
    };
  else if (isOutside && url?.startsWith('https:') !== true)
    yield {
      path: 'links.url',
      problem: 'is not encrypted',
      fix: programmeHints.httpsOutside.en,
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

export const surveySettings = defineSettings<
  SurveySettings,
  Pick<ActiveSurveySettings, 'answerKeys' | 'inherited'>
>({
  kind: 'surveys',
  initial: { links: { isOutside: false, fromHour: 8, toHour: 21 } },
  complete(input, { settings: saved }) {
    // Sending the saved key to a new address would disclose it.
    const isSamePeer = input.links.url === saved.links.url && !trustsNewCa(saved.links, input.links);
    const key = isSamePeer ? saved.links.key : undefined;
    return { links: { ...(key !== undefined && { key }), ...input.links } };
  },
  findProblems: findLinkProblems,
  toStored: ({
    settings,
    inherited = DEFAULT_INHERITED,
    answerKeys = createAnswerKeys(),
  }): StoredSettings => ({
    settings: { ...inherited, links: { ...settings.links, validDays: inherited.links.validDays } },
    answerKeys,
  }),
  fromStored({ settings, answerKeys }: StoredSettings) {
    const { validDays, ...links } = settings.links;
    return { settings: { links }, inherited: { ...settings, links: { validDays } }, answerKeys };
  },
});

export const saveSurveySettings = surveySettings.save;

export async function readSurveySettings(context: DataContext): Promise<SurveySettingsView> {
  const { version, settings } = await surveySettings.read(context);
  const { key, ...links } = settings.links;
  return { version, settings: { links }, hasKey: key !== undefined };
}
