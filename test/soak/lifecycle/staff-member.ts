/** A founder whose session moves between the panels as machines come and go. */
import { clock } from '#test/support/containers/container-site.js';
import type { Operator } from '#test/support/containers/operator.js';
import { totpStepOf } from '#test/support/panel/totp-code.js';
import type { ApiResponse, ContractKey } from '#web-admin/http/contract.js';
import type { Machine } from './machine.js';

export class StaffMember {
  readonly #founder: Operator;
  #session: Operator;
  #usedTotpStep = totpStepOf(clock.wallMs());

  constructor(founder: Operator) {
    this.#founder = founder;
    this.#session = founder;
  }

  /** Like `Operator.call`, on the panel of a machine. */
  async call<K extends ContractKey>(
    panel: Machine,
    key: K,
    body?: object,
    parameter?: string,
  ): Promise<ApiResponse<K>> {
    const session = await this.#session.connectTo(await panel.readAddress());
    const response = await session.call(key, body, parameter);
    // The panel may have renewed the cookie.
    this.#session = session;
    return response;
  }

  /** Logs in if the session has ended. Returns whether it has done so. */
  async restoreSession(panel: Machine): Promise<boolean> {
    const { state } = await this.call(panel, 'GET /api/session');
    const step = totpStepOf(clock.wallMs());
    if (state === 'open' || step === this.#usedTotpStep) return false;
    this.#usedTotpStep = step;
    this.#session = await this.#founder.logInAt(await panel.readAddress());
    return true;
  }
}
