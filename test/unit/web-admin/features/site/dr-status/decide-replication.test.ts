import { decideReplication } from '#web-admin/features/site/dr-status/model/decide-replication.js';
import { assert, spec } from '#test/support/spec.js';

const node = (nodeId: string, location: string, backlogAgeMs = 0) => ({
  nodeId,
  location,
  role: 'full',
  backlogAgeMs,
  isControlReachable: true,
});
const replica = (nodeId: string, lagMs: number, isResponding = true) => ({
  nodeId,
  isResponding,
  answeredWallMs: 1,
  isLeader: nodeId === 'a',
  term: 1,
  appliedIndex: 1,
  behindEntries: 0,
  lagMs,
});
const recorder = (nodeId: string, target: string, oldestAgeMs: number) => ({
  nodeId,
  backlog: [{ target, parts: 1, bytes: 1, oldestAgeMs }],
});
const NODES = [node('a', 'site'), node('b', 'site', 4000), node('d', 'dr')];

spec('the current RPO', (it) => {
  it('is the oldest data that the DR site lacks, including records in an outbox', () => {
    const recorders = [recorder('a', 'd', 7000), recorder('b', 's3', 99_000)];
    const rpoAt = (lagMs: number) =>
      decideReplication({ nodes: NODES, replicas: [replica('a', 0), replica('d', lagMs)], recorders }).rpo;
    assert.equal(rpoAt(9000), { storeMs: 9000, recordingsMs: 7000 });
    assert.is(rpoAt(0).storeMs, 4000);
  });

  it('is unknown, not 0, at a DR site that has lost the primary site', () => {
    const replicas = [replica('a', 0, false), replica('d', 0)];
    const { rpo } = decideReplication({ nodes: NODES, replicas, recorders: [recorder('d', 'a', 0)] });
    assert.equal(rpo, { storeMs: null, recordingsMs: null });
  });
});
