import { canonicalize } from 'json-canonicalize';
import { hashLeaf } from '#cluster/audit/merkle.js';
import { signHead } from '#cluster/audit/verify-proof.js';
import { buildReport, findAuditCosigners, renderJson, type Report } from '#ops/report/report.js';
import { findFileSigner, signFile } from '#ops/report/signed-file.js';
import { digestOperation } from '#ops/runner/digest.js';
import type { Operation } from '#ops/runner/plan.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { assert, spec } from '#test/support/spec.js';

const panel = createTestCa()('admin.a');

const DRILL: Operation = {
  operationId: 'op1',
  kind: 'nodeFailover',
  params: { node: 'a' },
  participants: ['王芳'],
  state: 'passed',
  nodeId: 'a',
  term: 1,
  revision: 9,
  startedWallMs: 1000,
  endedWallMs: 9000,
  steps: [
    { id: 'checkReady', state: 'done' },
    { id: 'moveCallsAway:a', state: 'done', findings: { takeoverMs: 40 } },
    { id: 'moveCallsBack:a', state: 'done' },
  ],
};

/** Adds the proof of a log whose only entry is the operation's. */
function withProof(operation: Operation): Report['operation'] {
  const entry = {
    entryId: 'e1',
    node: 'a',
    wallMs: 9000,
    actor: '',
    action: 'operationFinished',
    subject: operation.operationId,
    outcome: 'done',
    detail: { operationDigest: digestOperation(operation) },
  } as const;
  const head = {
    logId: 'a-1',
    size: 1,
    rootHash: hashLeaf(canonicalize(entry)).toString('hex'),
    wallMs: 9000,
  };
  const signedHead = { head, signature: signHead(panel, head), cosignatures: [] };
  return {
    ...operation,
    proof: { entry, index: 0, inclusion: [], signedHead, consistency: { fromSize: 0, path: [] } },
  };
}

spec('operation reports', (it) => {
  it('file each step under one clause, and state RTO and RPO only if a step measured them', () => {
    const { rtoMs, rpoMs, sections } = buildReport('box', withProof(DRILL));
    assert.equal([rtoMs, rpoMs], [null, null]);
    assert.equal(
      sections.slice(1).map(({ clause, stepIds }) => `${clause ?? ''} ${stepIds.join()}`),
      ['8.3 moveCallsAway:a', '8.4 moveCallsBack:a', '8.5 ', '9 checkReady'],
    );
    const steps = [{ id: 'testCall', state: 'done', findings: { rtoMs: 12_000, rpoMs: 0 } }] as const;
    const promotion = buildReport('box', withProof({ ...DRILL, kind: 'promotion', steps }));
    assert.equal(
      [promotion.rtoMs, promotion.rpoMs, promotion.sections[1]?.stepIds],
      [12_000, 0, ['testCall']],
    );
  });

  it('have an audit proof that covers only the unchanged record', () => {
    const operation = withProof(DRILL);
    assert.equal(findAuditCosigners({ ...operation, revision: 10 }, panel.ca), []);
    assert.is(findAuditCosigners({ ...operation, state: 'failed' }, panel.ca), undefined);
  });

  it('fail verification after a change of one byte, also within the signature, and under another CA', () => {
    const file = signFile(renderJson(buildReport('box', withProof(DRILL))), panel);
    assert.equal(findFileSigner(file, panel.ca), { service: 'admin', hostId: 'a' });
    assert.is(findFileSigner(file, createTestCa()('admin.a').ca), undefined);
    assert.is(findFileSigner(Buffer.concat([file, Buffer.from('\n')]), panel.ca), undefined);
    for (let at = 0; at < file.length; at += at < file.length - 100 ? 53 : 1) {
      const changed = Buffer.from(file);
      changed.writeUInt8(file.readUInt8(at) ^ 1, at);
      assert.is(findFileSigner(changed, panel.ca), undefined, `byte ${String(at)}`);
    }
  });
});
