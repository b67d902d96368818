/**
 * Schema of the site config: the settings shared by all nodes of the primary site, the DR site and the witness. Unknown
 * keys are rejected. A field's `description` is the fix that is shown when its value is invalid.
 */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { LAYOUT_NAMES } from '#cluster/base/site-layout.js';
import { fillHint } from '#cluster/base/text-table.js';
import { DEFAULTS } from './defaults.js';
import { address, count, milliseconds, path, port, strict, version } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';
import { SignInSchema } from './sign-in.js';

export const LocationSchema = Type.Object(
  {
    id: Type.Enum(['site', 'dr', 'witness'], {
      description: fillHint(requestHints.use, { choices: '"site", "dr" or "witness"' }),
    }),
    subnet: Type.String({
      pattern: '^\\d{1,3}(\\.\\d{1,3}){3}/(8|9|1\\d|2\\d)$',
      description: configHints.subnet.en,
    }),
    gateway: address(configHints.gatewayAddress.en),
  },
  strict,
);

export const SiteNodeSchema = Type.Object(
  {
    id: Type.String({
      pattern: '^[a-z][a-z0-9]{0,7}$',
      description: configHints.nodeName.en,
    }),
    location: Type.Enum(['site', 'dr', 'witness'], {
      description: fillHint(requestHints.use, { choices: '"site", "dr" or "witness"' }),
    }),
    role: Type.Enum(['full', 'witness'], {
      description: configHints.nodeKind.en,
    }),
    address: address(configHints.nodeAddress.en),
    serviceAddress: Type.Optional(address(configHints.serviceAddress.en)),
    /** The address that a 1:1 NAT maps to the service address. It is advertised in SIP and SDP. */
    publicAddress: Type.Optional(address(configHints.publicAddress.en)),
  },
  strict,
);

const VaultSchema = Type.Object(
  {
    id: Type.String({
      pattern: '^[a-z][a-z0-9]{0,7}$',
      description:
        "Enter a node's ID, or a new ID of 1 to 8 characters from a-z and 0-9 for a separate host.",
    }),
    location: Type.Enum(['site', 'dr'], {
      description: fillHint(requestHints.use, { choices: '"site" or "dr"' }),
    }),
    /** The vault's ID, if it has moved here from a removed machine. Default: `id`. */
    vaultId: Type.Optional(
      Type.String({
        pattern: '^[a-z][a-z0-9]{0,7}$',
        description: "Enter the vault's ID from its ceremony record.",
      }),
    ),
    /** Only for a separate host. */
    address: Type.Optional(address("Enter the vault host's address as an IPv4 address such as 10.77.0.1.")),
    /** The PKCS#11 module of a hardware token. Default: SoftHSM2, with its token in the vault's data folder. */
    module: Type.Optional(path()),
    tokenLabel: Type.Optional(
      Type.String({
        minLength: 1,
        maxLength: 32,
        description: "Enter the token's label, up to 32 characters.",
      }),
    ),
  },
  strict,
);

export const SiteConfigSchema = Type.Object(
  {
    version,
    siteId: Type.String({
      pattern: '^[a-z][a-z0-9-]{0,31}$',
      description: configHints.shortName.en,
    }),
    layout: Type.Enum([...LAYOUT_NAMES], {
      description: fillHint(requestHints.use, { choices: '"single", "pair", "pair+dr" or "two-two-one"' }),
    }),
    locations: Type.Array(LocationSchema, {
      minItems: 1,
      maxItems: 3,
      description: 'List each location that has a node.',
    }),
    nodes: Type.Array(SiteNodeSchema, {
      minItems: 1,
      maxItems: 5,
      description: 'List every node of the layout.',
    }),
    /** A location that is not listed runs its key vault on its first node. */
    vaults: Type.Optional(
      Type.Array(VaultSchema, {
        maxItems: 2,
        description: 'List at most one vault for each of "site" and "dr".',
      }),
    ),
    vrrp: Type.Object(
      {
        advertIntervalMs: milliseconds(20, 100, DEFAULTS.vrrp.advertIntervalMs),
        startupDelaySeconds: Type.Integer({
          minimum: 1,
          maximum: 30,
          default: DEFAULTS.vrrp.startupDelaySeconds,
          description: 'Enter a whole number of seconds from 1 to 30.',
        }),
        routerIdBase: Type.Integer({
          minimum: 1,
          maximum: 250,
          default: DEFAULTS.vrrp.routerIdBase,
          description:
            'Enter a number from 1 to 250. No other VRRP router on this LAN may use this number or the next.',
        }),
      },
      { ...strict, default: {} },
    ),
    raft: Type.Object(
      {
        heartbeatTimeoutMs: milliseconds(50, 5000, DEFAULTS.raft.heartbeatTimeoutMs),
        electionTimeoutMs: milliseconds(50, 5000, DEFAULTS.raft.electionTimeoutMs),
        leaderLeaseMs: milliseconds(50, 5000, DEFAULTS.raft.leaderLeaseMs),
      },
      { ...strict, default: {} },
    ),
    callLink: Type.Object(
      { heartbeatIntervalMs: milliseconds(100, 1000, DEFAULTS.callLink.heartbeatIntervalMs) },
      { ...strict, default: {} },
    ),
    ports: Type.Object(
      {
        sip: port(DEFAULTS.ports.sip),
        sipTls: port(DEFAULTS.ports.sipTls),
        control: port(DEFAULTS.ports.control),
        // Nothing listens on this port any more, but stored configurations still name it.
        rtpengineCli: Type.Optional(Type.Integer({ description: 'Remove this setting; it has no effect.' })),
        rtpengineHttp: port(DEFAULTS.ports.rtpengineHttp),
        dtmfLog: port(DEFAULTS.ports.dtmfLog),
        rqliteHttp: port(DEFAULTS.ports.rqliteHttp),
        rqliteRaft: port(DEFAULTS.ports.rqliteRaft),
        redisOwn: port(DEFAULTS.ports.redisOwn),
        redisPartner: port(DEFAULTS.ports.redisPartner),
        redisLink: port(DEFAULTS.ports.redisLink),
        nodeLink: port(DEFAULTS.ports.nodeLink),
        callLink: port(DEFAULTS.ports.callLink),
        sipLink: port(DEFAULTS.ports.sipLink),
        panel: port(DEFAULTS.ports.panel),
        public: port(DEFAULTS.ports.public),
        partner: port(DEFAULTS.ports.partner),
        recorder: port(DEFAULTS.ports.recorder),
        recorderRtp: port(DEFAULTS.ports.recorderRtp),
        mixerRtp: port(DEFAULTS.ports.mixerRtp),
        vault: port(DEFAULTS.ports.vault),
        host: port(DEFAULTS.ports.host),
      },
      { ...strict, default: {} },
    ),
    rtp: Type.Object(
      { portMin: port(DEFAULTS.rtp.portMin), portMax: port(DEFAULTS.rtp.portMax) },
      { ...strict, default: {} },
    ),
    media: Type.Object(
      {
        /** rtpengine's only safeguard against calls that are never ended. */
        finalTimeoutSeconds: Type.Integer({
          minimum: 600,
          maximum: 86_400,
          default: DEFAULTS.media.finalTimeoutSeconds,
          description: 'Enter a whole number of seconds from 600 to 86400; longer calls are disconnected.',
        }),
        timeoutSeconds: Type.Integer({
          minimum: 10,
          maximum: 600,
          default: DEFAULTS.media.timeoutSeconds,
          description:
            'Enter a whole number of seconds from 10 to 600; a call with no media for this long is disconnected.',
        }),
      },
      { ...strict, default: {} },
    ),
    /** CDR retention. Older CDRs are deleted with their steps and triggers. */
    records: Type.Object(
      { keepYears: count(2, 100, DEFAULTS.records.keepYears) },
      { ...strict, default: {} },
    ),
    /**
     * The hospital's time zone, regardless of the hosts' settings. Business hours, nightly jobs and the panel use it.
     */
    timeZone: Type.String({
      pattern: '^[A-Z][A-Za-z_-]*(/[A-Z][A-Za-z0-9_+-]*)*$',
      default: DEFAULTS.timeZone,
      description: 'Enter an IANA time zone name such as Asia/Shanghai.',
    }),
    /** A DNS name that resolves to both service addresses and to the DR site (continuity rule 26). */
    hostName: Type.Optional(
      Type.String({
        pattern: '^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$',
        maxLength: 253,
        description: "Enter the panel's DNS name in lower case, such as wardline.hospital.example.",
      }),
    ),
    /** Local services that an address entered in the panel may reach despite the outbound address rule. */
    outboundExceptions: Type.Optional(
      Type.Array(
        Type.Object(
          {
            address: address("Enter the service's address as an IPv4 address such as 10.77.0.1."),
            port: count(1, 65_535),
          },
          strict,
        ),
        {
          maxItems: 32,
          description: 'List at most 32 services, each with its address and port.',
        },
      ),
    ),
    /** If absent, only local accounts can sign in. */
    signIn: Type.Optional(SignInSchema),
  },
  strict,
);

export type SiteConfig = Static<typeof SiteConfigSchema>;
export type SiteNode = SiteConfig['nodes'][number];
export type VaultConfig = Static<typeof VaultSchema>;
