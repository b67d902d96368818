/** Shared schemas for the export and import of the site's configuration as one file. */
import Type, { type Static } from 'typebox';
import { hints } from './messages.js';

const description = hints.exportedFile.en;

/** Call control validates the content and reports the path and fix of each problem. */
const part = Type.Unsafe<Record<string, unknown>>({ type: 'object', description });
const entries = Type.Array(part, { maxItems: 5000, description });

export const ConfigFile = Type.Object(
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
    /** The IVR flows. An older file has none. */
    flows: Type.Optional(entries),
    /** The passwords, hashes and provisioning keys, encrypted with the passphrase. */
    secrets: Type.Optional(Type.String({ description })),
  },
  { description },
);
export type ConfigFile = Static<typeof ConfigFile>;
