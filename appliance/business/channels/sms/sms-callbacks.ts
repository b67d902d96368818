/** Authenticates the callbacks of a provider by their token and their source address (ADR 100). */
import { timingSafeEqual } from 'node:crypto';
import { nowOf, type Clock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import type { CallbackUse } from '#cluster/contracts/sms.js';
import { createSourceList } from '../../base/source-list.js';
import { businessErrors } from '../../errors.js';
import { usesCallbacks } from './model/providers.js';
import { idOf } from './sms-rows.js';
import { listTokens, type ActiveSettings } from './sms-settings.js';

export class SmsCallbacks {
  readonly #clock: Clock;
  #refused: { readonly source: string; readonly wallMs: number } | undefined;
  /** Tells an operator which address to name, and whether the gateway has its new token. */
  lastUse: CallbackUse | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** A refused reply may be an emergency from a gateway that has moved. The alarm ends once its address is named. */
  listAlarms({ settings }: ActiveSettings): BusinessStatus['alarms'] {
    const refused = this.#refused;
    if (refused === undefined || nowOf(this.#clock) - refused.wallMs > HOUR_MS) return [];
    const isNamed = createSourceList(settings.gateway.callbackSources ?? []).check(refused.source);
    return isNamed ? [] : [{ code: 'smsCallbackRefused', detail: refused.source }];
  }

  /** @throws SMS_NOT_FOUND for a wrong token, SMS_CALLBACK_SOURCE for a right one from another address. */
  admit(active: ActiveSettings, token: string, address: string): void {
    const { kind, callbackSources = [] } = active.settings.gateway;
    const given = Buffer.from(idOf(token));
    const index = listTokens(active).findIndex((one) => timingSafeEqual(given, Buffer.from(idOf(one))));
    if (index < 0 || !usesCallbacks(kind)) throw businessErrors.SMS_NOT_FOUND();
    const [source, wallMs] = [address.replace(/^::ffff:/, ''), nowOf(this.#clock)];
    if (!createSourceList(callbackSources).check(source)) {
      this.#refused = { source, wallMs };
      throw businessErrors.SMS_CALLBACK_SOURCE({ source });
    }
    this.lastUse = { source, wallMs, hasEarlierToken: index > 0 };
  }
}
