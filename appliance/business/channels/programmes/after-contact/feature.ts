/** Satisfaction surveys (docs/developer/programmes.md). */
import { DAY_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import type { PublicContract } from '#cluster/contracts/chat.js';
import type { Handlers, ParamsOf } from '#cluster/base/contract.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import {
  CALL_SURVEY_CONTRACT,
  SURVEY_CONTRACT,
  SURVEY_PAGE_CONTRACT,
  type CallSurveyContract,
  type SurveyContract,
} from '#cluster/contracts/surveys.js';
import { AGAIN, IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import { readFormValues, renderSurveyPage, type FormResponse } from '#cluster/rules/surveys/form.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../../base/feature.js';
import { readHospitalName } from '../../../base/number-plan-source.js';
import type { SmsPort } from '../../../base/sms-port.js';
import { CallSurveys } from './call-surveys.js';
import { LinkCourier } from './link-courier.js';
import { exchange } from './outside-service.js';
import { countUnsentLinks, SurveyLinks } from './survey-links.js';
import { questionnaireIdOf, SurveyResponses, type Contact } from './survey-responses.js';
import type { CopyOf } from '../../../base/settings.js';
import { surveySettings } from './survey-settings.js';
import { listSurveys, migrateSurveys } from './surveys.js';

/** Older CDRs are searched for surveys only once in this time. */
const RECENT_MS = 10 * 60_000;
/** A CDR can reach the store this late from the journal of a node that was down. */
const CDR_LATE_MS = 7 * DAY_MS;

export class SurveysFeature implements Feature {
  readonly #context: FeatureContext;
  readonly #settings: CopyOf<typeof surveySettings>;
  readonly #responses: SurveyResponses;
  readonly #links: SurveyLinks;
  readonly #calls: CallSurveys;
  readonly #courier: LinkCourier;
  readonly #delivery: JobRunner;
  #longScanWallMs = -Infinity;

  constructor(context: FeatureContext, sms: SmsPort) {
    this.#context = context;
    this.#settings = surveySettings.follow(context);
    this.#responses = new SurveyResponses(context, () => listSurveys(context, this.#settings.active));
    this.#links = new SurveyLinks(context, this.#responses);
    this.#calls = new CallSurveys(context, this.#responses, this.#links);
    this.#courier = new LinkCourier(context, this.#links, sms);
    this.#delivery = new JobRunner(context, {
      name: 'send-survey-links',
      run: async () => {
        if (context.isServing()) await this.#courier.run(this.#settings.active);
      },
    });
  }

  get rpc(): FeatureRpc {
    return {
      panel: serve(SURVEY_CONTRACT, this.panel),
      calls: serve(CALL_SURVEY_CONTRACT, this.calls),
      public: serve(SURVEY_PAGE_CONTRACT, { surveyPage: (request) => this.#servePage(request) }),
    };
  }

  get jobs(): readonly Job[] {
    return [
      this.#settings.job,
      {
        name: 'surveys',
        scope: 'site',
        topics: ['config_versions', 'calls', 'survey_responses', 'survey_links'],
        run: () => this.#process(),
      },
    ];
  }

  get alarms(): BusinessStatus['alarms'] {
    const { isStalled, problem } = this.#courier;
    return isStalled && this.#context.isServing()
      ? [{ code: 'surveyLinksStalled', detail: problem ?? '' }]
      : [];
  }

  get calls(): Handlers<CallSurveyContract> {
    return {
      planCallSurvey: async ({ callId: contactId, departmentId: department, number: phone }) => {
        const contact = { contactId, channel: 'call', department, phone } as const;
        const found = this.#context.isServing() ? await this.#responses.findSurvey(contact) : undefined;
        if (found === undefined) return { survey: null };
        const questions = found.plan.questions.flatMap(({ id, kind, promptId }) =>
          (kind === 'rating' || kind === 'yesNo') && promptId !== undefined ? { id, kind, promptId } : [],
        );
        return { survey: { questionnaireId: questionnaireIdOf(found.id), questions } };
      },
    };
  }

  get panel(): Handlers<SurveyContract> {
    const store = this.#settings;
    return {
      surveyServiceStatus: () => {
        const { contactedWallMs, problem } = this.#courier;
        return { contactedWallMs, problem };
      },
      testSurveyService: async () => {
        await store.refresh();
        return {
          problem: await exchange(this.#context.connector, store.active, [], []).then(
            () => null,
            describeErrorChain,
          ),
        };
      },
    };
  }

  /**
   * Returns the path of the rating form on the public listener, or undefined if the chat is not rated. Safe to repeat.
   * @throws The errors of the store.
   */
  async inviteChat(chat: Conversation): Promise<string | undefined> {
    const { id: contactId, department, agent, patientRef, phone, emergencyWallMs, language } = chat;
    if (emergencyWallMs !== null || department === null || agent === null || !this.#context.isServing())
      return undefined;
    let link = await this.#links.findOfContact(contactId);
    if (link === undefined) {
      const contact: Contact = {
        contactId,
        channel: 'chat',
        department,
        agent,
        patientRef,
        phone: phone ?? '',
      };
      const survey = await this.#responses.findSurvey(contact);
      if (survey === undefined) return undefined;
      await this.#context.store.write(this.#links.planOffer(contact, survey));
      // Another node's token may have been stored first.
      link = await this.#links.findOfContact(contactId);
    }
    return link && `/s/${link.token}?lang=${language}`;
  }

  /** Serves the form for the public listener. Never rejects. */
  async #servePage({
    method,
    path,
    body,
    acceptLanguage,
  }: ParamsOf<PublicContract['surveyPage']>): Promise<FormResponse> {
    const values = method === 'POST' ? readFormValues(body) : undefined;
    const token = path.slice('/s/'.length);
    const page = await this.#links.visit(token, values).catch(() => ({ state: 'unavailable' }) as const);
    const language = acceptLanguage.startsWith('en') ? 'en' : 'zh';
    const hospital = await readHospitalName(this.#context.store, language).catch(() => '');
    return renderSurveyPage(page, { hospital, language, values: values ?? [] });
  }

  reloadSettings(): Promise<void> {
    return this.#settings.readAtLeader();
  }

  stop(): Promise<void> {
    return this.#delivery.stop();
  }

  async #process(): Promise<number> {
    const { dataKey, clock } = this.#context;
    if (!dataKey.isLoaded) return AGAIN;
    await this.#settings.load();
    const { version, settings } = this.#settings.active;
    const surveys = await this.#responses.listSurveys();
    const awaitsUpgrade = this.#context.isServing() && (await migrateSurveys(this.#context, surveys));
    // A new site has no survey after calls.
    if (version > 0 || surveys.some(({ isInherited }) => !isInherited)) {
      const isLongScan = Math.abs(clock.wallMs() - this.#longScanWallMs) >= RECENT_MS;
      await this.#calls.storeKeypadSurveys(surveys, isLongScan ? CDR_LATE_MS : RECENT_MS);
      if (isLongScan) this.#longScanWallMs = clock.wallMs();
      if (settings.links.url !== undefined) await this.#calls.createLinks(surveys);
      void this.#delivery.run();
    }
    await this.#responses.openTickets();
    // Links wait for the hours of sending or for the gateway, and an outside service must be asked for its answers.
    return awaitsUpgrade ||
      (await countUnsentLinks(this.#context)) > 0 ||
      (await this.#links.hasOutsideLinks())
      ? AGAIN
      : IDLE;
  }
}
