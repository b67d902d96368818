/** Installing and copying a speech pack, with a real store and files. test/interop/speech-pack.test.ts has real models. */
import { generateKeyPairSync } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { sha256Of } from '#cluster/base/sha256.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { describeSetting, readSetting } from '#firmware-config/load/recogniser-setting.js';
import { signPackage } from '#ops/release/signature.js';
import { openPackFile } from '#ops/speech/pack-file.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { exampleSpeechStatus } from '#test/support/panel/example-speech.js';
import { EMPTY_CONTROL, panelWith, sendAsPeer, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makePack, makePackNode, VENDOR } from '#test/support/speech/fake-pack.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const CHUNK_BYTES = 500_000;

/** Edits the list of files, and gives the pack the ID that fits it. */
function forge(pack: Buffer, from: string, to: string): Buffer {
  const [, json = '', content = ''] = pack.toString().replace(from, to).split('\n');
  return Buffer.from(`wardline-speech-pack 1 ${sha256Of(json)}\n${json}\n${content}`);
}

spec('the speech pack', { deadlineMs: 60_000 }, (it, before) => {
  let database: StorePort;
  before(async (t) => {
    database = (await startRqlited(t)).client;
    await applyMigrations(database, { nowWallMs: Date.now(), deadlineMs: 30_000 });
  });

  async function openSite(t: TestContext) {
    await database.execute([['DELETE FROM config_versions']], 30_000);
    const panels = new Map<string, OpenedPanel>();
    const link = { chunksLeft: Infinity };
    async function add(nodeId: string) {
      const node = makePackNode(t);
      const { data, speechPacks } = node;
      const panel: OpenedPanel = await panelWith(
        'speech',
        'approvals',
        'peer',
      )({
        nodeId,
        database,
        speechPacks,
        peer: async (id) => ({ ...(await panel.live.snapshot()), nodeId: id }),
        peerCommand: async (source, method, params) => {
          const result = await sendAsPeer(panels.get(source)!, method, params);
          if (method === 'readFile' && link.chunksLeft-- <= 0) throw new Error('the link is down');
          return result;
        },
      });
      panels.set(nodeId, panel);
      t.defer(() => panel.server.close());
      panel.answers.set('useSpeech', node.useSpeech).set('testSpeechPack', node.testSpeechPack);
      await panel.server.ready();
      const headers = panel.headers(await panel.logIn(['operations']));
      const call = async (method: 'GET' | 'PUT' | 'POST', path: string, payload?: object) =>
        (
          await panel.server.inject({
            method,
            url: `/api/speech/${path}`,
            headers,
            ...(payload && { payload }),
          })
        ).body;
      const follow = async (): Promise<void> => {
        panel.live.start();
        panel.live.stop();
        await panel.clock.advance(1);
        await panel.tasks.find(({ name }) => name === 'speech-pack')!.run();
      };
      return {
        ...node,
        panel,
        call,
        follow,
        report: (state: string) =>
          panel.answers.set('status', {
            ...(EMPTY_CONTROL['status'] as object),
            speech: { status: { ...exampleSpeechStatus(), state } },
          }),
        model: () => readSetting(`${data}/speech/engine.json`).then(describeSetting, () => 'none'),
        listPacks: () => readdirSync(`${data}/speech-packs`).filter((name) => name.length === 64),
        /** Returns the refusal, or the page's view afterwards. */
        async install(pack: Buffer): Promise<string> {
          for (let offset = 0; offset < pack.length; offset += CHUNK_BYTES)
            await call('PUT', 'pack/upload', {
              offset,
              base64: pack.toString('base64', offset, offset + CHUNK_BYTES),
            });
          const uploaded = await call('POST', 'pack/upload/finish');
          if (uploaded.includes('"error"')) return uploaded;
          assert.match(await call('POST', 'pack', JSON.parse(uploaded) as object), 'PANEL_APPROVAL_REQUIRED');
          await approvePending(panel);
          await call('POST', 'pack', JSON.parse(uploaded) as object);
          await follow();
          return call('GET', 'pack');
        },
      };
    }
    return { a: await add('a'), add, panels, link };
  }

  it('reaches the partner, and a DR node that joins after the first node is lost', async (t) => {
    const { a, add, panels } = await openSite(t);
    const b = await add('b');
    for (const name of ['first', 'second']) {
      assert.match(await a.install(await makePack(t, name)), /"state":"installed".*"offers":\[\]/);
      await b.follow();
    }
    panels.delete('a');
    const d = await add('d');
    for (const node of [a, b, d]) {
      await node.follow();
      assert.equal([await node.model(), node.listPacks().length], ['second', 1]);
      const { folder } = JSON.parse(readFileSync(`${node.data}/triage/model.json`, 'utf8')) as {
        folder: string;
      };
      assert.ok(existsSync(`${node.data}/triage/${folder}/weights`));
    }
    assert.equal(b.actions, ['restart', 'restart']);
  });

  it('is refused if it is damaged, hostile or deaf, and the old one stays', async (t) => {
    const { a } = await openSite(t);
    await a.install(await makePack(t, 'old'));
    const pack = await makePack(t, 'new');
    for (const [file, reason] of [
      [Buffer.from('PK a zip file'), /not a speech pack/],
      [pack.subarray(0, -1), /bytes instead of/],
      [Buffer.concat([pack, Buffer.of(0)]), /bytes instead of/],
      [Buffer.from(pack.toString().replace('Apache', 'Apachf')), /list of files is damaged/],
      [
        Buffer.from(pack).fill(0, pack.length - 100, pack.length - 99),
        /SPEECH_PACK_DAMAGED.*encoder\/weights is damaged/,
      ],
      ...['../../speech/engine.json', '/etc/passwd', 'encoder/..', 'other/file', 'recogniser/weights'].map(
        (path) => [forge(pack, 'encoder/weights', path), /is not allowed/] as const,
      ),
      [forge(pack, '600000', '9000000000'), /larger than 4 GB/],
      [forge(pack, '600000', '-1'), /files must be/],
      [forge(pack, '"encoder"', '"recogniser"'), /must have a recogniser and an encoder/],
      [await makePack(t, 'deaf'), /SPEECH_PACK_TEST_FAILED.*it heard nothing/],
      [await makePack(t, 'new', 'deaf'), /SPEECH_PACK_TEST_FAILED.*it heard nothing/],
    ] as const) {
      assert.match(await a.install(file), reason);
      assert.equal([await a.model(), a.actions, a.listPacks().length], ['old', ['restart'], 1]);
    }
    const audited = a.panel.store.entries.filter(({ action }) => action === 'speechPackInstalled');
    assert.equal(
      audited.map(({ outcome }) => outcome),
      ['done', 'refused', 'refused', 'refused'],
    );
  });

  it('is refused before anything is unpacked, unless a release key has signed it as a pack', async (t) => {
    const { a } = await openSite(t);
    const [signed, unsigned] = [await makePack(t, 'good'), await makePack(t, 'evil', 'minilm', null)];
    const asPackage = `${a.data}/package`;
    writeFileSync(asPackage, unsigned);
    await signPackage(asPackage, '9.0', VENDOR.privateKey);
    for (const file of [
      unsigned,
      await makePack(t, 'evil', 'minilm', generateKeyPairSync('ed25519').privateKey),
      Buffer.concat([unsigned, signed.subarray(-86)]),
      Buffer.concat([unsigned, Buffer.from(/9\.0 (\S{86}) *$/.exec(readFileSync(asPackage, 'utf8'))![1]!)]),
    ]) {
      assert.match(await a.install(file), 'SPEECH_PACK_UNSIGNED');
      // A client can leave out the request that checks the upload.
      writeFileSync(`${a.data}/speech-packs/upload`, file);
      const { id } = (await openPackFile(`${a.data}/speech-packs/upload`)).pack;
      assert.match(await a.call('POST', 'pack', { id }), 'PANEL_NOT_FOUND');
    }
    assert.equal(
      [a.listPacks(), a.panel.commands.filter(({ method }) => method === 'testSpeechPack')],
      [[], []],
    );
    assert.match(await a.install(signed), '"isUnsigned":false');
  });

  it('stays in use and reaches new nodes if it was installed without a signature, until it is signed', async (t) => {
    const { a, add } = await openSite(t);
    writeFileSync(`${a.data}/bundled`, await makePack(t, 'old', 'minilm', null));
    await a.follow();
    await a.follow();
    const b = await add('b');
    await b.follow();
    assert.is(await b.model(), 'old');
    assert.match(await b.call('GET', 'pack'), '"isUnsigned":true');
    assert.match(await b.install(await makePack(t, 'old')), '"isUnsigned":false');
    assert.equal(b.actions, ['restart']);
  });

  it('keeps the old pack and raises an alarm while a copy is cut off, and then continues it', async (t) => {
    const { a, add, link } = await openSite(t);
    const d = await add('d');
    const hasAlarm = async () =>
      (await d.panel.live.snapshot()).alarms.some(({ code }) => code === 'speechPackMissing');
    await a.install(await makePack(t, 'old'));
    await d.follow();
    await a.install(await makePack(t, 'new'));
    link.chunksLeft = 3;
    await d.follow();
    await d.panel.clock.advance(600_000);
    await d.follow();
    assert.equal([await d.model(), d.listPacks().length, await hasAlarm()], ['old', 2, true]);
    link.chunksLeft = 1;
    await d.follow();
    await d.follow();
    assert.equal([await d.model(), await hasAlarm()], ['new', false]);
  });

  it('passes over a copy that was damaged on a disk, and repairs it', async (t) => {
    const { a, add } = await openSite(t);
    const [b, d] = [await add('b'), await add('d')];
    const fileOf = ({ data }: typeof a) => `${data}/speech-packs/${a.listPacks().join()}/recogniser/weights`;
    await a.install(await makePack(t, 'good'));
    await b.follow();
    writeFileSync(fileOf(a), 'evil', { flag: 'r+' });
    await d.follow();
    a.report('failed');
    await a.panel.clock.advance(300_000);
    await a.follow();
    for (const node of [a, d]) assert.is(readFileSync(fileOf(node), 'utf8').slice(0, 4), 'good');
  });

  it("is taken from a new site's image without a request", async (t) => {
    const { a } = await openSite(t);
    writeFileSync(`${a.data}/bundled`, await makePack(t, 'bundled'));
    await a.follow();
    await a.follow();
    assert.is(await a.model(), 'bundled');
  });

  it('leaves the models that root has installed until a person installs one, also through declining', async (t) => {
    const { a } = await openSite(t);
    writeFileSync(`${a.data}/bundled`, await makePack(t, 'bundled'));
    mkdirSync(`${a.data}/speech/model-old`);
    writeFileSync(`${a.data}/speech/engine.json`, '{ "engine": "local", "name": "of root" }');
    writeFileSync(`${a.data}/triage/model.json`, 'of root');
    a.report('ready');
    await a.follow();
    await a.install(await makePack(t, 'deaf'));
    assert.equal([await a.model(), a.actions], ['of root', []]);
    for (const isDeclined of [true, false]) {
      await a.call('POST', 'decision', { isDeclined });
      await a.follow();
      assert.is(await a.model(), isDeclined ? 'none' : 'of root');
      assert.is(readFileSync(`${a.data}/triage/model.json`, 'utf8'), 'of root');
    }
    assert.equal([a.actions, existsSync(`${a.data}/speech/model-old`)], [['stop', 'restart'], true]);
    await a.install(await makePack(t, 'new'));
    assert.equal([await a.model(), existsSync(`${a.data}/speech/model-old`)], ['new', false]);
  });

  it("keeps root's FunASR server, and lets the panel's user choose neither a server nor a path", async (t) => {
    const [one, other] = [makePackNode(t), makePackNode(t)];
    const [packId, server] = ['a'.repeat(64), '{ "engine": "funasr", "url": "ws://asr" }'];
    writeFileSync(`${one.data}/speech/engine.json`, server);
    writeFileSync(`${other.data}/speech-packs/${packId}.engine.json`, server);
    for (const { useSpeech } of [one, other]) await useSpeech({ packId, isDeclined: false });
    assert.is((await readSetting(`${one.data}/speech/engine.json`)).engine, 'funasr');
    await assertRejects(readSetting(`${other.data}/speech/engine.json`), /cannot name a server/);
    await assertRejects(Promise.resolve(one.useSpeech({ packId: '../site', isDeclined: false })), /SHA-256/);
  });
});
