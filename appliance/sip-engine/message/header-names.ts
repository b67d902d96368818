/**
 * The headers that the engine knows. Entries are compared by identity, so a message's index is searched without string
 * comparisons. All other headers pass through under their original name.
 */

/** The syntax of a header value. It determines how the value is validated and canonicalised (canonical-text.ts). */
export type HeaderForm = 'text' | 'via' | 'address' | 'addresses' | 'credentials' | 'authenticationInfo';

export interface HeaderName {
  /** The long name in canonical spelling. */
  readonly name: string;
  /** The one-letter compact form (RFC 3261 7.3.3 and later RFCs). */
  readonly compact?: string;
  readonly form: HeaderForm;
  /**
   * The header affects processing and must not be repeated, because two parsers might use different values (RFC 3261
   * 7.3.1).
   */
  readonly isSingle: boolean;
}

const known = new Map<string, HeaderName>();

function define(name: string, options: Partial<Omit<HeaderName, 'name'>> = {}): HeaderName {
  const entry = Object.freeze({ name, form: 'text' as const, isSingle: false, ...options });
  for (const spelling of [name, name.toLowerCase()]) known.set(spelling, entry);
  for (const letter of entry.compact === undefined ? [] : [entry.compact, entry.compact.toUpperCase()]) {
    known.set(letter, entry);
  }
  return entry;
}

export const HEADER = Object.freeze({
  via: define('Via', { compact: 'v', form: 'via' }),
  from: define('From', { compact: 'f', form: 'address', isSingle: true }),
  to: define('To', { compact: 't', form: 'address', isSingle: true }),
  callId: define('Call-ID', { compact: 'i', isSingle: true }),
  cseq: define('CSeq', { isSingle: true }),
  maxForwards: define('Max-Forwards', { isSingle: true }),
  contact: define('Contact', { compact: 'm', form: 'addresses' }),
  route: define('Route', { form: 'addresses' }),
  recordRoute: define('Record-Route', { form: 'addresses' }),
  path: define('Path', { form: 'addresses' }),
  serviceRoute: define('Service-Route', { form: 'addresses' }),
  contentLength: define('Content-Length', { compact: 'l', isSingle: true }),
  contentType: define('Content-Type', { compact: 'c', isSingle: true }),
  contentEncoding: define('Content-Encoding', { compact: 'e' }),
  contentDisposition: define('Content-Disposition', { isSingle: true }),
  expires: define('Expires', { isSingle: true }),
  minExpires: define('Min-Expires', { isSingle: true }),
  require: define('Require'),
  proxyRequire: define('Proxy-Require'),
  supported: define('Supported', { compact: 'k' }),
  unsupported: define('Unsupported'),
  allow: define('Allow'),
  rack: define('RAck', { isSingle: true }),
  rseq: define('RSeq', { isSingle: true }),
  sessionExpires: define('Session-Expires', { compact: 'x', isSingle: true }),
  minSe: define('Min-SE', { isSingle: true }),
  replaces: define('Replaces', { isSingle: true }),
  join: define('Join', { isSingle: true }),
  referTo: define('Refer-To', { compact: 'r', form: 'address', isSingle: true }),
  referredBy: define('Referred-By', { compact: 'b', form: 'address', isSingle: true }),
  event: define('Event', { compact: 'o', isSingle: true }),
  allowEvents: define('Allow-Events', { compact: 'u' }),
  subscriptionState: define('Subscription-State', { isSingle: true }),
  retryAfter: define('Retry-After', { isSingle: true }),
  date: define('Date', { isSingle: true }),
  reason: define('Reason'),
  subject: define('Subject', { compact: 's' }),
  acceptContact: define('Accept-Contact', { compact: 'a' }),
  rejectContact: define('Reject-Contact', { compact: 'j' }),
  requestDisposition: define('Request-Disposition', { compact: 'd' }),
  identity: define('Identity', { compact: 'y' }),
  identityInfo: define('Identity-Info', { compact: 'n' }),
  pAssertedIdentity: define('P-Asserted-Identity', { form: 'addresses' }),
  remotePartyId: define('Remote-Party-ID', { form: 'addresses' }),
  authorization: define('Authorization', { form: 'credentials' }),
  proxyAuthorization: define('Proxy-Authorization', { form: 'credentials' }),
  wwwAuthenticate: define('WWW-Authenticate', { form: 'credentials' }),
  proxyAuthenticate: define('Proxy-Authenticate', { form: 'credentials' }),
  authenticationInfo: define('Authentication-Info', { form: 'authenticationInfo', isSingle: true }),
});

/** Headers known only for their canonical spelling, which canonical-text.ts uses. */
for (const name of [
  'Accept',
  'Accept-Encoding',
  'Accept-Language',
  'Alert-Info',
  'Call-Info',
  'Content-Language',
  'Diversion',
  'Error-Info',
  'History-Info',
  'In-Reply-To',
  'MIME-Version',
  'Organization',
  'Priority',
  'Privacy',
  'Reply-To',
  'Server',
  'SIP-ETag',
  'SIP-If-Match',
  'Timestamp',
  'User-Agent',
  'Warning',
  'P-Preferred-Identity',
  'Resource-Priority',
  'Geolocation',
  'User-to-User',
]) {
  define(name);
}

/**
 * Looks up a known header.
 * @param name The long or compact name, in any case.
 */
export function findHeaderName(name: string): HeaderName | undefined {
  return known.get(name) ?? known.get(name.toLowerCase());
}
