/**
 * Single sign-on with OpenID Connect: authorization code flow with PKCE, state and nonce. This is the only file that
 * imports openid-client.
 */
import {
  authorizationCodeGrant,
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  customFetch,
  discovery,
  fetchUserInfo,
  genericGrantRequest,
  randomNonce,
  randomPKCECodeVerifier,
  randomState,
  refreshTokenGrant,
  ResponseBodyError,
  WWWAuthenticateChallengeError,
  type Configuration,
  type CustomFetch,
} from 'openid-client';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { badField } from '#cluster/base/request-errors.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { Connector } from '#cluster/outbound/connector.js';
import { sendHttp } from '#cluster/outbound/http.js';
import { signInHints } from '#firmware-config/schema/sign-in-hints.js';
import type { AnyOidc } from '#firmware-config/schema/sign-in.js';
import { panelErrors } from '../errors.js';
import type { ExternalUser, SsoPort, SignInPending } from './enterprise-port.js';
import type { RefreshTokens } from './refresh-tokens.js';
import { readSecrets } from './sign-in-settings.js';

const RESPONSE_TIMEOUT_SECONDS = 4;
const RESPONSE_BYTES_MAX = 1024 * 1024;
/** How long the provider's discovery metadata is cached. Its keys and endpoints change occasionally. */
const DISCOVERY_TTL_MS = 3_600_000;
/** The `amr` value for multi-factor authentication (RFC 8176). */
const TWO_FACTORS = 'mfa';
const BAD_REQUEST = 400;

type Claims = Readonly<Record<string, unknown>>;

/** Returns a `fetch` that uses the connector, because the provider's metadata supplies the endpoints. */
function fetchThrough(connector: Connector, ca: string | undefined): CustomFetch {
  return async (url, { method, headers, body, signal }) => {
    const request = {
      method: method === 'POST' ? 'POST' : 'GET',
      url: new URL(url),
      headers,
      body: body instanceof URLSearchParams ? body.toString() : (body as string | undefined),
      tls: { ca },
      signal: signal ?? AbortSignal.timeout(RESPONSE_TIMEOUT_SECONDS * 1000),
    } as const;
    if (request.url.protocol !== 'https:') throw new Error('the endpoint does not use TLS');
    const response = await sendHttp(connector, request, RESPONSE_BYTES_MAX);
    const known = Object.entries(response.headers).flatMap(([name, value]) =>
      typeof value === 'string' ? [[name, value] as [string, string]] : [],
    );
    return new Response(new Uint8Array(response.body), { status: response.status, headers: known });
  };
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value.trim() : '');
const textsOf = (value: unknown): readonly string[] =>
  [value].flat().filter((one): one is string => typeof one === 'string');

/**
 * Error codes that mean the browser's callback was cancelled, forged, replayed or expired. Any other error is a problem
 * between the panel and the provider.
 */
const REFUSALS: ReadonlySet<unknown> = new Set([
  'OAUTH_AUTHORIZATION_RESPONSE_ERROR',
  'OAUTH_INVALID_RESPONSE',
  'OAUTH_JWT_CLAIM_COMPARISON_FAILED',
  'OAUTH_JWT_TIMESTAMP_CHECK_FAILED',
  'invalid_grant',
]);

function isRefusal(error: unknown): boolean {
  const { code, error: reason } = error as { readonly code?: unknown; readonly error?: unknown };
  return REFUSALS.has(code) || REFUSALS.has(reason);
}

async function discover(settings: AnyOidc, connector: Connector): Promise<Configuration> {
  const { ca, secret } = await readSecrets(settings);
  return discovery(new URL(settings.issuer), settings.clientId, secret, undefined, {
    [customFetch]: fetchThrough(connector, ca),
    timeout: RESPONSE_TIMEOUT_SECONDS,
  });
}

async function planLogin(provider: Configuration, scope: string, backUrl: string) {
  const pending = { state: randomState(), nonce: randomNonce(), verifier: randomPKCECodeVerifier() };
  const url = buildAuthorizationUrl(provider, {
    redirect_uri: backUrl,
    scope,
    state: pending.state,
    nonce: pending.nonce,
    code_challenge: await calculatePKCECodeChallenge(pending.verifier),
    code_challenge_method: 'S256',
  });
  return { url: url.href, pending };
}

/**
 * Tests as much of a login as needs no user.
 * @throws PANEL_BAD_REQUEST with the field to correct.
 */
export async function checkOidc(settings: AnyOidc, connector: Connector, backUrl: string): Promise<void> {
  const fail = (error: unknown): never => {
    const problem = describeErrorChain(error);
    throw badField(
      'issuer',
      problem,
      fillHint(signInHints.unreachable, { server: settings.issuer, problem }),
    );
  };
  const provider = await discover(settings, connector).catch(fail);
  const { url, pending } = await planLogin(provider, settings.scope, backUrl).catch(fail);
  // A provider authenticates the client before it refuses this invented code (RFC 6749 section 4.1.3).
  const grant = { code: pending.state, code_verifier: pending.verifier, redirect_uri: backUrl };
  await genericGrantRequest(provider, 'authorization_code', grant).catch((error: unknown) => {
    const reason = error instanceof ResponseBodyError ? error.error : undefined;
    if (error instanceof WWWAuthenticateChallengeError || reason?.endsWith('_client') === true)
      throw badField('secret', 'the provider refused the client', signInHints.refused.en);
    if (reason === undefined) fail(error);
  });
  const { ca } = await readSecrets(settings);
  const signal = AbortSignal.timeout(RESPONSE_TIMEOUT_SECONDS * 1000);
  const request = { method: 'GET', url: new URL(url), headers: {}, tls: { ca }, signal } as const;
  // Only browsers have to reach the login page.
  const page = await sendHttp(connector, request, RESPONSE_BYTES_MAX).catch(() => undefined);
  if (page?.status === BAD_REQUEST)
    throw badField(
      'clientId',
      'the provider refused the login',
      fillHint(signInHints.redirect, { url: backUrl }),
    );
}

export interface OidcSignInOptions {
  readonly settings: AnyOidc;
  readonly connector: Connector;
  readonly refreshTokens: Pick<RefreshTokens, 'claim' | 'save'>;
  readonly clock: Clock;
  readonly log: Log;
}

export class OidcSignIn implements SsoPort {
  readonly #options: OidcSignInOptions;
  #known: { readonly provider: Configuration; readonly atMs: number } | undefined;

  constructor(options: OidcSignInOptions) {
    this.#options = options;
  }

  async begin(backUrl: string): Promise<{ readonly url: string; readonly pending: SignInPending }> {
    return planLogin(await this.#getProvider(), this.#options.settings.scope, backUrl);
  }

  async finish(url: string, pending: SignInPending): Promise<ExternalUser> {
    const provider = await this.#getProvider();
    let claims: Claims;
    try {
      const tokens = await authorizationCodeGrant(provider, new URL(url), {
        expectedState: pending.state,
        expectedNonce: pending.nonce,
        pkceCodeVerifier: pending.verifier,
        idTokenExpected: true,
      });
      const idTokenClaims: Claims = tokens.claims() ?? {};
      const userInfo =
        provider.serverMetadata().userinfo_endpoint === undefined
          ? {}
          : await fetchUserInfo(provider, tokens.access_token, textOf(idTokenClaims['sub']));
      claims = { ...userInfo, ...idTokenClaims };
      void this.#keep(textOf(claims['sub']), tokens.refresh_token);
    } catch (error) {
      // The provider may have rotated its keys, so repeat discovery on the next attempt.
      this.#known = undefined;
      if (!isRefusal(error)) throw this.#unavailable(error);
      throw this.#refuse(describeErrorChain(error));
    }
    return this.#personOf(claims);
  }

  async isRevoked(subject: string): Promise<boolean> {
    const provider = await this.#getProvider();
    const { refreshTokens } = this.#options;
    try {
      const token = await refreshTokens.claim(subject);
      if (token === undefined) return false;
      const { refresh_token: next = token } = await refreshTokenGrant(provider, token);
      if (next !== token) await refreshTokens.save(subject, next);
      return false;
    } catch (error) {
      if (error instanceof ResponseBodyError && error.error === 'invalid_grant') return true;
      throw this.#unavailable(error);
    }
  }

  /** A login needs no quorum, so it does not depend on this. */
  async #keep(subject: string, token: string | undefined): Promise<void> {
    try {
      if (token === undefined) throw new Error('the provider has issued no refresh token');
      await this.#options.refreshTokens.save(subject, token);
    } catch (error) {
      this.#options.log.warn({ err: error }, 'this session will not end when the provider disables its user');
    }
  }

  #personOf(claims: Claims): ExternalUser {
    const { nameClaim, groupsClaim } = this.#options.settings;
    const [subject, name] = [textOf(claims['sub']), textOf(claims[nameClaim]).toLowerCase()];
    if (subject === '' || name === '') throw this.#refuse(`there is no claim "${nameClaim}"`);
    return {
      from: 'oidc',
      subject,
      name,
      displayName: textOf(claims['name']) || name,
      groups: textsOf(claims[groupsClaim]),
      hasSecondFactor: textsOf(claims['amr']).includes(TWO_FACTORS),
    };
  }

  async #getProvider(): Promise<Configuration> {
    const nowMs = this.#options.clock.monotonicMs();
    if (this.#known !== undefined && nowMs - this.#known.atMs < DISCOVERY_TTL_MS) return this.#known.provider;
    try {
      const provider = await discover(this.#options.settings, this.#options.connector);
      this.#known = { provider, atMs: nowMs };
      return provider;
    } catch (error) {
      throw this.#unavailable(error);
    }
  }

  #refuse(problem: string): Error {
    this.#options.log.info({ problem }, 'single sign-on did not authenticate the user');
    return panelErrors.PANEL_SIGN_IN_REFUSED();
  }

  #unavailable(error: unknown): Error {
    const { log, settings } = this.#options;
    log.warn({ err: error, issuer: settings.issuer }, 'the single sign-on provider is unavailable');
    return panelErrors.PANEL_DIRECTORY_UNAVAILABLE();
  }
}
