/** A model that cannot be downloaded or is damaged changes nothing. test/interop/speech-pack.test.ts installs a real one. */
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { zipSync } from 'fflate';
import { FakeClock } from '#cluster/base/clock.js';
import type { OperatingError } from '#cluster/base/errors.js';
import { parseStartArguments } from '#ops/tooling/lab/command/start-arguments.js';
import { installLabModel, installModel } from '#ops/speech/install-recogniser.js';
import { obtainImagePack } from '#ops/tooling/image/image-pack.js';
import { makePack } from '#test/support/speech/fake-pack.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** Returns the message and the action of the refusal, after checking that the old model is untouched. */
async function refusalOf(t: TestContext, model: string, hub?: string): Promise<string> {
  const folder = makeFolder(t);
  const settingFile = `${folder}/engine.json`;
  mkdirSync(`${folder}/model-old`);
  writeFileSync(settingFile, 'old');
  const options = { settingFile, wardline: '', hub, print: () => undefined, clock: new FakeClock() };
  const { message, action } = (await installModel(model, options).catch(
    (error: unknown) => error,
  )) as OperatingError;
  assert.equal(
    [readFileSync(settingFile, 'utf8'), readdirSync(folder)],
    ['old', ['engine.json', 'model-old']],
  );
  return `${message}\n${action}`;
}

async function startHub(t: TestContext, status: number, headers = {}): Promise<string> {
  const server = createServer((_, response) =>
    response.writeHead(status, { connection: 'close', ...headers }).end('other'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => void server.close());
  return `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

spec('installing a speech model', (it) => {
  it('names the command for the other model when the default cannot be downloaded', async (t) => {
    const { speech = '' } = parseStartArguments(['--speech', '--calls', '0']);
    const refusal = await refusalOf(t, speech, await startHub(t, 403));
    assert.match(refusal, /sense-voice.*HTTP status 403[^]*npm start -- --speech whisper-small/);
  });

  it('says so and uses the tested model when the demo cannot download the default', async (t) => {
    const wardline = makeFolder(t);
    const folder = `${wardline}/artefacts/speech/whisper-small`;
    const installed = { engine: 'local', name: 'whisper-small', folder };
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/detector.onnx`, '');
    writeFileSync(`${folder}/engine.json`, JSON.stringify(installed));
    const lines: string[] = [];
    const print = (line: string): void => void lines.push(line);
    const options = { wardline, hub: await startHub(t, 403), print, clock: new FakeClock() };
    assert.equal(await installLabModel('sensevoice', options), installed);
    assert.match(lines.join(), 'HTTP status 403; using whisper-small instead');
  });

  it('refuses a download or a folder that would fill the disk, before it writes', async (t) => {
    const [source, bytes] = [makeFolder(t), 8e12];
    writeFileSync(`${source}/model.safetensors`, '');
    truncateSync(`${source}/model.safetensors`, bytes);
    const hub = await startHub(t, 200, { 'content-length': bytes });
    for (const refusal of [await refusalOf(t, 'whisper-small', hub), await refusalOf(t, source)])
      assert.match(refusal, /it needs 8000\d+ MB, and the disk has \d+ MB free/);
  });

  it('tells the builder of an image whether it has a pack, and refuses a damaged one', async (t) => {
    const wardline = makeFolder(t);
    const options = { wardline, hub: await startHub(t, 403), print: () => undefined, clock: new FakeClock() };
    const { file: none, summary } = await obtainImagePack(undefined, options);
    assert.match(summary, /^NO SPEECH PACK.*whisper-small.*403[^]*--speech-pack FILE/);
    assert.equal([none, readdirSync(`${wardline}/artefacts/image`)], [undefined, []]);
    const [file, pack] = [`${wardline}/speech.pack`, await makePack(t, 'whisper-small', 'minilm', null)];
    writeFileSync(file, pack);
    assert.is((await obtainImagePack(file, options)).file, file);
    writeFileSync(file, pack.fill(0, pack.length - 1));
    assert.match(await obtainImagePack(file, options).then(() => 'accepted', String), 'weights is damaged');
  });

  it('refuses a download with another checksum', async (t) => {
    assert.match(
      await refusalOf(t, 'sensevoice', await startHub(t, 200)),
      /SHA-256 of tokens.txt is \w+ instead of/,
    );
  });

  it('refuses a voice detector that is not the known one, and says how to get that', async (t) => {
    const folder = makeFolder(t);
    for (const name of ['model.int8.onnx', 'tokens.txt']) writeFileSync(`${folder}/${name}`, 'model');
    writeFileSync(
      `${folder}/silero_vad-6.3.whl`,
      zipSync({ 'silero_vad/data/silero_vad.onnx': Buffer.from('other') }),
    );
    assert.match(await refusalOf(t, folder), /voice detector.*damaged[^]*pip download --no-deps silero-vad/);
  });

  it('refuses an unknown name, and a folder that is incomplete, damaged or of another model', async (t) => {
    assert.match(await refusalOf(t, 'whisper-huge'), /no such model or folder\n.*sensevoice, whisper-small/);
    const folder = makeFolder(t);
    assert.match(await refusalOf(t, folder), /has neither/);
    writeFileSync(`${folder}/model.safetensors`, 'garbage that is long enough');
    writeFileSync(`${folder}/config.json`, '{"model_type":"bert"}');
    assert.match(await refusalOf(t, folder), /does not describe a Whisper model/);
    writeFileSync(`${folder}/config.json`, '{"model_type":"whisper"}');
    assert.match(await refusalOf(t, folder), /no valid header/);
    writeFileSync(`${folder}/SHA256SUMS`, `${'0'.repeat(64)}  config.json\n`);
    assert.match(await refusalOf(t, folder), /SHA-256 of config.json/);
  });
});
