/** Sends and receives the requests that create no dialog: OPTIONS, REGISTER and unsolicited NOTIFY. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import {
  HAND_OVER_HEADER,
  type Credentials,
  type OutgoingRegistration,
  type ProbeAnswer,
  type ProbeOptions,
  type RegisterAnswer,
  type RegistrationAnswer,
  type SignallingListener,
} from '../ports/signalling-port.js';
import { answerOnce } from './answer-challenge.js';
import { CAPABILITY_HEADERS } from './outgoing-leg.js';
import {
  header,
  localAddressOf,
  logForbidden,
  refusalOf,
  SDP_CONTENT_TYPE,
  sourceOf,
} from './sip-message.js';
import {
  authenticatedUser,
  countBindings,
  grantedSeconds,
  readContacts,
  routeIn,
  userOf,
} from './sip-values.js';
import type { SrfApi, SrfRequest, SrfResponse } from './srf-types.js';

const PROBE_TIMEOUT_MS = 4000;
const USER_AGENT_LENGTH_MAX = 120;
const NODE_REPLY_HEADER = 'X-Wardline-Reply';
/** The reason phrase with which our engine reports an untrusted certificate (docs/integrator/sip-engine.md). */
const UNTRUSTED = 'Certificate Not Trusted';
/** Maximum number of contacts in one REGISTER, which the limit on bindings does not cover. */
const CONTACTS_MAX = 10;

function registerHeaders({ status, contacts, minExpiresSeconds }: RegisterAnswer): Record<string, string> {
  if (status === 423) return { 'Min-Expires': String(minExpiresSeconds ?? 60) };
  if (status !== 200 || contacts.length === 0) return {};
  const list = contacts.map(({ uri, expiresSeconds }) => `<${uri}>;expires=${String(expiresSeconds)}`);
  return { Contact: list.join(', ') };
}

export class OutOfDialogRequests {
  readonly #srf: SrfApi;
  readonly #clock: Clock;
  readonly #log: Log;

  constructor(srf: SrfApi, clock: Clock, log: Log) {
    this.#log = log;
    this.#srf = srf;
    this.#clock = clock;
  }

  onOptions(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    const nodeReply = listener.answerNode(
      userOf(request.uri),
      localAddressOf(request),
      header(request, HAND_OVER_HEADER),
    );
    const forNodes = nodeReply === undefined ? {} : { [NODE_REPLY_HEADER]: nodeReply };
    response.send(200, undefined, {
      headers: { ...CAPABILITY_HEADERS, Accept: SDP_CONTENT_TYPE, ...forNodes },
    });
  }

  onRegister(request: SrfRequest, response: SrfResponse, listener: SignallingListener): void {
    const user = authenticatedUser(header(request, 'Authorization'));
    const isRemoveAll = header(request, 'Contact')?.trim() === '*';
    const parsed = request.has('Contact') && !isRemoveAll ? request.getParsedHeader('Contact') : [];
    const contacts = readContacts(parsed);
    if (user === undefined || contacts === undefined || contacts.length > CONTACTS_MAX) {
      if (user === undefined) logForbidden(this.#log, request, 'a trunk address cannot register');
      response.send(user === undefined ? 403 : 400, undefined, {});
      return;
    }
    const expires = header(request, 'Expires');
    const asked = expires !== undefined && /^\d{1,10}$/.test(expires) ? Number(expires) : undefined;
    const answer = listener.onRegister({
      user,
      aor: userOf(header(request, 'To') ?? ''),
      isRemoveAll: isRemoveAll && asked === 0,
      contacts: contacts.map((one) => ({ ...one, expiresSeconds: one.expiresSeconds ?? asked })),
      sipCallId: request.get('Call-ID'),
      cseq: Number.parseInt(request.get('CSeq'), 10) || 0,
      source: sourceOf(request),
      userAgent: header(request, 'User-Agent')?.slice(0, USER_AGENT_LENGTH_MAX),
    });
    response.send(answer.status, undefined, { headers: registerHeaders(answer) });
  }

  probe(uri: string, { sipCallId, proxy, from, route, handOver }: ProbeOptions = {}): Promise<ProbeAnswer> {
    const headers = {
      ...(sipCallId === undefined ? {} : { 'Call-ID': sipCallId }),
      ...(from === undefined ? {} : { From: `<${from}>` }),
      ...(route === undefined ? {} : { 'X-Preloaded-Route': route }),
      ...(handOver === undefined ? {} : { [HAND_OVER_HEADER]: handOver }),
    };
    return this.#ask(uri, { method: 'OPTIONS', proxy, headers });
  }

  checkSync(uri: string, credentials: Credentials | undefined): Promise<ProbeAnswer> {
    const headers = { Event: 'check-sync;reboot=false', 'Subscription-State': 'terminated' };
    const auth = credentials === undefined ? {} : { auth: answerOnce(credentials) };
    return this.#ask(uri, { method: 'NOTIFY', headers, ...auth });
  }

  #ask(uri: string, options: object): Promise<ProbeAnswer> {
    return new Promise((resolve) => {
      const timer = this.#clock.schedule(PROBE_TIMEOUT_MS, () => {
        resolve({ status: 408, isUntrusted: false });
      });
      const end = (status: number, reason = '', nodeReply?: string, userAgent?: string): void => {
        timer.cancel();
        resolve({
          status,
          isUntrusted: reason === UNTRUSTED,
          ...(nodeReply === undefined ? {} : { nodeReply }),
          ...(userAgent === undefined ? {} : { userAgent: userAgent.slice(0, USER_AGENT_LENGTH_MAX) }),
        });
      };
      // Avoid the promise form: a response read together with the request's echo is emitted before a listener could be
      // attached.
      this.#request(uri, options, (error, request) => {
        if (error !== null || request === undefined) end(503);
        else
          request.on('response', (response: SrfResponse) => {
            if (response.status >= 200)
              end(
                response.status,
                response.reason,
                header(response, NODE_REPLY_HEADER),
                header(response, 'User-Agent') ?? header(response, 'Server'),
              );
          });
      });
    });
  }

  /**
   * drachtio-srf throws synchronously without a connection to the engine, which would crash the process from a periodic
   * request.
   */
  #request(uri: string, options: object, callback: Parameters<SrfApi['request']>[2]): void {
    try {
      this.#srf.request(uri, options, callback);
    } catch (error) {
      callback(error as Error, undefined);
    }
  }

  register(registration: OutgoingRegistration): Promise<RegistrationAnswer> {
    const { registrar, aor, contact, localAddress, expiresSeconds, credentials, sipCallId, cseq } =
      registration;
    const options = {
      method: 'REGISTER',
      proxy: registration.proxy,
      headers: {
        To: `<${aor}>`,
        From: `<${aor}>`,
        Contact: `<${contact}>`,
        Expires: String(expiresSeconds),
        'Call-ID': sipCallId,
        CSeq: `${String(cseq)} REGISTER`,
        'X-Send-From': localAddress,
      },
      ...(credentials === undefined ? {} : { auth: answerOnce(credentials) }),
    };
    return new Promise((resolve) => {
      const timer = this.#clock.schedule(PROBE_TIMEOUT_MS, () => {
        resolve({ status: 408, expiresSeconds: 0 });
      });
      // The callback is called again for the request that answers a challenge.
      this.#request(registrar, options, (error, request) => {
        if (error !== null || request === undefined) {
          timer.cancel();
          resolve({ status: 503, expiresSeconds: 0 });
          return;
        }
        request.on('response', (response: SrfResponse) => {
          const { status } = response;
          if (status < 200) return;
          timer.cancel();
          const isTooBrief = status === 423 && response.has('Min-Expires');
          const seconds = isTooBrief
            ? Number.parseInt(response.get('Min-Expires'), 10)
            : grantedSeconds(response, contact, expiresSeconds);
          const serviceRoute = header(response, 'Service-Route');
          resolve({
            status,
            expiresSeconds: seconds,
            ...(serviceRoute === undefined ? {} : { serviceRoute: routeIn(serviceRoute) }),
            ...(status === 200 && { listsOthers: countBindings(header(response, 'Contact') ?? '') > 1 }),
            ...(status < 300 || isTooBrief ? {} : { refusal: refusalOf(response) }),
          });
        });
      });
    });
  }
}
