/** API contract for the export and import of the site's configuration as one file. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { opaqueObject, strict } from '#appliance/business/base/schemas.js';
import { configHints } from '#cluster/schema/hints.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { Applied } from '../phones/api.js';
import { hints } from './messages.js';

/** A hospital with the maximum number of phones and agents needs about half of it. */
const FILE_BYTES_MAX = 4 * 1024 * 1024;
const description = hints.exportedFile.en;

/** Call control validates the content and reports the path and fix of each problem. */
const part = Type.Unsafe<Record<string, unknown>>({ type: 'object', description });
const entries = Type.Array(part, { maxItems: 5000, description });

const ConfigFile = Type.Object(
  {
    format: Type.Literal('wardline-config-1', { description }),
    site: Type.String({ description }),
    exportedAt: Type.String({ description }),
    routing: part,
    settings: part,
    options: part,
    agents: entries,
    phones: entries,
    trunks: entries,
    /** The IVR flows. A file from release 1.0 has none. */
    flows: Type.Optional(entries),
    /** The passwords, hashes and provisioning keys, encrypted with the passphrase. */
    secrets: Type.Optional(Type.String({ description })),
  },
  { description },
);
export type ConfigFile = Static<typeof ConfigFile>;

const passphrase = Type.Optional(
  Type.String({ minLength: 12, maxLength: 128, description: configHints.newPassword.en }),
);

export const CONFIG_FILE_API = {
  'POST /api/config-file/export': {
    summary:
      'Export routing, IVR flows, settings, agents, phones and trunks; secrets are included only with a passphrase',
    access: OPERATOR_ROLES,
    body: Type.Object({ passphrase }, strict),
    response: opaqueObject<ConfigFile>(),
    isPassThrough: true,
  },
  'POST /api/config-file/import': {
    summary:
      'Replace routing, IVR flows, settings, agents, phones and trunks with those of a file, or change nothing',
    access: OPERATOR_ROLES,
    bodyBytesMax: FILE_BYTES_MAX,
    body: Type.Object({ file: ConfigFile, passphrase }, strict),
    response: Applied,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CONFIG_FILE_API> {}
}
