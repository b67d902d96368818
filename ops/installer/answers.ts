/** The installer's answers, whether they come from the screen or from a file (docs/administrator/installation.md). */
import Type, { type Static } from 'typebox';
import { decodeText } from '#cluster/base/decode-text.js';
import type { OperatingError } from '#cluster/base/errors.js';
import { findJson } from '#cluster/base/json.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { flag, strict } from '#cluster/schema/fields.js';
import { NetworkSchema } from '#cluster/schema/network.js';
import { describeProblem, type Problem } from '#cluster/schema/problems.js';
import { parseAnswers } from '../init/answers.js';
import { installerErrors } from './errors.js';

export const ANSWERS_FILE = 'wardline-answers.json';

/** The prompt at boot has a US keyboard layout and no input method, so it can take only ASCII. */
const diskSecret = (lengthMin: number) =>
  Type.String({
    pattern: `^[ -~]{${String(lengthMin)},128}$`,
    description: `Enter ${String(lengthMin)} to 128 ASCII characters.`,
  });

export const PassphraseSchema = diskSecret(12);

const DisksSchema = Type.Object(
  {
    /** Default: the machine's usable disks, if there are at most two. */
    use: Type.Optional(
      Type.Array(Type.String({ minLength: 1 }), {
        minItems: 1,
        maxItems: 2,
        description: 'List one disk, or two to mirror them, by serial number or by a name such as "sda".',
      }),
    ),
    overwrite: flag(false),
    encryption: Type.Enum(['tpm', 'passphrase', 'none'], {
      default: 'tpm',
      description: 'Enter "tpm", "passphrase" or "none".',
    }),
    recoveryKey: Type.Optional(diskSecret(24)),
    passphrase: Type.Optional(PassphraseSchema),
  },
  { ...strict, default: {} },
);

const InstallAnswersSchema = Type.Object(
  {
    hostName: Type.String({
      pattern: '^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$',
      default: 'wardline',
      description: 'Enter lower-case letters, digits and hyphens, such as "wardline-a".',
    }),
    disks: DisksSchema,
    /** Default: DHCP on every port. */
    network: Type.Optional(NetworkSchema),
    sshKeys: Type.Array(
      Type.String({
        pattern: '^(ssh|ecdsa|sk)-[\\w@.-]+ [A-Za-z0-9+/=]+( [^\\n\\r]*)?$',
        description: 'Enter the line of an OpenSSH public key file.',
      }),
      { default: [] },
    ),
    /** The answers of Wardline's own setup, which runs when the installed machine first starts. */
    wardline: Type.Optional(Type.Unknown()),
  },
  strict,
);

export const HostNameSchema = InstallAnswersSchema.properties.hostName;

export type InstallAnswers = Static<typeof InstallAnswersSchema>;

export function badAnswers(problems: readonly Problem[]): OperatingError {
  const list = problems.map((problem) => `  ${describeProblem(problem)}`).join('\n');
  return installerErrors.INSTALL_BAD_ANSWERS({ list });
}

/** @throws INSTALL_BAD_ANSWERS, or CONFIG_INVALID for the part under `wardline`. */
export function parseAnswersFile(bytes: Uint8Array): InstallAnswers {
  // The parser's own message is left out, because it quotes the file, which holds secrets.
  const input = findJson(decodeText(bytes));
  if (input === undefined)
    throw badAnswers([{ path: '', problem: 'is not JSON', fix: 'Check the commas, quotes and brackets.' }]);
  const { config, problems } = checkAgainstSchema(InstallAnswersSchema, input);
  if (problems.length > 0) throw badAnswers(problems);
  const answers = config as InstallAnswers;
  if (answers.wardline !== undefined) parseAnswers(answers.wardline);
  return answers;
}
