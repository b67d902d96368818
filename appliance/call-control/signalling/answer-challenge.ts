/** Answers the digest challenges of carriers and phones (RFC 3261 22). */
import type { Credentials } from '../ports/signalling-port.js';
import type { SrfMessage } from './srf-types.js';

/** A sent request, with the private fields (5.0.32) from which drachtio-srf builds the authenticated retry. */
interface SentRequest extends SrfMessage {
  readonly uri: string;
  readonly _originalParams: { readonly options: { uri: string; proxy?: string } };
}

type Answer = (error: Error | null, username?: string, password?: string) => void;

/**
 * Creates a handler for drachtio-srf's `auth` option that does not resend rejected credentials unless the nonce was
 * stale (RFC 7616 3.3). By itself, drachtio-srf answers every challenge that follows a 100, so a wrong password would
 * be retried indefinitely and the carrier would block us.
 */
export function answerOnce({ username, password }: Credentials) {
  return (request: SentRequest, response: SrfMessage, answer: Answer): void => {
    const isProxyChallenge = response.status === 407;
    const challenge = valueOf(response, isProxyChallenge ? 'Proxy-Authenticate' : 'WWW-Authenticate');
    const sentAuthorization = valueOf(request, isProxyChallenge ? 'Proxy-Authorization' : 'Authorization');
    const wasAlreadySent = sentAuthorization !== '' && realmOf(sentAuthorization) === realmOf(challenge);
    if (wasAlreadySent && !/\bstale="?true\b/i.test(challenge))
      answer(new Error('the credentials were rejected'));
    else {
      // Within a dialog drachtio-srf would sign a placeholder URI, which a carrier that compares the two URIs rejects
      // (RFC 7616 3.4.6).
      request._originalParams.options.uri = request.uri;
      keepProxyName(request._originalParams.options);
      answer(null, username, password);
    }
  };
}

/**
 * drachtio-srf sends the retry to the address that sent the challenge, by overwriting `proxy`. A TLS proxy must still prove
 * its name (RFC 5922 4), so the address goes into `maddr` instead.
 */
function keepProxyName(options: { proxy?: string }): void {
  let { proxy = '' } = options;
  const [, name] = /^sip:([^:;]+)(?::\d+)?;transport=tls$/.exec(proxy) ?? [];
  if (name === undefined) return;
  Object.defineProperty(options, 'proxy', {
    get: () => proxy,
    set: (pinned: string) => {
      proxy = pinned.replace(/^sip:([\d.]+):(\d+)/, `sip:${name}:$2;maddr=$1`);
    },
  });
}

function valueOf(message: SrfMessage, name: string): string {
  return message.has(name) ? message.get(name) : '';
}

function realmOf(value: string): string | undefined {
  return /\brealm="([^"]*)"/i.exec(value)?.[1];
}
