/** Exports and imports the configuration as a readable JSON file in which only the secrets are encrypted. */
import { createCipheriv, createDecipheriv, randomBytes, scrypt } from 'node:crypto';
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { opaqueObject, strict } from '#appliance/business/base/schemas.js';
import { configHints } from '#cluster/schema/hints.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { deviceErrors } from '../phones/errors.js';
import { rollOut } from '../phones/rollout.js';
import { Applied } from '../phones/schemas.js';
import type { Parts } from './feature.js';
import { ConfigFile } from './schemas.js';

/** A hospital with the maximum number of phones and agents needs about half of it. */
const FILE_BYTES_MAX = 4 * 1024 * 1024;

const passphrase = Type.Optional(
  Type.String({ minLength: 12, maxLength: 128, description: configHints.newPassword.en }),
);

type Entry = Readonly<Record<string, unknown>>;
type List = 'agents' | 'phones' | 'trunks';

/** The secret fields of each entry, with its ID and the fields on which the secrets depend. */
interface Secrets extends Readonly<Record<List, readonly Entry[]>> {
  readonly realm: string;
}

const SECRET_FIELDS = ['pinHash', 'ha1', 'password', 'provisioningKey'];
const CIPHER = 'aes-256-gcm';
/** 64 MiB and about 0.2 s for each guess. */
const KEY_COST = { N: 65_536, r: 8, p: 1, maxmem: 128 * 1024 * 1024 };

function deriveKey(passphrase: string, salt: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    scrypt(passphrase, salt, 32, KEY_COST, (error, key) => {
      if (error === null) resolve(key);
      else reject(error);
    });
  });
}

/** @returns The salt, nonce, ciphertext and tag in base64, separated by dots. */
async function encrypt(secrets: Secrets, passphrase: string): Promise<string> {
  const [salt, nonce] = [randomBytes(16), randomBytes(12)];
  const cipher = createCipheriv(CIPHER, await deriveKey(passphrase, salt), nonce);
  const encrypted = Buffer.concat([cipher.update(JSON.stringify(secrets)), cipher.final()]);
  return [salt, nonce, encrypted, cipher.getAuthTag()].map((part) => part.toString('base64')).join('.');
}

/** @throws CONFIG_FILE_WRONG_PASSPHRASE */
async function decrypt(text: string, passphrase: string): Promise<Secrets> {
  const partAt = (index: number): Buffer => Buffer.from(text.split('.')[index] ?? '', 'base64');
  const key = await deriveKey(passphrase, partAt(0));
  try {
    const decipher = createDecipheriv(CIPHER, key, partAt(1), { authTagLength: 16 }).setAuthTag(partAt(3));
    return JSON.parse(Buffer.concat([decipher.update(partAt(2)), decipher.final()]).toString()) as Secrets;
  } catch (error) {
    throw deviceErrors.CONFIG_FILE_WRONG_PASSPHRASE({}, error);
  }
}

function pick(entry: object, isKept: (field: string) => boolean): Entry {
  return Object.fromEntries(Object.entries(entry).filter(([field]) => isKept(field)));
}

const isSecret = (field: string): boolean => SECRET_FIELDS.includes(field);

/** Returns the entries of a list with their secrets, except for those that no longer apply to an edited entry. */
function withSecrets(
  file: ConfigFile,
  list: List,
  secrets: Secrets | undefined,
  realm: string,
): readonly Entry[] {
  const byId = new Map(secrets?.[list].map((entry) => [entry['id'], entry]));
  return file[list].map((entry) => {
    const own = byId.get(entry['id']);
    if (own === undefined || (own['mac'] !== undefined && own['mac'] !== entry['mac'])) return entry;
    const isHashValid = secrets?.realm === realm && own['user'] === entry['user'];
    return { ...pick(own, (field) => isSecret(field) && (field !== 'ha1' || isHashValid)), ...entry };
  });
}

const route = routeWith<Parts>();

export const routes = {
  'POST /api/config-file/export': route({
    summary:
      'Export routing, IVR flows, settings, agents, phones and trunks; secrets are included only with a passphrase',
    access: OPERATOR_ROLES,
    body: Type.Object({ passphrase }, strict),
    response: opaqueObject<ConfigFile>(),
    isPassThrough: true,
    async handle({ parts, commands, clock, body: { passphrase }, audit }) {
      const { realm, routing, settings, options, flows, ...lists } = await commands.ask(
        'calls',
        'exportConfig',
      );
      const select = (isKept: (field: string) => boolean) => ({
        agents: lists.agents.map((entry) => pick(entry, isKept)),
        phones: lists.phones.map((entry) => pick(entry, isKept)),
        trunks: lists.trunks.map((entry) => pick(entry, isKept)),
      });
      const secrets = {
        realm,
        ...select((field) => isSecret(field) || ['id', 'user', 'mac'].includes(field)),
      };
      const action = passphrase === undefined ? 'configExported' : 'configExportedWithSecrets';
      audit(action, parts.settings.siteId);
      return {
        format: 'wardline-config-1',
        site: parts.settings.siteId,
        exportedAt: new Date(clock.wallMs()).toISOString(),
        routing,
        settings,
        options,
        ...(flows === undefined ? {} : { flows: flows.map((flow) => ({ ...flow })) }),
        ...select((field) => !isSecret(field)),
        ...(passphrase === undefined ? {} : { secrets: await encrypt(secrets, passphrase) }),
      } satisfies ConfigFile;
    },
  }),
  'POST /api/config-file/import': route({
    summary:
      'Replace routing, IVR flows, settings, agents, phones and trunks with those of a file, or change nothing',
    access: OPERATOR_ROLES,
    bodyBytesMax: FILE_BYTES_MAX,
    body: Type.Object({ file: ConfigFile, passphrase }, strict),
    response: Applied,
    async handle({ parts, commands, settings, account, body: { file, passphrase = '' }, audit }) {
      const hosts = file.trunks.map((trunk, index) => [`trunks[${String(index)}].host`, trunk] as const);
      await checkDestinations(parts, account, Object.fromEntries(hosts));
      const secrets = file.secrets === undefined ? undefined : await decrypt(file.secrets, passphrase);
      const { realm } = await commands.ask('calls', 'exportConfig');
      const { version } = await withWeakeningApproval(parts, account, (approved) =>
        commands.ask('calls', 'importConfig', {
          routing: file.routing,
          settings: file.settings,
          options: file.options,
          ...(file.flows === undefined ? {} : { flows: file.flows }),
          agents: withSecrets(file, 'agents', secrets, realm),
          phones: withSecrets(file, 'phones', secrets, realm),
          trunks: withSecrets(file, 'trunks', secrets, realm),
          by: account.name,
          approved,
        }),
      );
      audit('configImported', settings.siteId, { deviceVersion: String(version) });
      return rollOut(parts, version);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
