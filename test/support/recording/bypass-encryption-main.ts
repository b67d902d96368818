/**
 * Preloaded with `node --import`, this replaces the recorder's encryption by the identity. It is the positive control of
 * the search for plaintext; the product has no such switch.
 */
import { registerHooks, type LoadHookSync } from 'node:module';

const load: LoadHookSync = (url, context, nextLoad) => {
  if (!url.endsWith('/cluster/openpgp/segment.js')) return nextLoad(url, context);
  const source = `export * from '${url}?real'; export const encryptSegment = (key, header, audio) => audio;`;
  return { format: 'module', source, shortCircuit: true };
};

registerHooks({ load });
