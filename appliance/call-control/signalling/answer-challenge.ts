/** Who we are, for carriers that ask (RFC 3261 22). */
import type { Credentials } from '../ports/signalling-port.js';
import type { SrfMessage } from './srf-types.js';

/** With its private parts (5.0.29): of these the request is made that has the answer. */
interface SentRequest extends SrfMessage {
  readonly uri: string;
  readonly _originalParams: { readonly options: { uri: string } };
}

type Answer = (error: Error | null, username?: string, password?: string) => void;

/**
 * drachtio-srf by itself answers every challenge that follows a 100: with a wrong password for ever, and carriers shut out whoever
 * does that.
 * @returns for its option `auth`: refuses to say the same again, unless only the nonce was too old (RFC 7616 3.3)
 */
export function answerOnce({ username, password }: Credentials) {
  return (request: SentRequest, response: SrfMessage, answer: Answer): void => {
    const isOfProxy = response.status === 407;
    const challenge = valueOf(response, isOfProxy ? 'Proxy-Authenticate' : 'WWW-Authenticate');
    const said = valueOf(request, isOfProxy ? 'Proxy-Authorization' : 'Authorization');
    const isSaid = said !== '' && realmOf(said) === realmOf(challenge);
    if (isSaid && !/\bstale="?true\b/i.test(challenge)) answer(new Error('these credentials were refused'));
    else {
      // Within a dialog it would sign a placeholder, which a carrier that compares the two refuses (RFC 7616 3.4.6).
      request._originalParams.options.uri = request.uri;
      answer(null, username, password);
    }
  };
}

function valueOf(message: SrfMessage, name: string): string {
  return message.has(name) ? message.get(name) : '';
}

function realmOf(value: string): string | undefined {
  return /\brealm="([^"]*)"/i.exec(value)?.[1];
}
