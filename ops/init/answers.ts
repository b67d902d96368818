/** The answers that make a machine the first node or have it join a site, from the wizard or from a file. */
import Type, { type Static, type TSchema } from 'typebox';
import { isObject } from '#cluster/base/json.js';
import { isGeneratedVaultPin } from '#cluster/base/vault-pin.js';
import { address, count, flag, id, name, names, port, strict } from '#cluster/schema/fields.js';
import { LocationSchema, SiteConfigSchema, SiteNodeSchema } from '#firmware-config/schema/site.js';
import { TelephonyConfigSchema, TrunkSchema } from '#cluster/schema/telephony.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { networkHints } from '#cluster/schema/network-hints.js';
import { ipv4 } from '#cluster/schema/network.js';
import { setupHints } from './hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';

const site = SiteConfigSchema.properties;
const trunk = TrunkSchema.properties;

const digits = (description: string) => Type.String({ pattern: '^\\d{1,6}$', description });

const secret = (minLength: number, description: string) =>
  Type.String({ minLength, maxLength: 128, description });

const keys = Type.Optional(
  Type.Object(
    {
      custodians: Type.Array(name, {
        minItems: 2,
        maxItems: 2,

        description: setupHints.custodians.en,
      }),
      pin: secret(8, setupHints.custodianPin.en),
      /** Stores the PIN on this machine, so that the vault unlocks itself. */
      isPinStored: flag(false),
    },
    strict,
  ),
);

const administrator = Type.Optional(
  Type.Object(
    {
      name: Type.String({
        pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{1,31}$',
        description: configHints.accountName.en,
      }),
      displayName: name,
      password: secret(12, configHints.newPassword.en),
    },
    strict,
  ),
);

const FirstNodeSchema = Type.Object(
  {
    siteId: Type.Optional(site.siteId),
    nodeId: Type.Optional(SiteNodeSchema.properties.id),
    hospital: Type.Optional(names),
    hostName: site.hostName,
    timeZone: site.timeZone,
    timeServer: Type.Optional(
      Type.String({
        pattern: '^[A-Za-z0-9]([A-Za-z0-9.-]{0,252}[A-Za-z0-9])?$',
        description: setupHints.timeServer.en,
      }),
    ),
    /** Only on an appliance. Default: those of its network settings. */
    dnsServers: Type.Optional(
      Type.Array(ipv4(networkHints.dnsServers.en), { maxItems: 3, description: networkHints.dnsServers.en }),
    ),
    /** These three default to the machine's default route. */
    address: Type.Optional(SiteNodeSchema.properties.address),
    subnet: Type.Optional(LocationSchema.properties.subnet),
    gateway: Type.Optional(LocationSchema.properties.gateway),
    /** Default: `address`. */
    serviceAddress: SiteNodeSchema.properties.serviceAddress,
    publicAddress: Type.Optional(address(configHints.publicAddress.en)),
    /** Default: the subnets of the sites. */
    phoneNetworks: TelephonyConfigSchema.properties.phoneNetworks,
    countryCode: Type.Optional(digits(configHints.countryCode.en)),
    areaCode: digits(configHints.areaCode.en),
    departments: Type.Array(
      Type.Object(
        {
          id: id(configHints.departmentId.en),
          names,
          numbers: Type.Array(trunk.callerId, {
            minItems: 1,
            description: configHints.dialledNumbers.en,
          }),
          isEmergency: flag(false),
          isRecorded: flag(false),
        },
        strict,
      ),
      { minItems: 1, maxItems: 200, description: configHints.departments.en },
    ),
    trunk: Type.Optional(
      Type.Object(
        {
          host: trunk.host,
          port: port(5060),
          transport: trunk.transport,
          /** Default: `host`, if that is an address. */
          allowedSources: Type.Optional(trunk.allowedSources),
          /** Default: `allowedSources`. */
          mediaNetworks: trunk.mediaNetworks,
          callerId: trunk.callerId,
          callsMax: count(1, 10_000, 30),
          /** With a user and a password, the trunk registers. */
          user: trunk.user,
          domain: trunk.domain,
          login: trunk.login,
          password: Type.Optional(secret(1, 'Enter the password assigned by the carrier.')),
        },
        strict,
      ),
    ),
    keys,
    administrator,
  },
  strict,
);

const JoinSchema = Type.Object(
  {
    join: Type.Object(
      {
        token: Type.String({ pattern: '^wl1-[\\w-]{51}$', description: setupHints.joinToken.en }),
        joinKey: Type.String({ minLength: 20, maxLength: 40, description: setupHints.joinKey.en }),
      },
      strict,
    ),
    /** Used only if the machine runs a vault. */
    keys,
  },
  strict,
);

/** The answers that contain a secret which the setup service never writes to the disk. */
const CredentialsSchema = Type.Object({ keys, administrator }, strict);

export type FirstNodeAnswers = Static<typeof FirstNodeSchema>;
export type JoinAnswers = Static<typeof JoinSchema>;
export type Answers = FirstNodeAnswers | JoinAnswers;
export type Credentials = Static<typeof CredentialsSchema>;

function parse<Schema extends TSchema>(schema: Schema, input: unknown): Static<Schema> {
  const { config, problems } = checkAgainstSchema(schema, input);
  if (problems.length > 0) throw invalidConfig('setup', problems);
  // The vault compares the names in this way, but only after the installation.
  const names = (config as Credentials).keys?.custodians.map((one) => one.trim().toLowerCase());
  if (names !== undefined && new Set(names.filter(Boolean)).size < 2)
    throw invalidConfig('setup', [
      { path: 'keys.custodians', problem: 'are not two people', fix: setupHints.custodians.en },
    ]);
  const pin = (config as Credentials).keys?.pin;
  if (pin !== undefined && !isGeneratedVaultPin(pin))
    throw invalidConfig('setup', [
      { path: 'keys.pin', problem: 'could be guessed', fix: setupHints.custodianPin.en },
    ]);
  return config as Static<Schema>;
}

/** @throws CONFIG_INVALID */
export function parseFirstNodeAnswers(input: unknown): FirstNodeAnswers {
  return parse(FirstNodeSchema, input);
}

/** @throws CONFIG_INVALID */
export function parseAnswers(input: unknown): Answers {
  return isObject(input) && 'join' in input ? parse(JoinSchema, input) : parseFirstNodeAnswers(input);
}

/** @throws CONFIG_INVALID */
export function parseCredentials(input: unknown): Credentials {
  return parse(CredentialsSchema, input);
}
