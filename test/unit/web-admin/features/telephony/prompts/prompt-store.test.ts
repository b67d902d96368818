import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { WAV_RATE, writeWav } from '#ops/prompts/wav.js';
import { PromptStore } from '#web-admin/features/telephony/prompts/prompt-store.js';
import type { RecordingFolderPort } from '#web-admin/features/telephony/prompts/recording-folder.js';
import { FakeConfigVersions } from '#test/support/fakes/fake-config-versions.js';
import { writePcmWav } from '#test/support/pcm-wav.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const GREETING = { language: 'zh-CN', name: 'greeting' };
const KEY = 'zh-CN/greeting';
const levelOf = (level: number): Int16Array => new Int16Array(WAV_RATE / 10).fill(level);
const wavOf = (level: number): Buffer => writeWav(levelOf(level));
const BUILT_IN = wavOf(1000);

class FakeFolder implements RecordingFolderPort {
  readonly files = new Map<string, Buffer>();
  readonly times = new Map<string, number>();
  index: Readonly<Record<string, string>> = {};
  nowMs = 0;

  list = async (): Promise<ReadonlySet<string>> => new Set(this.files.keys());
  find = async (sha256: string): Promise<Buffer | undefined> => this.files.get(sha256);
  put = async (sha256: string, wav: Buffer): Promise<void> => {
    this.files.set(sha256, wav);
    this.times.set(sha256, this.nowMs);
  };
  remove = async (sha256: string): Promise<void> => void this.files.delete(sha256);
  storedAtMs = async (sha256: string): Promise<number> => this.times.get(sha256) ?? 0;
  readIndex = async (): Promise<Readonly<Record<string, string>>> => this.index;
  writeIndex = async (index: Readonly<Record<string, string>>): Promise<void> => void (this.index = index);
}

/** One node of a site whose panels fetch recordings from each other. */
class Node {
  readonly folder = new FakeFolder();
  readonly clock = new FakeClock();
  readonly cache: PromptStore;

  constructor(configVersions: FakeConfigVersions, fetch: (sha256: string) => Promise<Buffer | undefined>) {
    this.folder.nowMs = this.clock.wallMs();
    const built = { ...GREETING, text: '您好', bytes: BUILT_IN.length, ms: 1000, recording: null };
    this.cache = new PromptStore({
      builtIn: {
        list: async () => [built],
        readCharacters: async () => ({}),
        find: async ({ name }) => (name === 'greeting' ? BUILT_IN : undefined),
      },
      speak: async () => ({ wav: undefined, readings: [] }),
      folder: this.folder,
      natural: { find: async () => undefined, update: () => Promise.reject(new Error('no voice')) },
      configVersions,
      peers: { nodeIds: () => ['other'], fetch: (_, sha256) => fetch(sha256) },
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: () => true } }),
    });
  }

  heard = async (): Promise<Buffer | undefined> => this.cache.find(GREETING);
}

spec('custom prompt recordings', (it) => {
  it('play at once on the node that received them, and on another node once fully fetched', async () => {
    const configVersions = new FakeConfigVersions();
    let isCut = true;
    const a = new Node(configVersions, async () => undefined);
    const b = new Node(configVersions, async (sha256) => (isCut ? undefined : a.cache.findRecording(sha256)));
    await a.cache.replace(GREETING, writePcmWav(levelOf(5000)), 'li.na');
    assert.equal(
      await a.heard(),
      wavOf(5000),
      'the file is converted to the format that rtpengine plays directly',
    );
    assert.is((await a.cache.list())[0]?.recording?.by, 'li.na');
    await b.cache.sync();
    assert.equal([await b.heard(), b.cache.awaited], [BUILT_IN, [KEY]]);
    isCut = false;
    await b.cache.sync();
    assert.equal([await b.heard(), b.cache.awaited], [wavOf(5000), []]);
  });

  it('keep playing until their replacement has arrived intact', async () => {
    const configVersions = new FakeConfigVersions();
    const a = new Node(configVersions, async () => undefined);
    let travels: Buffer | undefined;
    const b = new Node(configVersions, async (sha256) => travels ?? a.cache.findRecording(sha256));
    await a.cache.replace(GREETING, wavOf(5000), 'li.na');
    await b.cache.sync();
    await a.cache.replace(GREETING, wavOf(6000), 'li.na');
    travels = wavOf(6000).subarray(0, 400);
    await b.cache.sync();
    assert.equal([await b.heard(), b.cache.awaited], [wavOf(5000), [KEY]]);
    travels = undefined;
    await b.cache.sync();
    assert.equal(await b.heard(), wavOf(6000));
  });

  it('are rejected without any change if rtpengine cannot play them or the store write fails', async () => {
    const configVersions = new FakeConfigVersions();
    const { cache, heard } = new Node(configVersions, async () => undefined);
    await assertRejects(cache.replace(GREETING, Buffer.from('ID3'), 'li.na'), /not a WAV file/);
    await assertRejects(
      cache.replace({ language: 'en', name: 'other' }, wavOf(5000), 'li.na'),
      /prompt .* does not exist/,
    );
    configVersions.isUnavailable = true;
    await assertRejects(cache.replace(GREETING, wavOf(5000), 'li.na'), /did not answer/);
    await cache.sync();
    assert.equal(await heard(), BUILT_IN);
  });

  it('play without the store, and can be reset to the built-in prompt', async () => {
    const configVersions = new FakeConfigVersions();
    const { cache, heard, folder, clock } = new Node(configVersions, async () => undefined);
    await cache.replace(GREETING, wavOf(5000), 'li.na');
    configVersions.isUnavailable = true;
    await cache.sync();
    assert.equal(await heard(), wavOf(5000));
    configVersions.isUnavailable = false;
    await cache.reset(GREETING, 'li.na');
    assert.equal([await heard(), folder.index, folder.files.size], [BUILT_IN, {}, 1]);
    await clock.advance(601_000);
    await cache.sync();
    assert.is(folder.files.size, 0, 'the unused recording is deleted');
  });

  it('are kept when the replica has gone back to a time before their upload', async () => {
    for (const hasLeader of [false, true]) {
      const configVersions = new FakeConfigVersions();
      const sha256 = '0'.repeat(64);
      await configVersions.change('prompts', () => '{}', 'li');
      configVersions.copy = await configVersions.findActive('prompts');
      await configVersions.change('prompts', () => JSON.stringify({ [KEY]: { sha256 } }), 'li');
      configVersions.hasLeader = hasLeader;
      const node = new Node(configVersions, async () => undefined);
      await node.folder.put(sha256, wavOf(5000));
      node.folder.index = { [KEY]: sha256 };
      await node.clock.advance(601_000);
      await node.cache.start({ subscribe: () => undefined });
      await node.cache.sync();
      node.cache.stop();
      assert.equal([node.folder.index, node.folder.files.size], [{ [KEY]: sha256 }, 1]);
    }
  });

  it('are kept when the store is empty, as it is before a new node has joined', async () => {
    const node = new Node(new FakeConfigVersions(), async () => undefined);
    await node.folder.put('0'.repeat(64), wavOf(5000));
    node.folder.index = { [KEY]: '0'.repeat(64) };
    await node.cache.start({ subscribe: () => undefined });
    await node.cache.sync();
    node.cache.stop();
    assert.equal(await node.heard(), wavOf(5000));
  });
});
