/** API contract between the panels for the files of the archive. */
import Type from 'typebox';
import type { Endpoint } from '#web-admin/http/endpoint.js';

const sha256 = Type.String({ pattern: '^[0-9a-f]{64}$' });
const strict = { additionalProperties: false };

export const ARCHIVE_API = {
  'GET /api/peer/archive/:sha256': {
    summary: "Read this node's copy of an archive file back (node to node)",
    access: 'peer',
    params: Type.Object({ sha256 }, strict),
    response: Type.Object({ isIntact: Type.Boolean() }),
  },
  'GET /api/peer/archive/:sha256/:chunk': {
    summary: 'Download a chunk of an archive file; it is empty if the node lacks it (node to node)',
    access: 'peer',
    params: Type.Object({ sha256, chunk: Type.Integer({ minimum: 0, maximum: 1_000_000 }) }, strict),
    response: Type.Object({ base64: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof ARCHIVE_API> {}
}
