/** Validates messages that applications want to send. The error texts match drachtio-server's. Pure. */
import { CONTROL_TEXTS, invalidHeaderText, invalidRequestUriText } from '../control/control-texts.js';
import { parseCallId } from '../message/header-values.js';
import { parseNameAddress } from '../message/name-address.js';
import { isAllOf, TOKEN, URI } from '../message/sip-characters.js';
import { ignoringSyntax } from '../message/sip-syntax-error.js';
import { findUriScheme, parseSipUri } from '../message/sip-uri.js';
import { findApplicationHeader, type ApplicationMessage } from './application-message.js';
import { findContentType } from './header-rules.js';

/** Checks that the URI is safe in a start line and, for a SIP URI, that it is valid. */
function isRequestUri(uri: string): boolean {
  const scheme = findUriScheme(uri);
  if (scheme === undefined || !isAllOf(uri, URI)) return false;
  return (scheme !== 'sip' && scheme !== 'sips') || ignoringSyntax(() => parseSipUri(uri)) !== undefined;
}

/** Returns the first unparsable dialog-identifying header. Responses to such a request could not be matched. */
function findUnreadableIdentity(message: ApplicationMessage): string | undefined {
  const readers = [
    ['From', (value: string) => parseNameAddress(value, 'From')],
    ['To', (value: string) => parseNameAddress(value, 'To')],
    ['Call-ID', parseCallId],
  ] as const;
  for (const [name, read] of readers) {
    const value = findApplicationHeader(message, name);
    if (value !== undefined && ignoringSyntax(() => read(value)) === undefined) return name;
  }
  return undefined;
}

/**
 * Validates an out-of-dialog request.
 * @returns The error text for the application, or undefined if the request is valid.
 */
export function findNewProblem(message: ApplicationMessage): string | undefined {
  const isGood = isAllOf(message.method, TOKEN) && isRequestUri(message.uri);
  if (!isGood) return invalidRequestUriText(message.startLine);
  const header = findUnreadableIdentity(message);
  return header === undefined ? findBodyProblem(message) : invalidHeaderText(header);
}

/** Validates an in-dialog request. */
export function findInDialogProblem(message: ApplicationMessage): string | undefined {
  return isAllOf(message.method, TOKEN) ? findBodyProblem(message) : invalidRequestUriText(message.startLine);
}

/** Returns an error text if the message has a body whose content type cannot be determined. */
export function findBodyProblem(message: ApplicationMessage): string | undefined {
  const { body, headers } = message;
  const isTyped = body.length === 0 || findContentType(headers, body) !== undefined;
  return isTyped ? undefined : CONTROL_TEXTS.missingContentType;
}
