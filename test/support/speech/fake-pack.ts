/** Small speech packs, and a node that can install them without a real model. */
import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { speechPack } from '#ops/host/speech-pack.js';
import { signPackFile, writePackFile } from '#ops/speech/pack-file.js';
import { PackFolder } from '#ops/speech/pack-folder.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';

export const VENDOR = generateKeyPairSync('ed25519');

/** Stands in for both models' programs. It refuses a model whose weights begin with "deaf". */
const CHECK = `const { readFileSync } = require('node:fs');
const { folder } = JSON.parse(readFileSync(process.argv[3]));
const weights = readFileSync(require('node:path').resolve(process.argv[3], '..', folder, 'weights'), 'utf8');
if (weights.startsWith('deaf')) process.exitCode = 1, console.error('it heard nothing');`;

/** Each model's weights begin with its name, and need two chunks. */
export async function makePack(
  t: Pick<TestContext, 'defer'>,
  recogniser: string,
  encoder = 'minilm',
  key: KeyObject | null = VENDOR.privateKey,
): Promise<Buffer> {
  const models = (['recogniser', 'encoder'] as const).map((part) => {
    const [name, folder] = [part === 'encoder' ? encoder : recogniser, makeFolder(t)];
    writeFileSync(`${folder}/weights`, name.padEnd(600_000, '0123456'));
    return { part, name, folder, licence: 'Apache-2.0' };
  });
  const file = `${makeFolder(t)}/speech.pack`;
  await writePackFile(file, models);
  if (key !== null) await signPackFile(file, key);
  return readFileSync(file);
}

export function makePackNode(t: Pick<TestContext, 'defer'>) {
  const data = makeFolder(t);
  for (const name of ['speech', 'triage', 'speech-packs', 'artefacts/programs'])
    mkdirSync(`${data}/${name}`, { recursive: true });
  for (const name of ['speech', 'triage-model'])
    writeFileSync(`${data}/artefacts/programs/${name}.js`, CHECK);
  writeFileSync(`${data}/release-keys.pem`, VENDOR.publicKey.export({ format: 'pem', type: 'spki' }));
  const actions: string[] = [];
  const host = speechPack(
    {
      node: parseNode({ version: 1, nodeId: 'a', paths: { data, wardline: data } }),
      manager: { control: async (_service, action) => void actions.push(action) },
      clock: new RealClock(),
    },
    true,
  );
  const speechPacks = new PackFolder({
    folder: `${data}/speech-packs`,
    bundled: `${data}/bundled`,
    config: data,
    wardline: data,
  });
  return { data, actions, ...host, speechPacks };
}
