/**
 * The JSON Schema of the engine's configuration, with the defaults of docs/integrator/sip-engine.md. A field's
 * `description` is the fix that the operator is shown. The schema is written without typebox's builder, which would add
 * 0.3 s to every start.
 *
 * After a change, regenerate precompiled-check.ts: `node dist/test/support/sip/precompile-config-main.js`.
 */
import { MIN_SE_SECONDS } from '../dialog/session-timer.js';
import { DIGEST_ALGORITHMS } from '../digest/digest-response.js';
import { DEFAULT_TRANSACTION_SETTINGS as TIMERS } from '../transaction/transaction-step.js';
import { UDP_REQUEST_BYTES_MAX } from '../transport/transport-port.js';
import { SIP_PROTOCOLS } from './address-texts.js';
import { LOG_LEVELS, type EngineConfig } from './engine-config.js';
import { FORMATS, type StringFormat } from './string-formats.js';

export interface Schema {
  readonly [keyword: string]: unknown;
  readonly description: string;
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  /** Set if the value may contain a secret, and must not appear in error messages. */
  readonly writeOnly?: true;
}

function string(format: StringFormat, fallback?: string): Schema {
  return { type: 'string', '~refine': [format], description: format.error(), default: fallback };
}

function integer(minimum: number, maximum: number, unit: string, fallback?: number): Schema {
  const description = `Write an integer from ${String(minimum)} to ${String(maximum)} (${unit}).`;
  return { type: 'integer', minimum, maximum, description, default: fallback };
}

function oneOf(values: readonly string[], fallback?: string): Schema {
  return { enum: values, description: `Write one of ${values.join(', ')}.`, default: fallback };
}

function list(items: Schema, fallback: readonly unknown[] = []): Schema {
  return { type: 'array', items, description: 'Write a list in square brackets.', default: fallback };
}

function requiredList(items: Schema, description = 'Write a list with at least one item.'): Schema {
  return { type: 'array', items, description };
}

function object(properties: Record<string, Schema>, required: readonly string[] = []): Schema {
  const description = 'Write an object in braces.';
  return { type: 'object', properties, required, additionalProperties: false, description };
}

/** An object that may be omitted because all its fields have defaults. */
const section = (properties: Record<string, Schema>): Schema => ({ ...object(properties), default: {} });

/** An object that may also be written as one string, as on the command line. */
function stringOr(format: StringFormat, longForm: Schema): Schema {
  return { ...longForm, ...string(format), type: ['string', 'object'] };
}

/** The maximum is the longest interval that a timer supports (24 days). */
const milliseconds = (fallback: number, min = 1): Schema =>
  integer(min, 2 ** 31 - 1, 'milliseconds', fallback);
const count = (fallback: number, unit: string, min = 1): Schema => integer(min, 10_000_000, unit, fallback);
const port = (fallback: number): Schema => integer(0, 65_535, 'port', fallback);

const PATH = string(FORMATS.path);
const HOST_PORT = string(FORMATS.hostPort);
const HEADER_TEXT = string(FORMATS.headerText);
const NETWORKS = list(string(FORMATS.network));
const ON_BY_DEFAULT = { type: 'boolean', description: 'Write true or false, without quotes.', default: true };

function keyPair(others: Record<string, Schema> = {}): Schema {
  return object({ keyFile: PATH, certFile: PATH, ...others }, ['keyFile', 'certFile']);
}

const CONTROL = object({ address: string(FORMATS.host), port: port(0), tls: keyPair() }, ['address']);

const LISTEN = object(
  {
    protocol: oneOf(SIP_PROTOCOLS, 'udp'),
    address: string(FORMATS.listenAddress),
    port: port(5060),
    externalAddress: string(FORMATS.address),
    localNets: NETWORKS,
  },
  ['address'],
);

const SERVICE_ADDRESS = object({ id: string(FORMATS.addressId), address: string(FORMATS.address) }, [
  'id',
  'address',
]);

const DIGEST = object(
  {
    methods: list(string(FORMATS.method), ['REGISTER']),
    algorithms: list(oneOf(DIGEST_ALGORITHMS), DIGEST_ALGORITHMS),
    realm: string(FORMATS.realm),
    keyFile: PATH,
    credentialsFile: PATH,
    exemptSources: NETWORKS,
  },
  ['realm', 'keyFile', 'credentialsFile'],
);

const REQUEST_HANDLER = object(
  {
    method: string(FORMATS.method, '*'),
    url: { ...string(FORMATS.handlerUrl), writeOnly: true },
    httpMethod: oneOf(['GET', 'POST'], 'GET'),
    timeoutMs: milliseconds(3000),
  },
  ['url'],
);

const FALLBACK_TARGET = object(
  {
    uri: string(FORMATS.target),
    requestUri: string(FORMATS.target),
    identity: string(FORMATS.identity),
    diversion: string(FORMATS.headerText),
    route: string(FORMATS.headerText),
  },
  ['uri'],
);

const FALLBACK = object({
  afterMs: milliseconds(2000, 100),
  triedMs: milliseconds(1000, 100),
  callsMax: integer(1, 10_000, 'calls'),
  registeredAs: list(HEADER_TEXT),
  routes: list(
    object({ users: requiredList(HEADER_TEXT), targets: requiredList(FALLBACK_TARGET) }, [
      'users',
      'targets',
    ]),
  ),
});

const CONTINUITY = object(
  {
    own: HOST_PORT,
    partner: HOST_PORT,
    passwordFile: PATH,
    tls: keyPair({ caFile: PATH }),
    heldMs: milliseconds(30, 0),
    tryingHeldMs: milliseconds(150, 0),
    generation: integer(0, Number.MAX_SAFE_INTEGER, 'ownership generation'),
  },
  ['own', 'partner'],
);

const LINK_END = object({ id: HEADER_TEXT, address: string(FORMATS.host) }, ['id', 'address']);

const FLOW_LINK = object(
  { own: LINK_END, partner: LINK_END, port: port(1), heartbeatIntervalMs: milliseconds(100) },
  ['own', 'partner', 'port'],
);

const FIELDS: Record<keyof EngineConfig, Schema> = {
  // The default is drachtio-server's port, but on loopback rather than on all addresses.
  control: list(stringOr(FORMATS.control, CONTROL), ['127.0.0.1:9022']),
  secret: { ...string(FORMATS.secret), writeOnly: true },
  listen: requiredList(
    stringOr(FORMATS.listen, LISTEN),
    'List at least one socket: --listen udp:ADDRESS:5060.',
  ),
  serviceAddresses: list(stringOr(FORMATS.serviceAddress, SERVICE_ADDRESS)),
  tls: keyPair({
    caFile: PATH,
    ticketKeysFile: PATH,
    preferredFile: PATH,
    extraCaFile: PATH,
    rejectUnauthorized: ON_BY_DEFAULT,
    cluster: object({ file: PATH, addresses: list(string(FORMATS.host)) }, ['file']),
  }),
  timers: section({
    t1Ms: milliseconds(TIMERS.t1Ms),
    t2Ms: milliseconds(TIMERS.t2Ms),
    t4Ms: milliseconds(TIMERS.t4Ms),
    timerDMs: milliseconds(TIMERS.timerDMs),
    timerCMs: milliseconds(TIMERS.timerCMs),
  }),
  // The maximum is the largest UDP payload over IPv4.
  mtu: integer(0, 65_507, 'bytes', UDP_REQUEST_BYTES_MAX),
  outboundProxy: { ...string(FORMATS.sipUri), writeOnly: true },
  natDetection: ON_BY_DEFAULT,
  peers: list(string(FORMATS.peer)),
  peersFile: PATH,
  sessionTimers: section({
    minSe: integer(MIN_SE_SECONDS, 86_400, 'seconds', MIN_SE_SECONDS),
    defaultRefresher: oneOf(['none', 'uac', 'uas'], 'none'),
  }),
  cdrs: ON_BY_DEFAULT,
  limits: section({
    transactionsMax: count(100_000, 'transactions'),
    dialogsMax: count(50_000, 'dialogs'),
    connectionsMax: count(10_000, 'connections'),
    connectionsPerSource: count(100, 'connections'),
    datagramsPerSecondPerSource: count(10_000, 'datagrams per second', 0),
    trustedSources: NETWORKS,
  }),
  digest: DIGEST,
  proxyKeyFile: PATH,
  userAgent: HEADER_TEXT,
  server: HEADER_TEXT,
  requestHandlers: list(REQUEST_HANDLER),
  fallback: FALLBACK,
  continuity: CONTINUITY,
  flowLink: FLOW_LINK,
  metrics: HOST_PORT,
  admin: PATH,
  log: section({ level: oneOf(LOG_LEVELS, 'info') }),
  pendingInviteMs: milliseconds(2000, 0),
};

export const CONFIG_SCHEMA = object(FIELDS, ['secret', 'listen']);
