/** The Merkle tree and its files, against the test vectors of RFC 6962's reference implementation and of RFC 8785. */
import { appendFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { canonicalize } from 'json-canonicalize';
import { LocalLog } from '#cluster/audit/local-log.js';
import { LogFile } from '#cluster/audit/log-file.js';
import {
  Frontier,
  hashLeaf,
  isConsistent,
  isIncluded,
  proveConsistency,
  proveInclusion,
} from '#cluster/audit/merkle.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { seededRng } from '#cluster/base/rng.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { exampleEntry } from '#test/support/audit/audit-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const LEAVES = [
  '',
  '00',
  '10',
  '2021',
  '3031',
  '40414243',
  '5051525354555657',
  '606162636465666768696a6b6c6d6e6f',
];
const toHex = (hashes: readonly Buffer[]): string[] => hashes.map((hash) => hash.toString('hex'));

function buildTree(leaves: readonly Buffer[]) {
  const frontier = new Frontier();
  const subtrees = leaves.map((leaf) => frontier.append(hashLeaf(leaf)));
  const read = (index: number, level: number): Buffer => subtrees[index]![level]!;
  return {
    read,
    at: (size: number) => ({ size, rootHash: new Frontier({ read, size }).root.toString('hex') }),
  };
}

spec('the Merkle tree', (it) => {
  it('matches the published roots and proofs', () => {
    const { read, at } = buildTree(LEAVES.map((hex) => Buffer.from(hex, 'hex')));
    assert.is(at(1).rootHash, '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d');
    assert.is(at(7).rootHash, 'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c');
    assert.is(at(8).rootHash, '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328');
    assert.equal(toHex(proveInclusion(read, 5, 8)), [
      'bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b',
      'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0',
      'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
    ]);
    assert.equal(toHex(proveConsistency(read, 6, 8)), [
      '0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a',
      'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0',
      'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
    ]);
  });

  it('accepts every proof of small trees, and none for another leaf or history', () => {
    const leaves = Array.from({ length: 20 }, (_, index) => Buffer.of(index));
    const [{ read, at }, other] = [buildTree(leaves), buildTree(leaves.with(0, Buffer.of(99)))];
    for (let size = 1; size <= leaves.length; size += 1)
      for (let index = 0; index < size; index += 1) {
        const inclusion = toHex(proveInclusion(read, index, size));
        const consistency = toHex(proveConsistency(read, index + 1, size));
        assert.ok(isIncluded(read(index, 0), index, at(size), inclusion));
        assert.not(isIncluded(read(index, 0), index + 1, at(size), inclusion));
        assert.ok(isConsistent(at(index + 1), at(size), consistency));
        assert.not(isConsistent(other.at(index + 1), at(size), consistency));
        assert.not(isConsistent(at(index + 1), other.at(size), consistency));
      }
  });

  it('uses the key order and number format of RFC 8785 section 3.2', () => {
    const value = {
      '\ufb33': 5,
      '\u20ac': 3,
      '\r': 1,
      '\ud83d\ude00': 4,
      '1': [333333333.3333333, 1e30, 2e-3],
    };
    assert.is(
      canonicalize(value),
      '{"\\r":1,"1":[333333333.3333333,1e+30,0.002],"\u20ac":3,"\ud83d\ude00":4,"\ufb33":5}',
    );
  });
});

spec("a node's log on disk", (it) => {
  it('recovers from a torn write or a lost tree, but refuses to drop a durable entry', async (t) => {
    const folder = makeFolder(t);
    const [entries, tree] = [join(folder, 'entries.jsonl'), join(folder, 'tree')];
    const texts = Array.from({ length: 300 }, (_, index) => JSON.stringify({ index, name: '王\u2028芳' }));
    const expected = buildTree(texts.map((text) => Buffer.from(text))).at(300);
    const file = await LogFile.open(folder, 'a-1');
    await file.append(texts.slice(0, 200));
    await file.append(texts.slice(200));
    await file.close();
    const { size: bytes } = await stat(entries);
    for (const damage of [
      () => appendFile(entries, '{"index":300}'),
      () => appendFile(entries, '\0\0\0"}\n{"index":301}\n'),
      async () => truncate(tree, (await stat(tree)).size - 50),
      () => rm(tree),
    ]) {
      await damage();
      const reopened = await LogFile.open(folder, 'a-2');
      assert.equal({ size: reopened.size, rootHash: reopened.rootAt(reopened.size) }, expected);
      assert.equal(
        [reopened.logId, reopened.read(298, 300), (await stat(entries)).size],
        ['a-1', texts.slice(298), bytes],
      );
      await reopened.close();
    }
    await truncate(entries, bytes - 5);
    assert.match(await LogFile.open(folder, 'a-2').then(() => 'opened', String), /entry 299 .* is damaged/);
  });

  it('keeps entries in memory and refuses proofs while the disk fails', async (t) => {
    const folder = join(makeFolder(t), 'log');
    await writeFile(folder, 'not a folder');
    const log = openLog({ name: 'admin', destination: { write: () => undefined } });
    const local = await LocalLog.open({
      folder,
      node: 'a',
      clock: new FakeClock(),
      rng: seededRng('a'),
      log,
    });
    t.defer(() => local.close());
    local.append(exampleEntry('waiting'));
    await assertRejects(local.appendDurably(exampleEntry('refused')), (error: unknown) =>
      isOperatingError(error, 'AUDIT_UNWRITABLE'),
    );
    await rm(folder);
    assert.is(await local.appendDurably(exampleEntry('later')), 1);
    assert.match(local.getFile().read(0, 1)[0] ?? '', 'waiting');
    assert.is(local.failure, undefined);
  });
});
