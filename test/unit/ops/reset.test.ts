/** `wardline reset`: what it refuses to erase, against real recorders, and what a kill at each step leaves. */
import { existsSync, mkdirSync, readdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import type { TargetStatus } from '#ops/backup/target/target-status.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { CopyCheck } from '#ops/reset/copy-check.js';
import { assertKeysAreCopied, type KeyFacts } from '#ops/reset/key-copies.js';
import { MachineReset } from '#ops/reset/machine-reset.js';
import { RecordingCopies, type RecorderPeer } from '#ops/reset/recording-copies.js';
import { recordPathOf } from '#test/support/recording/archive-checks.js';
import { ArchiveSite } from '#test/support/recording/archive-site.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const ignore = (): void => undefined;

function write(root: string, files: Readonly<Record<string, string>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(root + path), { recursive: true });
    writeFileSync(root + path, content);
  }
}

async function openPair(t: TestContext) {
  const site = await ArchiveSite.open(t, ['a', 'b']);
  const [a, b] = [site.node('a'), site.node('b')];
  const peers: RecorderPeer[] = [{ nodeId: 'b', request: site.clientOf(a.credentials, 'b') }];
  const part = a.record().append(3).end();
  await Promise.all([a.waitForPart(part), b.waitForPart(part)]);
  const check = () => new RecordingCopies(a.folder, peers).check(ignore);
  return { site, a, b, peers, part, check };
}

spec('the recordings of a machine that is to be reset', (it) => {
  it('passes those that the partner has, unless the partner cannot be asked', async (t) => {
    const { a, b, check } = await openPair(t);
    await a.stop();
    assert.is(await check(), 1);
    await assertRejects(new RecordingCopies(a.folder, []).check(ignore), /no other node/);
    await b.stop();
    await assertRejects(check(), /no other node confirms/);
  });

  it('refuses a recording that was made after an earlier check, and was not copied', async (t) => {
    const { a, b, peers } = await openPair(t);
    const copies = new RecordingCopies(a.folder, peers);
    await copies.check(ignore);
    b.isCutOff = true;
    const late = a.record().append(2).end();
    await a.waitForPart(late);
    await a.stop();
    b.isCutOff = false;
    await assertRejects(copies.check(ignore), new RegExp(late.ids.callId));
  });

  it('refuses a call that a crashed recorder left open', async (t) => {
    const { a, b, check } = await openPair(t);
    b.isCutOff = true;
    const open = a.record().append(2);
    await a.waitForPart(open, ({ manifest }) => manifest.segments.length === 2);
    await a.crash();
    b.isCutOff = false;
    await assertRejects(check(), new RegExp(`call ${open.ids.callId}`));
  });

  it('refuses a copy that lacks a key packet, or whose audio is cut short', async (t) => {
    const { a, b, part, check } = await openPair(t);
    b.isCutOff = true;
    await a.ask('putKeyPacket', { ...part.ids, keyPacket: { vaultId: 'd', fingerprint: 'f', packet: 'AA' } });
    await a.stop();
    b.isCutOff = false;
    await assertRejects(check(), /lacks a key packet/);
    await b.ask('putKeyPacket', { ...part.ids, keyPacket: { vaultId: 'd', fingerprint: 'f', packet: 'AA' } });
    await check();
    truncateSync(b.pathOf(part), 2500);
    await assertRejects(check(), /no other node confirms/);
  });

  it('cannot tell for a damaged or missing record', async (t) => {
    const { a, part, check } = await openPair(t);
    await a.stop();
    a.damage(recordPathOf(a, part));
    await assertRejects(check(), /cannot tell.*is damaged/);
    rmSync(recordPathOf(a, part));
    await assertRejects(check(), /cannot tell.*no record describes/);
  });
});

spec('the keys of a machine that is to be reset', (it) => {
  const keys = { kind: 'keys', pending: 0, pendingBytes: 0, oldestWallMs: null, problem: null };
  const target: TargetStatus = {
    checkedWallMs: 2000,
    copiedWallMs: 2000,
    failure: null,
    kinds: [keys],
    storeWallMs: null,
    destroyedKeysWallMs: null,
  };
  const copied: KeyFacts = {
    isUnusedSite: false,
    siteKeys: 'confirmed',
    vaultKeysWallMs: 1000,
    target,
    nowWallMs: 3000,
  };

  it("needs the site's keys on another node, and the vault's on the backup target", () => {
    assertKeysAreCopied(copied);
    const refused: readonly (readonly [Partial<KeyFacts>, RegExp])[] = [
      [{ siteKeys: 'unconfirmed' }, /data key and CA/],
      [{ target: 'the store is down' }, /the store is down/],
      [{ vaultKeysWallMs: 2500 }, /newest keys/],
      [{ nowWallMs: 8_000_000 }, /two hours/],
      [{ target: { ...target, kinds: [] } }, /newest keys/],
      [{ target: { ...target, kinds: [{ ...keys, pending: 1, problem: 'it is locked' }] } }, /it is locked/],
    ];
    for (const [change, message] of refused)
      assert.throws(() => {
        assertKeysAreCopied({ ...copied, ...change });
      }, message);
  });

  it('keeps archive files until the panel confirms their copies', async (t) => {
    const folder = makeFolder(t);
    const node = parseNode({ version: 1, nodeId: 'a', paths: { data: folder, config: folder, run: folder } });
    const check = new CopyCheck(node, new RealClock(), ignore);
    const site = { nodes: ['a', 'b'].map((id) => ({ id, role: 'full' })), ports: {} };
    write(folder, {
      '/site/state.json': JSON.stringify({ site }),
      '/archive/one.sqlite': '',
      '/admin/other': '',
    });
    await assertRejects(check.run(), /cannot tell/);
    const uncopied = [{ kind: 'archive', count: 1 }];
    const panel = await serveRpc(panelFiles(node).socket, { countUncopiedFiles: () => uncopied });
    try {
      await assertRejects(check.run(), /archive \(1\)/);
      uncopied.length = 0;
      await check.run();
    } finally {
      await panel.close();
    }
    await check.run();
  });

  it('gives up the keys of an unused site, but not those of one with a backup', async (t) => {
    const folder = makeFolder(t);
    const node = parseNode({ version: 1, nodeId: 'a', paths: { data: folder, config: folder } });
    const check = () => new CopyCheck(node, new RealClock(), ignore).run();
    await check();
    const state = { site: { nodes: [{ id: 'a', role: 'full' }] }, secrets: {} };
    write(folder, { '/site/state.json': JSON.stringify(state), '/vault/tokens/t/key.object': '' });
    await check();
    write(folder, { '/admin/backups/one': '' });
    await assertRejects(check(), /data key and CA/);
    write(folder, { '/site/state.json': '{' });
    await assertRejects(check(), /cannot tell/);
    rmSync(`${folder}/site`, { recursive: true });
    await assertRejects(check(), /vault may have no other copy/);
  });
});

const NODE_FILES = {
  '/etc/wardline/node.json': '{}',
  '/etc/systemd/system/wardline-calls.service': '',
  '/etc/sysusers.d/wardline.conf': '',
  '/var/lib/wardline/recordings/calls/one.rec': '',
  '/var/lib/wardline/setup/access.json': '',
};
const KEPT_FILES = { '/etc/wardline-network.json': '', '/etc/systemd/system/other.service': '' };

/** A machine whose systemd runs one service. After `commandsLeft` commands, the process is dead and can run no more. */
function openMachine(t: TestContext) {
  const root = makeFolder(t);
  write(root, { ...NODE_FILES, ...KEPT_FILES });
  const system = { isRunning: true, commandsLeft: Infinity };
  const run = async (...[, verb]: string[]): Promise<string> => {
    system.commandsLeft -= 1;
    if (system.commandsLeft < 0) throw new Error('killed');
    if (verb === 'stop' || verb === 'start') system.isRunning = verb === 'start';
    return verb === 'list-units' && system.isRunning ? 'wardline-calls.service loaded active\n' : '';
  };
  const countPresent = (files: object): number =>
    Object.keys(files).filter((path) => existsSync(root + path)).length;
  return { root, system, countPresent, reset: new MachineReset({ root, run }) };
}

spec('erasing a machine', (it) => {
  const pass = (): Promise<void> => Promise.resolve();

  it('is either untouched or finished by the next run, wherever it is killed', async (t) => {
    let hasFinished = false;
    for (let commands = 0; !hasFinished; commands += 1) {
      const { root, system, countPresent, reset } = openMachine(t);
      system.commandsLeft = commands;
      try {
        await reset.begin(pass);
        await reset.finish();
        hasFinished = true;
      } catch (error) {
        assert.match(String(error), /killed/);
      }
      system.commandsLeft = Infinity;
      // No service can start on a machine that is partly erased.
      if (existsSync(`${root}/etc/wardline`)) {
        assert.is(countPresent(NODE_FILES), 5);
        await reset.begin(pass);
      }
      await reset.finish();
      assert.equal([countPresent(NODE_FILES), countPresent(KEPT_FILES), reset.isUnfinished], [0, 2, false]);
      assert.equal(readdirSync(`${root}/var/lib/wardline`), []);
    }
  });

  it('starts the services again if the check fails once they have stopped', async (t) => {
    const { system, countPresent, reset } = openMachine(t);
    const check = () => (system.isRunning ? pass() : Promise.reject(new Error('a late recording')));
    await assertRejects(reset.begin(check), /a late recording/);
    await reset.finish();
    assert.equal([system.isRunning, countPresent(NODE_FILES)], [true, 5]);
  });

  it('waits for an upgrade', async (t) => {
    const { root, reset } = openMachine(t);
    write(root, { '/opt/wardline.previous': '' });
    await assertRejects(reset.begin(pass), /an upgrade is in progress/);
  });
});
