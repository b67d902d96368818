/**
 * Passes a provider's callbacks to the business process (ADR 150). The token is checked in memory, so a stranger's request
 * takes no slot, its body is not read, and it neither raises nor ends an alarm.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { assertAccepted, decideCallback, smsSettings } from '#appliance/business/channels/sms/index.js';
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { LoadShedder } from '#cluster/base/load-shedder.js';
import { RateLimit } from '#cluster/base/rate-limit.js';
import { panelErrors } from '#web-admin/errors.js';
import type { Parts } from './feature.js';

interface Refusal {
  readonly detail: string;
  readonly atMs: number;
  readonly auditedMs: number;
  /** The provider repeats the callback, so the alarm ends with the next one that is stored. */
  readonly isTemporary: boolean;
}

/** Keyed by the error's code. Any other error raises `smsCallbackFailed`. */
const ALARMS: Readonly<Partial<Record<string, string>>> = {
  SMS_CALLBACK_SOURCE: 'smsCallbackRefused',
  SMS_NOT_FOUND: 'smsCallbackToken',
};

export class CallbackGate {
  readonly #context: Parts['context'];
  readonly #node: string;
  readonly #settings: ReturnType<typeof smsSettings.follow>;
  readonly #turns: LoadShedder<'callback'>;
  readonly #reloads: RateLimit;
  #reload: Promise<void> | undefined;
  /** The last refusal of each kind, keyed by the alarm's code. */
  readonly #refusals = new Map<string, Refusal>();

  constructor({ context, settings, schedule, live }: Parts) {
    this.#context = context;
    this.#node = settings.node;
    this.#settings = smsSettings.follow(context);
    // A reply may be an emergency, so it waits for as long as it takes.
    this.#turns = new LoadShedder(context.clock, { callback: { slots: 8, waitMs: Infinity } });
    this.#reloads = new RateLimit(context.clock, 1, 20);
    schedule(this.#settings.job);
    live.addAlarms(() => this.#listAlarms());
  }

  /**
   * @param readBody Called only for a callback that is accepted.
   * @returns The response that the provider expects.
   * @throws SMS_NOT_FOUND, SMS_CALLBACK_SOURCE, PANEL_BUSY, and the errors of the body and of the business process.
   */
  async pass(token: string, address: string, readBody: () => string | Promise<string>) {
    const source = address.replace(/^::ffff:/, '');
    const decide = () =>
      decideCallback(this.#settings.active, { token, source }, this.#context.clock.wallMs());
    let verdict = decide();
    if (verdict !== 'current' && verdict !== 'earlier') verdict = await this.#catchUp().then(decide);
    let release;
    try {
      assertAccepted(verdict, source);
      const body = await readBody();
      release = await this.#turns.enter('callback', source);
      if (release === undefined) throw panelErrors.PANEL_BUSY({ seconds: 1 });
      const response = await this.#context.business('smsCallback', { token, source, body });
      for (const [code, { isTemporary }] of this.#refusals) if (isTemporary) this.#refusals.delete(code);
      return response;
    } catch (error) {
      if (verdict !== 'stranger') this.#noteRefusal(error, source);
      throw error;
    } finally {
      release?.();
    }
  }

  /** The token or the address may have been added a moment ago. If a flood has used up the reloads, the job brings it. */
  async #catchUp(): Promise<void> {
    if (this.#reload === undefined && this.#reloads.take(''))
      this.#reload = this.#settings.load().finally(() => {
        this.#reload = undefined;
      });
    await this.#reload?.catch((error: unknown) => {
      if (this.#settings.active.version === 0) throw error;
    });
  }

  #noteRefusal(error: unknown, source: string): void {
    const { code: why = 'PANEL_INTERNAL', retryable = false } = isOperatingError(error) ? error : {};
    const [code, detail] = ALARMS[why] === undefined ? ['smsCallbackFailed', why] : [ALARMS[why], source];
    const atMs = this.#context.clock.monotonicMs();
    const last = this.#refusals.get(code);
    // A gateway sends a receipt for every message, so a refusal that repeats is audited once a minute.
    const isNews = last?.detail !== detail || atMs - last.auditedMs >= MINUTE_MS;
    if (isNews) this.#context.audit('', 'smsCallback', source, 'refused', { why });
    const isTemporary = retryable && (last === undefined || last.isTemporary || atMs - last.atMs >= HOUR_MS);
    this.#refusals.set(code, { detail, atMs, auditedMs: isNews ? atMs : last.auditedMs, isTemporary });
  }

  #listAlarms(): readonly FeatureAlarm[] {
    const sinceMs = this.#context.clock.monotonicMs() - HOUR_MS;
    return [...this.#refusals].flatMap(([code, { detail, atMs }]) =>
      atMs > sinceMs ? { code, severity: 'warning', params: { node: this.#node, detail } } : [],
    );
  }
}
