/** Logging in and out. */
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { AccountRecord } from '../../../cluster/store/identity/identity-port.js';
import { clearCookies, findCookie, setCookie } from '../../http/access.js';
import type { AccountView, SessionView } from './api.js';
import { panelErrors } from '../../errors.js';
import type { Begun, Identity, Session } from '../../auth/identity.js';
import type { Place } from '../../auth/passkeys.js';
import { isWallBoard } from '../../auth/model/roles.js';
import { IDLE_MS, RENEW_AFTER_MS } from '../../auth/session-tokens.js';
import type { RouteBook, RouteParts } from '../../http/route-registry.js';

/** To type a password and find one's telephone. */
const HOUSE_SECONDS = 600;

/** Without what nobody needs to see. */
export function viewAccount(account: AccountRecord): AccountView {
  const { accountId, name, displayName, roles, departments, totpKey, passkeys, isDisabled, revision } =
    account;
  return {
    accountId,
    name,
    displayName,
    roles: [...roles],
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

function placeOf(request: FastifyRequest): Place {
  return { host: request.hostname, origin: `https://${request.host}` };
}

async function describeSession(identity: Identity, request: FastifyRequest): Promise<SessionView> {
  const { isFirst } = identity;
  const { node } = identity.options;
  const session = await identity.findSession(findCookie(request, 'session'));
  if (session !== undefined) return viewOpen(identity, session);
  const second = await identity.findSecond(findCookie(request, 'second'));
  if (second !== undefined) return viewSecond(identity, second.account);
  const { settings } = identity.options.house;
  const signInPage = settings.oidc?.names;
  return { state: 'none', isFirst, node, ...(signInPage === undefined || isFirst ? {} : { signInPage }) };
}

function viewSecond(identity: Identity, account: AccountRecord): SessionView {
  const [totp, passkey] = [account.totpKey !== undefined, account.passkeys.length > 0];
  const second = { totp, passkey, enrol: !totp && !passkey };
  return { state: 'second', isFirst: false, node: identity.options.node, second };
}

function viewOpen(identity: Identity, { account, claims }: Session): SessionView {
  return {
    state: 'open',
    isFirst: false,
    node: identity.options.node,
    account: viewAccount(account),
    expiresWallMs: claims.expiresWallMs,
  };
}

/** A wall board is logged in as long as its token is valid, also when its browser is started anew: nobody stands there. */
function setSession(reply: FastifyReply, { account }: Session, token: string): void {
  setCookie(reply, 'session', token, isWallBoard(account.roles) ? IDLE_MS / 1000 : undefined);
}

/** The answer to a token that was just made. */
async function answerWith(
  identity: Identity,
  reply: FastifyReply,
  kind: 'session' | 'second',
  token: string,
): Promise<SessionView> {
  const find = kind === 'session' ? identity.findSession(token) : identity.findSecond(token);
  const session = await find;
  if (session === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
  clearCookies(reply);
  if (kind === 'session') {
    setSession(reply, session, token);
    return viewOpen(identity, session);
  }
  setCookie(reply, kind, token);
  return viewSecond(identity, session.account);
}

function answerBegun<T>(reply: FastifyReply, { answer, step }: Begun<T>): T {
  setCookie(reply, 'step', step);
  return answer;
}

function addFirstStep(book: RouteBook, identity: Identity): void {
  book.add('GET /api/session', ({ request }) => describeSession(identity, request));
  book.add('POST /api/session', async ({ body, request, reply }) => {
    const token = await identity.passPassword(body.name, body.password, request.ip);
    return answerWith(identity, reply, 'second', token);
  });
  book.add('POST /api/session/first', async ({ body, request, reply }) =>
    answerWith(identity, reply, 'second', await identity.makeFirst(body, request.ip)),
  );
}

/** The answer comes back to the page itself, whose script passes it on: cookies of this site alone are enough. */
function addHouse(book: RouteBook, identity: Identity): void {
  book.add('POST /api/session/house', async ({ request, reply }) => {
    const { url, pending } = await identity.beginHouseSignIn(`${placeOf(request).origin}/`);
    setCookie(reply, 'house', Object.values(pending).join('.'), HOUSE_SECONDS);
    return { url };
  });
  book.add('POST /api/session/house/answer', async ({ body, request, reply }) => {
    const [state = '', nonce = '', verifier = ''] = findCookie(request, 'house').split('.');
    // Nobody here has begun it: somebody wants this browser to be logged in as he is.
    if (verifier === '') throw panelErrors.PANEL_SIGN_IN_REFUSED();
    const url = `${placeOf(request).origin}/${body.query}`;
    const { kind, token } = await identity.passHouseSignIn(url, { state, nonce, verifier });
    return answerWith(identity, reply, kind, token);
  });
}

function addSecondStep(book: RouteBook, identity: Identity): void {
  book.add('DELETE /api/session/second', ({ session, reply }) => {
    identity.leaveSecond(session);
    clearCookies(reply);
    return { done: true };
  });
  book.add('POST /api/session/totp/enrol', async ({ session, reply }) =>
    answerBegun(reply, await identity.beginEnrolment(session)),
  );
  book.add('POST /api/session/totp', async ({ session, body, request, reply }) => {
    const token = await identity.passTotp(session, body.code, request.ip, findCookie(request, 'step'));
    return answerWith(identity, reply, 'session', token);
  });
  book.add('POST /api/session/passkey/options', async ({ session, request, reply }) =>
    answerBegun(reply, await identity.passkeyLoginOptions(session, placeOf(request))),
  );
  book.add('POST /api/session/passkey', async ({ session, body, request, reply }) => {
    const answer = { response: body.response, step: findCookie(request, 'step') };
    const token = await identity.passPasskey(session, answer, placeOf(request), request.ip);
    return answerWith(identity, reply, 'session', token);
  });
}

export function addSessionRoutes(book: RouteBook, { identity, clock }: RouteParts): void {
  addFirstStep(book, identity);
  addHouse(book, identity);
  addSecondStep(book, identity);
  book.add('POST /api/session/renew', async ({ session, reply }) => {
    if (clock.wallMs() - session.claims.issuedWallMs < RENEW_AFTER_MS) return viewOpen(identity, session);
    const token = await identity.renew(session);
    const renewed = await identity.findSession(token);
    if (renewed === undefined) throw panelErrors.PANEL_NOT_LOGGED_IN();
    // No other cookie is touched: a passkey may be on its way.
    setSession(reply, renewed, token);
    return viewOpen(identity, renewed);
  });
  book.add('DELETE /api/session', ({ session, reply }) => {
    identity.logOut(session);
    clearCookies(reply);
    return { done: true };
  });
  book.add('DELETE /api/session/others', async ({ session, reply }) => {
    setSession(reply, session, await identity.endOthers(session));
    return { done: true };
  });
  book.add('POST /api/session/password', async ({ session, body, request, reply }) => {
    const token = await identity.changePassword(session, body.old, body.password, request.ip);
    setSession(reply, session, token);
    return { done: true };
  });
  book.add('POST /api/passkeys/options', async ({ session, request, reply }) =>
    answerBegun(reply, await identity.passkeyOptions(session, placeOf(request))),
  );
  book.add('POST /api/passkeys', async ({ session, body, request }) => {
    const answer = { response: body.response, step: findCookie(request, 'step') };
    await identity.addPasskey(session, body.name, answer, placeOf(request));
    return { done: true };
  });
  book.add('POST /api/passkeys/remove', async ({ session, body }) => {
    await identity.removePasskey(session, body.id);
    return { done: true };
  });
}
