import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { CHUNK_BYTES } from '#cluster/archive/copies-port.js';
import { PEER_LIMITS } from '#web-admin/site-state/peer-commands.js';
import { NO_PROMPTS, panelWith, sendAsPeer } from '#test/support/panel/open-panel.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const openPanel = panelWith('peer');
const sha256 = 'a'.repeat(64);
const says = (text: string) => (error: unknown) => String(error).includes(text);
const asBase64 = (text: string) => ({ base64: Buffer.from(text).toString('base64') });

spec('the commands between panels', (it) => {
  it('all have a handler, and a file that is missing is reported', async () => {
    const panel = await openPanel();
    for (const kind of ['prompt', 'attachment', 'speechPack'])
      await assertRejects(sendAsPeer(panel, 'readFile', { kind, sha256 }), says('PANEL_NOT_FOUND'));
    for (const method of PEER_LIMITS.keys()) assert.ok(method in panel.operations.commands, method);
  });

  it('read a prompt, and a chunk of an archive file', async (t) => {
    const panel = await openPanel({
      archiveFolder: makeFolder(t),
      prompts: { ...NO_PROMPTS, findRecording: async (hash) => Buffer.from(hash) },
    });
    assert.equal(await sendAsPeer(panel, 'readFile', { kind: 'prompt', sha256 }), asBase64(sha256));
    const path = panel.parts.recordArchive.copies.pathOf(sha256);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${'-'.repeat(CHUNK_BYTES)}end`);
    assert.equal(await sendAsPeer(panel, 'readFile', { kind: 'archive', sha256, chunk: 1 }), asBase64('end'));
    assert.is(await sendAsPeer(panel, 'hasIntactArchiveFile', { sha256 }), false);
  });

  it('refuse a name that could leave its folder, and a position beyond any file', async () => {
    const panel = await openPanel();
    for (const [field, value] of [
      ['kind', 'constructor'],
      ['sha256', `../${sha256}`],
      ['sha256', `${sha256}\n`],
      ['sha256', [sha256]],
      ['path', '../token.key'],
      ['path', 'encoder/../../token.key'],
      ['path', 'encoder/..'],
      ['chunk', 1_000_001],
      ['offset', -1],
      ['offset', 4e9 + 1],
    ] as const)
      await assertRejects(
        sendAsPeer(panel, 'readFile', { kind: 'speechPack', sha256, [field]: value }),
        says(`${field} must be`),
      );
    await assertRejects(
      sendAsPeer(panel, 'hasIntactArchiveFile', { sha256: '../x' }),
      says('sha256 must be'),
    );
  });

  it('have a size limit each', async () => {
    const panel = await openPanel();
    for (const [method, kibibytes] of [
      ['auditHeads', 32],
      ['nodeBackups', 512],
      ['exchangeSeals', 8192],
      ['putAttachment', 10_240],
    ] as const)
      await assertRejects(
        sendAsPeer(panel, method, { base64: 'A'.repeat(kibibytes * 1024) }),
        says('too large'),
      );
  });

  it("do not include the console's commands", async () => {
    const panel = await openPanel();
    for (const method of ['confirmAccount', 'startRestore', 'constructor'])
      await assertRejects(sendAsPeer(panel, method, {}), says('is not a node-to-node command'));
  });
});
