/**
 * Sends new links by SMS, after publishing them at the outside service if there is one, and fetches the answers. Each
 * step is safe to repeat, so every serving node does this without a claim.
 */
import { localTimeOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { findDecryptedAnswers, hashToken, type FetchedAnswers } from '#cluster/rules/surveys/answers.js';
import type { FeatureContext } from '../../../base/feature.js';
import type { SmsPort } from '../../../base/sms-port.js';
import { draftSms } from '../../sms/model/sms-draft.js';
import { exchange, withoutTrailingSlash } from './outside-service.js';
import type { SurveyLinks } from './survey-links.js';
import type { ActiveSurveySettings } from './survey-settings.js';

const FETCH_INTERVAL_MS = 30_000;
/** Bounds one run, even if the service keeps returning answers. */
const FETCH_ROUNDS_MAX = 20;
const STALLED_MS = 10 * MINUTE_MS;

export class LinkCourier {
  readonly #context: FeatureContext;
  readonly #links: SurveyLinks;
  readonly #sms: SmsPort;
  #fetchedWallMs = -Infinity;
  #fetchProblem: string | null = null;
  #workedMs: number;
  contactedWallMs: number | null = null;
  problem: string | null = null;

  constructor(context: FeatureContext, links: SurveyLinks, sms: SmsPort) {
    this.#context = context;
    this.#links = links;
    this.#sms = sms;
    this.#workedMs = context.clock.monotonicMs();
  }

  get isStalled(): boolean {
    return this.problem !== null && this.#context.clock.monotonicMs() - this.#workedMs >= STALLED_MS;
  }

  /** Never rejects; a failure is kept in `problem`. */
  async run(active: ActiveSurveySettings): Promise<void> {
    const { clock, log } = this.#context;
    const sendProblem = await this.#send(active).then(() => null, describeErrorChain);
    if (Math.abs(clock.wallMs() - this.#fetchedWallMs) >= FETCH_INTERVAL_MS) {
      this.#fetchedWallMs = clock.wallMs();
      this.#fetchProblem = await this.#fetch(active).then(() => null, describeErrorChain);
    }
    const problem = sendProblem ?? this.#fetchProblem;
    if (problem === null) this.#workedMs = clock.monotonicMs();
    else if (this.problem === null) log.warn({ problem }, 'cannot send survey links or fetch their answers');
    this.problem = problem;
  }

  async #send(active: ActiveSurveySettings): Promise<void> {
    const { isOutside, url, templateId, fromHour, toHour } = active.settings.links;
    const { clock, timeZone } = this.#context;
    if (url === undefined) return;
    const { minutes } = localTimeOf(clock.wallMs(), timeZone);
    const links = minutes >= fromHour * 60 && minutes < toHour * 60 ? await this.#links.listUnsent() : [];
    if (links.length === 0) return;
    if (isOutside) {
      await exchange(this.#context.connector, active, links, []);
      this.contactedWallMs = clock.wallMs();
    }
    const messages = links.map(({ contactId, patientRef, phone, token }) => {
      const link = `${withoutTrailingSlash(url)}/s/${token}`;
      const text = `感谢您的来电，请评价本次服务 ${link} 退订回TD`;
      const key = `survey ${contactId}`;
      const contact = { key, ...(patientRef !== null && { patientRef }) };
      return { key, contact, ...draftSms(phone, { link, token, text }, templateId) };
    });
    // A message that waits for the gateway must not be sent during the night.
    await this.#sms.queue({ purpose: 'survey', validMs: (toHour * 60 - minutes) * MINUTE_MS, messages });
    await this.#links.markSent(links, isOutside);
  }

  async #fetch(active: ActiveSurveySettings): Promise<void> {
    if (!active.settings.links.isOutside || !(await this.#links.hasOutsideLinks())) return;
    let received: readonly string[] = [];
    for (let round = 0; round < FETCH_ROUNDS_MAX; round += 1) {
      const answers = await exchange(this.#context.connector, active, [], received);
      this.contactedWallMs = this.#context.clock.wallMs();
      if (answers.length === 0) return;
      await this.#store(active, answers);
      received = answers.map(({ tokenHash }) => tokenHash);
    }
  }

  /** The service is not trusted: an answer counts only if it is valid for a link of this site. */
  async #store({ answerKeys }: ActiveSurveySettings, answers: FetchedAnswers['answers']): Promise<void> {
    const { store, log } = this.#context;
    const encrypted = new Map(answers.map((answer) => [answer.tokenHash, answer.sealed]));
    const planned = (await this.#links.findByHashes([...encrypted.keys()])).map((link) => {
      const tokenHash = hashToken(link.token);
      const values =
        answerKeys && findDecryptedAnswers(answerKeys, tokenHash, encrypted.get(tokenHash) ?? '');
      return this.#links.planAnswer(link, values ?? []);
    });
    const statements = (await Promise.all(planned)).filter((one) => one !== undefined);
    if (statements.length > 0) await store.write(statements);
    const count = answers.length - statements.length;
    if (count > 0) log.warn({ count }, 'discarded survey answers that are invalid or have no link');
  }
}
