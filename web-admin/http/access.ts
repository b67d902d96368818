/** Authentication and authorisation. Access is decided from the request headers, before the body is read. */
import type {} from '@fastify/cookie';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { PASS_HEADER } from './apply-approved.js';
import type { PendingChanges } from '../auth/pending-changes.js';
import type { Access } from './endpoint.js';
import { panelErrors } from '../errors.js';
import type { Identity, Session } from '../auth/identity.js';
import { IDLE_MS, type SessionTokens } from '../auth/session-tokens.js';
import { refuseRoles } from '../auth/approvals.js';
import { isWallBoard } from '#appliance/business/base/model/roles.js';
import { isRestricted, needsConfirmation } from '#cluster/store/identity/account-trust.js';
import { UNCONFIRMED_ROUTES } from './unconfirmed-routes.js';

/** The `__Host-` prefix restricts a cookie to TLS and this exact host, for all paths (RFC 6265bis section 4.1.3.2). */
const COOKIES = {
  session: '__Host-wardline',
  twoFactor: '__Host-wardline-two-factor',
  sso: '__Host-wardline-sso',
  step: '__Host-wardline-step',
  browser: '__Host-wardline-browser',
} as const;
const COOKIE = { path: '/', secure: true, httpOnly: true, sameSite: 'strict' } as const;

/**
 * Sets one of the panel's cookies.
 * @param maxAge Lifetime in seconds; without it the cookie ends when the browser closes.
 */
export function setCookie(
  reply: FastifyReply,
  kind: keyof typeof COOKIES,
  token: string,
  maxAge?: number,
): void {
  void reply.setCookie(COOKIES[kind], token, { ...COOKIE, ...(maxAge === undefined ? {} : { maxAge }) });
}

/**
 * Sets the session cookie. A wall board is unattended, so its cookie survives a browser restart while its token is
 * valid.
 */
export function setSession(reply: FastifyReply, { account }: Session, token: string): void {
  setCookie(reply, 'session', token, isWallBoard(account.roles) ? IDLE_MS / 1000 : undefined);
}

/** The browser stays known after a logout. */
export function clearCookies(reply: FastifyReply): void {
  for (const name of Object.values(COOKIES))
    if (name !== COOKIES.browser) void reply.clearCookie(name, COOKIE);
}

export function findCookie(request: FastifyRequest, kind: keyof typeof COOKIES): string {
  return request.cookies[COOKIES[kind]] ?? '';
}

const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);

/**
 * Returns true if a mutating request may be cross-site (CSRF). Such requests must carry the `x-wardline` header, which
 * another site cannot add without a CORS permission that the panel never grants. `Origin` and `Sec-Fetch-Site` are
 * checked as well. Pure.
 */
export function isCrossSite(method: string, headers: Readonly<Record<string, unknown>>): boolean {
  if (SAFE_METHODS.has(method)) return false;
  const { host, origin } = headers;
  const site = headers['sec-fetch-site'];
  if (typeof site === 'string' && site !== 'same-origin' && site !== 'none') return true;
  if (typeof origin === 'string' && (!URL.canParse(origin) || new URL(origin).host !== host)) return true;
  return headers['x-wardline'] !== '1';
}

/** The authentication schemes, as listed in the OpenAPI description. */
export const SECURITY_SCHEMES = {
  session: {
    type: 'apiKey',
    in: 'cookie',
    name: COOKIES.session,
    description: 'Session cookie of a logged-in user.',
  },
  twoFactor: {
    type: 'apiKey',
    in: 'cookie',
    name: COOKIES.twoFactor,
    description: 'Temporary cookie issued after the password check, until 2FA is completed.',
  },
  key: { type: 'http', scheme: 'bearer', description: 'API key.' },
  peer: { type: 'http', scheme: 'bearer', description: "Token signed by another node's panel." },
} as const;

/** Returns the OpenAPI security requirements of an access rule. Any one of them is sufficient. Pure. */
export function securityOf(access: Access): readonly Partial<Record<keyof typeof SECURITY_SCHEMES, []>>[] {
  if (access === 'public') return [];
  if (access === 'twoFactor' || access === 'peer') return [{ [access]: [] }];
  const acceptsApiKey = typeof access !== 'string' && access.includes('integration');
  return acceptsApiKey ? [{ session: [] }, { key: [] }] : [{ session: [] }];
}

/** Returns true for routes that manage the user's own account and so require no particular role. */
function isPersonal(access: Access): boolean {
  return access === 'anyone' || access === 'owner';
}

/** Returns true if a logged-in account with these roles satisfies the access rule. Pure. */
export function isAllowed(access: Access, roles: readonly string[]): boolean {
  return isPersonal(access) || (typeof access !== 'string' && access.some((role) => roles.includes(role)));
}

export interface AccessOptions {
  readonly identity: Identity;
  readonly tokens: SessionTokens;
  readonly pendingChanges: Pick<PendingChanges, 'findSession'>;
}

function bearerOf({ headers }: FastifyRequest): string | undefined {
  return /^Bearer (\S+)$/.exec(headers.authorization ?? '')?.[1];
}

/** Returns the request's API key. Personal routes such as password, passkeys and logout ignore API keys. */
function findApiKey(access: Access, request: FastifyRequest): string | undefined {
  return isPersonal(access) ? undefined : bearerOf(request);
}

async function authenticate(
  access: Access,
  reply: FastifyReply,
  { identity, tokens, pendingChanges }: AccessOptions,
): Promise<Session | undefined> {
  const { request } = reply;
  if (access === 'twoFactor') return identity.findPendingLogin(findCookie(request, 'twoFactor'));
  const pass = request.headers[PASS_HEADER];
  if (typeof pass === 'string') return pendingChanges.findSession(pass);
  const key = findApiKey(access, request);
  if (key !== undefined) return identity.findApiClient(key);
  const token = findCookie(request, 'session');
  const session = await identity.findSession(token);
  if (session === undefined) return undefined;
  const adopted = await tokens.adopt(token);
  if (adopted !== undefined) setSession(reply, session, adopted);
  return session;
}

async function findPeer(request: FastifyRequest, { tokens }: AccessOptions): Promise<string | undefined> {
  const token = bearerOf(request);
  return token === undefined ? undefined : tokens.findPeer(token);
}

/**
 * Enforces the route's access rule and sets `request.session` or `request.peer`.
 * @throws PANEL_FOREIGN_REQUEST, PANEL_NOT_LOGGED_IN, PANEL_PASSWORD_CHANGE_REQUIRED, PANEL_NOT_ALLOWED, PANEL_NOT_CONFIRMED,
 *   PANEL_ACCOUNT_RESTRICTED
 */
async function authorize(
  request: FastifyRequest,
  reply: FastifyReply,
  options: AccessOptions,
): Promise<void> {
  const { access, isWebhook } = request.routeOptions.config;
  // Pages, static files and unknown paths need no rule. An API route without a rule is rejected.
  if (access === undefined && request.routeOptions.url?.startsWith('/api/') !== true) return;
  if (access === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
  if (access === 'public' && isWebhook === true) return;
  if (isCrossSite(request.method, request.headers)) throw panelErrors.PANEL_FOREIGN_REQUEST();
  if (access === 'public') return;
  if (access === 'peer') {
    request.peer = await findPeer(request, options);
    if (request.peer === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
    return;
  }
  request.session = await authenticate(access, reply, options);
  if (request.session === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
  if (access === 'twoFactor') return;
  // An assigned password need not be changed when the request was authenticated by an API key.
  const isByPassword = findApiKey(access, request) === undefined;
  if (access !== 'anyone' && isByPassword && request.session.account.isPasswordGiven === true)
    throw panelErrors.PANEL_PASSWORD_CHANGE_REQUIRED();
  const route = `${request.method} ${request.routeOptions.url ?? ''}`;
  if (!isAllowed(access, request.session.account.roles))
    throw refuseRoles(options.identity, request.session.account, route, [access].flat());
  if (isRestricted(request.session.account) && !isPersonal(access) && !UNCONFIRMED_ROUTES.has(route))
    request.session = withConfirmedRoles(request.session, access, route, options);
}

/**
 * Removes the roles that no second person has confirmed, so that they neither open the route nor widen what it returns.
 * @throws PANEL_ACCOUNT_RESTRICTED unless another role of the account opens the route.
 */
function withConfirmedRoles(
  { account, claims }: Session,
  access: Access,
  route: string,
  { identity }: AccessOptions,
): Session {
  const roles = account.roles.filter(needsConfirmation);
  if (isAllowed(access, roles)) return { account: { ...account, roles }, claims };
  identity.audit(account.accountId, 'notAllowed', route, 'refused', { why: 'unconfirmed' });
  throw panelErrors.PANEL_ACCOUNT_RESTRICTED();
}

export function guardRoutes(server: FastifyInstance, options: AccessOptions): void {
  server.decorateRequest('session', undefined);
  server.decorateRequest('peer', undefined);
  server.addHook('onRequest', (request, reply) => authorize(request, reply, options));
}
