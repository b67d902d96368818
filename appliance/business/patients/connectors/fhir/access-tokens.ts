/** Obtains and caches access tokens with the OAuth2 client credentials grant (RFC 6749 section 4.4). */
import type { Clock } from '#cluster/base/clock.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { basicAuthorization } from '#cluster/outbound/http.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { HisError, type Exchange } from '../his-adapter.js';
import { describeResponse, findHisJson, sendToHis } from '../his-request.js';

type Config = InterfaceOfKind<'fhir'>;
type Settings = NonNullable<Config['oauth']>;

/** A token is renewed after this share of its lifetime. */
const USABLE_LIFETIME = 0.9;
const DEFAULT_LIFETIME_SECONDS = 300;

export class AccessTokens {
  readonly #config: Config;
  readonly #settings: Settings;
  readonly #clock: Clock;
  readonly #connector: Connector;
  #cached: { readonly token: string; readonly renewAtMs: number } | undefined;

  constructor(config: Config, settings: Settings, clock: Clock, connector: Connector) {
    this.#config = config;
    this.#settings = settings;
    this.#clock = clock;
    this.#connector = connector;
  }

  forget(): void {
    this.#cached = undefined;
  }

  /** @throws HisError, always as `notSent`. */
  async get(exchange: Exchange): Promise<string> {
    const nowMs = this.#clock.monotonicMs();
    if (this.#cached !== undefined && nowMs < this.#cached.renewAtMs) return this.#cached.token;
    const { token, lifetimeSeconds } = await this.#request(exchange).catch((error: unknown) => {
      throw error instanceof HisError ? new HisError('notSent', `no OAuth2 token: ${error.message}`) : error;
    });
    this.#cached = { token, renewAtMs: nowMs + lifetimeSeconds * 1000 * USABLE_LIFETIME };
    return token;
  }

  async #request(exchange: Exchange): Promise<{ readonly token: string; readonly lifetimeSeconds: number }> {
    const { tokenUrl, clientId, scope, isSecretInBody } = this.#settings;
    const { clientSecret = '' } = this.#config.secrets;
    const form = new URLSearchParams({
      grant_type: 'client_credentials',
      ...(scope === undefined ? {} : { scope }),
      ...(isSecretInBody ? { client_id: clientId, client_secret: clientSecret } : {}),
    });
    const authorization = basicAuthorization(encodeURIComponent(clientId), encodeURIComponent(clientSecret));
    const trace = exchange.trace('POST token', `POST ${tokenUrl}`);
    const { status, body } = await sendToHis(this.#connector, this.#config, {
      method: 'POST',
      url: new URL(tokenUrl),
      headers: {
        accept: 'application/json',
        'content-type': 'application/x-www-form-urlencoded',
        ...(isSecretInBody ? {} : { authorization }),
      },
      body: form.toString(),
      signal: exchange.signal,
    });
    const response = (findHisJson(body.toString()) ?? {}) as Readonly<Record<string, unknown>>;
    const { access_token: token, expires_in: lifetime, error } = response;
    const code = typeof error === 'string' && /^[a-z_]{1,40}$/.test(error) ? error : 'without a token';
    const isIssued = status === 200 && typeof token === 'string' && /^[!-~]+$/.test(token);
    trace(describeResponse(status, isIssued ? '' : code));
    if (!isIssued) throw new HisError('notSent', `HTTP ${String(status)} ${code}`);
    return { token, lifetimeSeconds: Number(lifetime) > 0 ? Number(lifetime) : DEFAULT_LIFETIME_SECONDS };
  }
}
