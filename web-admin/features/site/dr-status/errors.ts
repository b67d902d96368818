/** Error catalogue of the comparison and the repair of replicas. */
import { defineErrors } from '#cluster/base/errors.js';

export const replicaErrors = defineErrors({
  REPLICAS_SPLIT: {
    message: 'nodes {nodes} disagree on the leader or the voters of the store',
    action: 'Repair the database on the Recovery page.',
    retryable: false,
    status: 409,
    page: { zh: '节点 {nodes} 的数据库主节点或投票节点不一致。请在“站点 → 容灾”页修复数据库。' },
  },
  REPLICAS_WITHOUT_LEADER: {
    message: 'the members of the store have no leader',
    action: 'Start the nodes that are offline. If all are running, repair the database on the Recovery page.',
    retryable: false,
    status: 409,
    page: {
      zh: '数据库没有主节点。请启动离线的节点；若所有节点均在运行，请在“站点 → 容灾”页修复数据库。',
    },
  },
  REPLICAS_DIFFER: {
    message: 'the data on {nodes} differs from that of the other nodes: {tables}',
    action: 'Repair the database on the Recovery page.',
    retryable: false,
    status: 409,
    page: { zh: '节点 {nodes} 的数据与其他节点不一致：{tables}。请在“站点 → 容灾”页修复数据库。' },
  },
  REPAIR_DISCARDS_ONLY: {
    message: 'node {node} has the only complete copy that can be read',
    action: 'Keep that copy.',
    retryable: false,
    status: 409,
    page: { zh: '只有节点 {node} 上有可读取的完整副本，请保留该副本。' },
  },
  REPAIR_DISCARDS_NEWEST: {
    message: 'node {node} has the newest copy of the configuration',
    action: 'Keep that copy.',
    retryable: false,
    status: 409,
    page: { zh: '节点 {node} 上的配置最新，请保留该节点的副本。' },
  },
  REPAIR_OUTVOTED: {
    message: 'this copy differs from the majority, which is on nodes {node}',
    action: 'Keep the copy of one of those nodes.',
    retryable: false,
    status: 409,
    page: { zh: '该副本与多数节点（{node}）不一致。请保留其中一个节点的副本。' },
  },
  REPAIR_OF_WITNESS: {
    message: 'the faulty copy is on the witness {node}, which the panel cannot rebuild',
    action: 'Reset that machine, and replace it on the Nodes page.',
    retryable: false,
    status: 409,
    page: { zh: '有故障的副本位于仲裁节点 {node}，无法在面板中重建。请重置该机器，并在“节点”页更换。' },
  },
  REPAIR_NEEDLESS: {
    message: 'no copy is known to differ from that of node {node}',
    action: 'If you suspect one, run the replica check first.',
    retryable: false,
    status: 409,
    page: { zh: '未发现与节点 {node} 不一致的副本。如有怀疑，请先执行副本一致性校验。' },
  },
  REPAIR_PANEL_UNREACHABLE: {
    message: 'this panel cannot send commands to node {node}',
    action: "Log in at that node's own address, and start the repair there. Nothing was changed.",
    retryable: false,
    status: 409,
    page: {
      zh: '本面板无法向节点 {node} 发送命令，未做任何更改。请通过该节点自身的地址登录，并在那里发起修复。',
    },
  },
});
