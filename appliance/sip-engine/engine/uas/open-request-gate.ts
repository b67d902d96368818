/**
 * Sets up the checks between a new request and the applications: digest authentication and external request handlers.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { EngineConfig } from '../../config/engine-config.js';
import type { ControlServer } from '../../control/control-server.js';
import { RequestHandler } from '../../control/request-handler.js';
import type { RoutingDecision } from '../../control/request-handler-decision.js';
import { reasonPhrase } from '../../message/reason-phrases.js';
import type { SipMessage } from '../../message/sip-message.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import { DigestGate } from './digest-gate.js';
import { UNNAMED_ADDRESS } from '../local-identity.js';
import type { Gatekeeper, RequestGate, RequestRouting } from './new-requests.js';

export interface RequestGateParts {
  readonly config: EngineConfig;
  readonly control: ControlServer;
  readonly clock: Clock;
  readonly log: Log;
  readonly metrics: { countRefused(reason: string): void };
  /** Reports a failed authentication to the transport guard. */
  readonly penalise: (address: string) => void;
  readonly vouch: (address: string) => void;
  readonly onUnknownUser: (address: string) => void;
}

function refusal(status: number, reason?: string): RequestRouting {
  return { kind: 'refuse', refusal: { status, reason: reason ?? reasonPhrase(status) } };
}

class ExternalRouting {
  readonly #handler: RequestHandler;
  readonly #control: ControlServer;
  readonly #log: Log;

  constructor(handler: RequestHandler, control: ControlServer, log: Log) {
    this.#handler = handler;
    this.#control = control;
    this.#log = log;
  }

  async route(request: SipMessage, source: SipFlow): Promise<RequestRouting | undefined> {
    const { protocol, remoteAddress: address } = source;
    const never = new AbortController().signal;
    return this.#follow(await this.#handler.decide(request, { protocol, address }, never));
  }

  async #follow(decision: RoutingDecision): Promise<RequestRouting | undefined> {
    switch (decision.kind) {
      case 'applications':
        return undefined;
      case 'tag':
        return { kind: 'route', tag: decision.tag };
      case 'reject':
        return refusal(decision.status, decision.reason);
      case 'redirect': {
        const headers = decision.contacts.map((value) => ({ name: 'Contact', value }));
        return { kind: 'refuse', refusal: { status: 302, reason: reasonPhrase(302), headers } };
      }
      case 'proxy': {
        const { recordRoute: remainInDialog, ...plan } = decision;
        return { kind: 'proxy', plan: { ...plan, remainInDialog } };
      }
      case 'connect':
        return this.#dial(decision);
    }
  }

  /** Responds 480 if the application cannot be reached, as drachtio-server does. */
  async #dial({ host, port, isTls }: Extract<RoutingDecision, { kind: 'connect' }>): Promise<RequestRouting> {
    try {
      const application = await this.#control.connectTo(host, port, isTls ? { tls: {} } : {});
      return { kind: 'application', application };
    } catch (error) {
      this.#log.debug({ err: error }, 'failed to connect to an application');
      return refusal(480);
    }
  }
}

export interface OpenedGate {
  readonly gatekeeper: Gatekeeper;
  /** Absent if digest authentication is not configured. */
  readonly digest?: DigestGate;
}

/** @throws SIP_BAD_CREDENTIALS, SIP_BAD_KEY */
export function openRequestGate(parts: RequestGateParts): OpenedGate {
  const { config, control, clock, log, metrics, penalise, vouch, onUnknownUser } = parts;
  const { digest: digestConfig, requestHandlers } = config;
  const addressId = config.serviceAddresses[0]?.id ?? UNNAMED_ADDRESS;
  const digest =
    digestConfig &&
    new DigestGate({ digest: digestConfig, clock, addressId, metrics, penalise, vouch, onUnknownUser });
  const routing =
    requestHandlers.length === 0
      ? undefined
      : new ExternalRouting(new RequestHandler({ handlers: requestHandlers, clock, log }), control, log);
  if (digest === undefined && routing === undefined) return { gatekeeper: {} };
  const gate: RequestGate = (request, source) => {
    const refused = digest?.check(request, source);
    if (refused !== undefined) return { kind: 'refuse', refusal: refused };
    return routing?.route(request, source);
  };
  if (digest === undefined) return { gatekeeper: { gate } };
  const identify = (request: SipMessage, address: string): string | undefined =>
    digest.findUser(request, address);
  const isCarrier = digest.isExempt.bind(digest);
  const onForeignContact = digest.noteForeignContact.bind(digest);
  return { gatekeeper: { gate, identify, isCarrier, onForeignContact }, digest };
}
