/** The answers from which `wardline init` sets up the first node, whether they come from the wizard or from a file. */
import Type, { type Static } from 'typebox';
import { address, count, flag, id, name, names, port, strict } from '#cluster/schema/fields.js';
import { LocationSchema, SiteConfigSchema, SiteNodeSchema } from '#firmware-config/schema/site.js';
import { TelephonyConfigSchema, TrunkSchema } from '#cluster/schema/telephony.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { invalidConfig } from '#cluster/schema/problems.js';

const site = SiteConfigSchema.properties;
const trunk = TrunkSchema.properties;

const digits = (description: string) => Type.String({ pattern: '^\\d{1,6}$', description });

const secret = (minLength: number, description: string) =>
  Type.String({ minLength, maxLength: 128, description });

export const AnswersSchema = Type.Object(
  {
    siteId: Type.Optional(site.siteId),
    nodeId: Type.Optional(SiteNodeSchema.properties.id),
    hospital: Type.Optional(names),
    hostName: site.hostName,
    timeZone: site.timeZone,
    timeServer: Type.Optional(
      Type.String({
        pattern: '^[A-Za-z0-9]([A-Za-z0-9.-]{0,252}[A-Za-z0-9])?$',
        description: configHints.timeServer.en,
      }),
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
          password: Type.Optional(secret(1, 'Enter the password assigned by the carrier.')),
        },
        strict,
      ),
    ),
    keys: Type.Optional(
      Type.Object(
        {
          custodians: Type.Array(name, {
            minItems: 2,
            maxItems: 2,
            uniqueItems: true,
            description: configHints.custodians.en,
          }),
          pin: secret(8, configHints.custodianPin.en),
          /** Stores the PIN on this machine, so that the vault unlocks itself. */
          isPinStored: flag(false),
        },
        strict,
      ),
    ),
    administrator: Type.Optional(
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
    ),
  },
  strict,
);

export type Answers = Static<typeof AnswersSchema>;

/** What the wizard suggests. */
export interface SetupDefaults {
  readonly address?: string | undefined;
  readonly subnet?: string | undefined;
  readonly gateway?: string | undefined;
  readonly labOnlyReasons: readonly string[];
}

export interface SetupResult {
  readonly panelUrl: string;
  /** Needed at the console of every machine that joins. The site cannot show it again. */
  readonly joinKey: string;
  /** The record of the key ceremony, as text. */
  readonly ceremony?: string;
  /** The one-time code for the first account, unless that was created. */
  readonly firstCode?: string;
  /** The codes of the second and third founder, if the first account was created. */
  readonly founderCodes?: readonly string[];
  /** A step that fails does not undo the installation; it can be repeated in the panel or at the console. */
  readonly steps: readonly {
    readonly id: 'services' | 'keys' | 'administrator' | 'testCall' | 'trunkCall';
    readonly problem?: string;
  }[];
}

/** @throws CONFIG_INVALID */
export function parseAnswers(input: unknown): Answers {
  const { config, problems } = checkAgainstSchema(AnswersSchema, input);
  if (problems.length > 0) throw invalidConfig('site', problems);
  return config as Answers;
}
