/** Routes for login, logout, 2FA and the user's own credentials. */
import { isIPv4 } from 'node:net';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { findBrowserId, rememberAccount } from '#web-admin/auth/known-browser.js';
import { clearCookies, findCookie, setCookie } from '#web-admin/http/access.js';
import type { AccountView, SessionView } from '#web-admin/auth/session-view.js';
import { panelErrors } from '#web-admin/errors.js';
import { RESET_NOTICE_MS, type StartedFlow, type Identity, type Session } from '#web-admin/auth/identity.js';
import type { RelyingParty } from '#web-admin/auth/passkeys.js';
import { DEMO_ROLES, isWallBoard } from '#appliance/business/base/model/roles.js';
import { IDLE_MS, RENEW_AFTER_MS } from '#web-admin/auth/session-tokens.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';
import { trustOf } from '#cluster/store/identity/account-trust.js';
import { checkCodeOf, findAwaited } from '#web-admin/auth/confirmations.js';
import { createFounder, redeemCode } from '#web-admin/auth/enrolment.js';

/** Time allowed for single sign-on: enough to type a password and fetch a phone. */
const SSO_TIMEOUT_SECONDS = 600;
/** The longest lifetime that browsers allow. */
const KNOWN_BROWSER_SECONDS = 400 * 86_400;

/** Returns the public view of an account, without secrets. */
export function viewAccount(account: AccountRecord): AccountView {
  const { accountId, name, displayName, roles, departments, totpKey, passkeys, isDisabled, revision } =
    account;
  const awaits = findAwaited(account);
  return {
    accountId,
    name,
    displayName,
    roles: [...roles],
    pendingRoles: [...trustOf(account).pendingRoles],
    ...(awaits && { awaits }),
    departments: [...departments],
    isDisabled,
    revision,
    origin: account.origin?.from ?? 'local',
    isPasswordGiven: account.isPasswordGiven === true,
    hasTotp: totpKey !== undefined,
    hasKey: account.keyHash !== undefined,
    passkeys: passkeys.map((passkey) => ({
      id: passkey.id,
      name: passkey.name,
      addedWallMs: passkey.addedWallMs,
    })),
  };
}

export function relyingPartyOf(request: FastifyRequest): RelyingParty {
  return { host: request.hostname, origin: `https://${request.host}` };
}

/**
 * Returns true if the request names the panel by IP address or as localhost. The demo login requires this, because a
 * hostile page whose own host name resolves to loopback would pass the origin check (DNS rebinding).
 */
function isAddressedDirectly({ hostname }: FastifyRequest): boolean {
  return hostname === 'localhost' || isIPv4(hostname);
}

async function describeSession(identity: Identity, request: FastifyRequest): Promise<SessionView> {
  const { isFirst } = identity;
  const { node } = identity.options;
  const session = await identity.findSession(findCookie(request, 'session'));
  if (session !== undefined) return viewOpen(identity, session);
  const twoFactor = await identity.findPendingLogin(findCookie(request, 'twoFactor'));
  if (twoFactor !== undefined) return viewSecond(identity, twoFactor.account);
  const { settings } = identity.options.providers;
  const signInPage = settings.oidc?.names;
  const offersDemo = identity.options.hasDemoLogin === true && isAddressedDirectly(request);
  return {
    state: 'none',
    isFirst,
    node,
    ...(signInPage === undefined || isFirst ? {} : { signInPage }),
    ...(offersDemo ? { demoRoles: [...DEMO_ROLES] } : {}),
  };
}

function viewSecond(identity: Identity, account: AccountRecord): SessionView {
  const [totp, passkey] = [account.totpKey !== undefined, account.passkeys.length > 0];
  const twoFactor = { totp, passkey, enrol: !totp && !passkey };
  return { state: 'twoFactor', isFirst: false, node: identity.options.node, twoFactor };
}

function viewOpen(identity: Identity, { account, claims }: Session): SessionView {
  const { cache, clock } = identity.options;
  const { reset } = account;
  const isRecent = reset !== undefined && clock.wallMs() - reset.wallMs < RESET_NOTICE_MS;
  return {
    state: 'open',
    isFirst: false,
    node: identity.options.node,
    account: {
      ...viewAccount(account),
      checkCode: checkCodeOf(account),
      ...(isRecent && { reset: { byName: cache.nameOf(reset.by), wallMs: reset.wallMs } }),
    },
    expiresWallMs: claims.expiresWallMs,
  };
}

/**
 * Sets the session cookie. A wall board is unattended, so its cookie survives a browser restart while its token is
 * valid.
 */
function setSession(reply: FastifyReply, { account }: Session, token: string): void {
  setCookie(reply, 'session', token, isWallBoard(account.roles) ? IDLE_MS / 1000 : undefined);
}

/** Returns what failed attempts are counted for: the browser if the account has logged in there, or else the address. */
export function clientOf(
  { options }: Identity,
  request: FastifyRequest,
  account: AccountRecord | undefined,
): string {
  return (account && findBrowserId(options.dataKey, findCookie(request, 'browser'), account)) ?? request.ip;
}

function rememberBrowser({ options }: Identity, reply: FastifyReply, account: AccountRecord): void {
  const cookie = rememberAccount(options.dataKey, findCookie(reply.request, 'browser'), account);
  setCookie(reply, 'browser', cookie, KNOWN_BROWSER_SECONDS);
}

/** Sets the cookie for a newly issued token and returns the session state. */
async function respondWithToken(
  identity: Identity,
  reply: FastifyReply,
  kind: 'session' | 'twoFactor',
  token: string,
): Promise<SessionView> {
  const find = kind === 'session' ? identity.findSession(token) : identity.findPendingLogin(token);
  const session = await find;
  if (session === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
  clearCookies(reply);
  if (kind === 'session') {
    setSession(reply, session, token);
    rememberBrowser(identity, reply, session.account);
    return viewOpen(identity, session);
  }
  setCookie(reply, kind, token);
  return viewSecond(identity, session.account);
}

export function respondWithStep<T>(reply: FastifyReply, { answer, step }: StartedFlow<T>): T {
  setCookie(reply, 'step', step);
  return answer;
}

function addFirstStep(routes: RouteRegistry, identity: Identity): void {
  routes.add('GET /api/session', ({ request }) => describeSession(identity, request));
  routes.add('POST /api/session', async ({ body, request, reply }) => {
    const client = clientOf(identity, request, identity.options.cache.findByName(body.name));
    const token = await identity.verifyPassword(body.name, body.password, client, client !== request.ip);
    return respondWithToken(identity, reply, 'twoFactor', token);
  });
  routes.add('POST /api/session/first', async ({ body, request, reply }) =>
    respondWithToken(identity, reply, 'twoFactor', await createFounder(identity, body, request.ip)),
  );
  routes.add('POST /api/session/enrolment', async ({ body, request, reply }) => {
    const token = await redeemCode(identity, body, request.ip);
    return token === undefined
      ? describeSession(identity, request)
      : respondWithToken(identity, reply, 'twoFactor', token);
  });
  routes.add('POST /api/session/demo', async ({ body, request, reply }) => {
    if (!isAddressedDirectly(request))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'demo account', id: body.role });
    return respondWithToken(identity, reply, 'session', await identity.logInToDemo(body.role));
  });
}

/**
 * Adds the single sign-on routes. The provider redirects to the page, whose script posts the result, so SameSite=Strict
 * cookies suffice.
 */
function addSso(routes: RouteRegistry, identity: Identity): void {
  routes.add('POST /api/session/sso', async ({ request, reply }) => {
    const { url, pending } = await identity.beginSso(`${relyingPartyOf(request).origin}/`);
    setCookie(reply, 'sso', Object.values(pending).join('.'), SSO_TIMEOUT_SECONDS);
    return { url };
  });
  routes.add('POST /api/session/sso/answer', async ({ body, request, reply }) => {
    const [state = '', nonce = '', verifier = ''] = findCookie(request, 'sso').split('.');
    // This browser did not start the flow, so this may be a login CSRF attempt.
    if (verifier === '') throw panelErrors.PANEL_SIGN_IN_REFUSED();
    const url = `${relyingPartyOf(request).origin}/${body.query}`;
    const { kind, token } = await identity.finishSso(url, { state, nonce, verifier });
    return respondWithToken(identity, reply, kind, token);
  });
}

function addSecondStep(routes: RouteRegistry, identity: Identity): void {
  routes.add('DELETE /api/session/two-factor', ({ session, reply }) => {
    identity.cancelPendingLogin(session);
    clearCookies(reply);
    return { done: true };
  });
  routes.add('POST /api/session/totp/enrol', async ({ session, reply }) =>
    respondWithStep(reply, await identity.beginEnrolment(session)),
  );
  routes.add('POST /api/session/totp', async ({ session, body, request, reply }) => {
    const client = clientOf(identity, request, session.account);
    const token = await identity.verifyTotp(session, body.code, client, findCookie(request, 'step'));
    return respondWithToken(identity, reply, 'session', token);
  });
  routes.add('POST /api/session/passkey/options', async ({ session, request, reply }) =>
    respondWithStep(reply, await identity.passkeyLoginOptions(session, relyingPartyOf(request))),
  );
  routes.add('POST /api/session/passkey', async ({ session, body, request, reply }) => {
    const answer = { response: body.response, step: findCookie(request, 'step') };
    const client = clientOf(identity, request, session.account);
    const token = await identity.verifyPasskey(session, answer, relyingPartyOf(request), client);
    return respondWithToken(identity, reply, 'session', token);
  });
}

export function addSessionRoutes(routes: RouteRegistry, { identity, clock }: RouteParts): void {
  addFirstStep(routes, identity);
  addSso(routes, identity);
  addSecondStep(routes, identity);
  routes.add('POST /api/session/renew', async ({ session, reply }) => {
    if (clock.wallMs() - session.claims.issuedWallMs < RENEW_AFTER_MS) return viewOpen(identity, session);
    const token = await identity.renew(session);
    const renewed = await identity.findSession(token);
    if (renewed === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
    // Leave the other cookies alone, because a passkey registration may be in progress.
    setSession(reply, renewed, token);
    return viewOpen(identity, renewed);
  });
  routes.add('DELETE /api/session', ({ session, reply }) => {
    identity.logOut(session);
    clearCookies(reply);
    return { done: true };
  });
  routes.add('DELETE /api/session/others', async ({ session, reply }) => {
    setSession(reply, session, await identity.revokeOtherSessions(session));
    return { done: true };
  });
  routes.add('POST /api/session/password', async ({ session, body, request, reply }) => {
    const { account } = session;
    const token = await identity.changePassword(
      session,
      body.old,
      body.password,
      clientOf(identity, request, account),
    );
    setSession(reply, session, token);
    rememberBrowser(identity, reply, identity.options.cache.findAccount(account.accountId) ?? account);
    return { done: true };
  });
  routes.add('POST /api/passkeys/options', async ({ session, request, reply }) =>
    respondWithStep(reply, await identity.passkeyOptions(session, relyingPartyOf(request))),
  );
  routes.add('POST /api/passkeys', async ({ session, body, request }) => {
    const answer = { response: body.response, step: findCookie(request, 'step') };
    await identity.addPasskey(session, body.name, answer, relyingPartyOf(request));
    return { done: true };
  });
  routes.add('POST /api/passkeys/remove', async ({ session, body }) => {
    await identity.removePasskey(session, body.id);
    return { done: true };
  });
}
