/** Routes from which other nodes copy the archive's files. */
import Type from 'typebox';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';

const sha256 = Type.String({ pattern: '^[0-9a-f]{64}$' });
const strict = { additionalProperties: false };

export function setUp({ live, recordArchive }: Parts): void {
  live.addAlarms(() => recordArchive.alarms());
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/peer/archive/:sha256': route({
    summary: "Read this node's copy of an archive file back (node to node)",
    access: 'peer',
    params: Type.Object({ sha256 }, strict),
    response: Type.Object({ isIntact: Type.Boolean() }),
    handle: async ({ recordArchive, params }) => ({
      isIntact: await recordArchive.copies.hasIntact(params.sha256),
    }),
  }),
  'GET /api/peer/archive/:sha256/:chunk': route({
    summary: 'Download a chunk of an archive file; it is empty if the node lacks it (node to node)',
    access: 'peer',
    params: Type.Object({ sha256, chunk: Type.Integer({ minimum: 0, maximum: 1_000_000 }) }, strict),
    response: Type.Object({ base64: Type.String() }),
    handle: async ({ recordArchive, params }) => ({
      base64: (await recordArchive.copies.readChunk(params.sha256, params.chunk)).toString('base64'),
    }),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
