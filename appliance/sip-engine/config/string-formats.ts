/** The formats of the configuration's string fields. */
import { isIP } from 'node:net';
import { parseNameAddress } from '../message/name-address.js';
import { isAllOf, TOKEN } from '../message/sip-characters.js';
import { ignoringSyntax } from '../message/sip-syntax-error.js';
import {
  ANY_ADDRESS,
  findControl,
  findDirectApplication,
  findHostPort,
  findListen,
  findSipUri,
  isNetwork,
  splitServiceAddress,
} from './address-texts.js';

/** A typebox refinement. `error` returns the sentence that tells the operator what to write. */
export interface StringFormat {
  readonly check: (value: unknown) => boolean;
  readonly error: () => string;
}

/** No format accepts an empty string. Values of other types are left to the schema's `type`. */
function format(fix: string, isValid: (text: string) => boolean): StringFormat {
  return {
    check: (value) => typeof value !== 'string' || (value !== '' && isValid(value)),
    error: () => fix,
  };
}

const isAddress = (text: string): boolean => isIP(text) !== 0;
const isHostName = (text: string): boolean => findHostPort(`${text}:1`) !== undefined;

/** A line break in a header value would inject another header. */
const isHeaderText = (text: string): boolean => /^[ -~]+$/.test(text);

/** IDs of the form `x0` are reserved for addresses that have no configured ID. */
const isAddressId = (text: string): boolean => /^(?!x\d+$)[A-Za-z0-9]{1,16}$/.test(text);
const ID_RULE = '1 to 16 letters and digits, other than x followed by a number';

/** A socket bound to a kernel wildcard replies from the machine's first address, whichever one received the request. */
function isListenAddress(text: string): boolean {
  return text === ANY_ADDRESS || (isAddress(text) && text !== '0.0.0.0' && text !== '::');
}

export const FORMATS = {
  path: format('Write the path of a file.', () => true),
  // The drachtio protocol separates fields with `|` and line breaks.
  secret: format(
    'Provide a non-empty string without "|" or line breaks, in --secret-file FILE or WARDLINE_SIP_SECRET.',
    (text) => !/[|\r\n]/.test(text),
  ),
  address: format('Write a numeric address without brackets, such as 192.0.2.1 or 2001:db8::1.', isAddress),
  listenAddress: format(
    'Write a numeric address of this machine, or * (not 0.0.0.0 or ::) for all of them.',
    isListenAddress,
  ),
  host: format('Write a host name or an IP address.', (text) => isAddress(text) || isHostName(text)),
  hostPort: format('Write HOST:PORT or [IPv6]:PORT.', (text) => findHostPort(text) !== undefined),
  network: format('Write an address or a network, such as 192.0.2.1 or 10.0.0.0/8.', isNetwork),
  peer: format(
    'Write a host name, an address or a network, such as sip.example or 10.0.0.0/8.',
    (text) => isNetwork(text) || isHostName(text),
  ),
  control: format('Write HOST:PORT or tls:HOST:PORT.', (text) => findControl(text) !== undefined),
  listen: format(
    'Write udp:ADDRESS:PORT (or tcp, tls), where ADDRESS is like 192.0.2.1 or [::1], or * for all addresses.',
    (text) => isListenAddress(findListen(text)?.address ?? ''),
  ),
  addressId: format(`Write ${ID_RULE}.`, isAddressId),
  serviceAddress: format(`Write ID=ADDRESS, with a numeric address and an ID of ${ID_RULE}.`, (text) => {
    const { id, address } = splitServiceAddress(text);
    return isAddressId(id) && isAddress(address);
  }),
  method: format(
    'Write a SIP method in upper case, such as INVITE.',
    (text) => isAllOf(text, TOKEN) && text === text.toUpperCase(),
  ),
  headerText: format('Write a non-empty string of printable ASCII characters.', isHeaderText),
  // The realm is quoted in challenges and hashed verbatim, so it must not need escaping.
  realm: format(
    'Write printable ASCII without quotes or backslashes, such as ward.example.',
    (text) => isHeaderText(text) && !/["\\]/.test(text),
  ),
  sipUri: format('Write a SIP URI, such as sip:HOST:PORT;transport=tcp.', (text) => !!findSipUri(text)),
  target: format('Write a SIP URI without headers, such as sip:[USER@]HOST:PORT;transport=tcp.', (text) => {
    const uri = findSipUri(text);
    return uri !== undefined && Object.keys(uri.headers).length === 0;
  }),
  identity: format(
    'Write a P-Asserted-Identity value, such as <sip:NUMBER@HOST>.',
    (text) => isHeaderText(text) && !!ignoringSyntax(() => parseNameAddress(text, 'P-Asserted-Identity')),
  ),
  handlerUrl: format(
    'Write http://HOST:PORT/PATH, https://HOST:PORT/PATH, tcp:HOST:PORT or tls:HOST:PORT.',
    (text) =>
      URL.canParse(text) && (/^https?:$/.test(new URL(text).protocol) || !!findDirectApplication(text)),
  ),
};
