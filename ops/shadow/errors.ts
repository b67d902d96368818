/** Error catalogue of the shadow service. */
import { defineErrors } from '#cluster/base/errors.js';

export const shadowErrors = defineErrors({
  SHADOW_NOT_ISOLATED: {
    message: 'the shadow service can use the network interface {name}, so the drill would not be isolated',
    action: 'Check that the unit wardline-shadow runs with PrivateNetwork=yes. Nothing was started.',
    retryable: false,
    page: {
      en: 'The shadow service can use the network interface {name}, so nothing was started. Check that the unit wardline-shadow runs with PrivateNetwork=yes.',
      zh: '影子演练服务可以访问网卡 {name}，因此未启动演练。请确认 wardline-shadow 服务启用了 PrivateNetwork=yes。',
    },
  },
  SHADOW_INSTANCE_LOST: {
    message: 'the isolated instance of this drill no longer exists',
    action:
      'The shadow service has restarted, or did not hear from the drill for a minute. Repeat the drill.',
    retryable: false,
    page: {
      en: 'The isolated instance no longer exists, because its service restarted or lost contact with the drill. Repeat the drill.',
      zh: '隔离实例已不存在：其服务已重启，或与演练失去联系。请重新演练。',
    },
  },
  SHADOW_SERVICE_FAILED: {
    message: '{service} does not run in the isolated instance: {problem}',
    action:
      'It may not survive its next restart on the DR node either. Check the log of wardline-shadow there.',
    retryable: false,
    page: {
      en: '{service} does not run in the isolated instance ({problem}), and may not survive its next restart on the DR node. Check the log of wardline-shadow there.',
      zh: '{service} 无法在隔离实例中运行（{problem}），它在灾备节点上重启后也可能无法运行。请查看该节点 wardline-shadow 的日志。',
    },
  },
  SHADOW_RESTORE_FAILED: {
    message: "the DR node's replica cannot be restored: {problem}",
    action: "Check the DR node's store and disk, and run the replica check on the DR page.",
    retryable: false,
    page: {
      en: "The DR node's replica cannot be restored ({problem}). Check its store and disk, and run the replica check on the DR page.",
      zh: '无法恢复灾备节点的数据库副本（{problem}）。请检查其数据库和磁盘，并在“站点 → 容灾”页执行副本一致性校验。',
    },
  },
  SHADOW_CALL_FAILED: {
    message: 'the drill call to {number} failed: {problem}',
    action: 'Check the routing of that number, and the log of wardline-shadow on the DR node.',
    retryable: false,
    page: {
      en: 'The drill call to {number} failed ({problem}). Check the routing of that number, and the log of wardline-shadow on the DR node.',
      zh: '拨打 {number} 的演练通话失败（{problem}）。请检查该号码的路由，以及灾备节点上 wardline-shadow 的日志。',
    },
  },
  SHADOW_RECORDING_FAILED: {
    message: 'the recording of the drill call is unusable: {problem}',
    action: 'Check the log of wardline-shadow on the DR node.',
    retryable: false,
    page: {
      en: 'The recording of the drill call is unusable ({problem}). Check the log of wardline-shadow on the DR node.',
      zh: '演练通话的录音不可用（{problem}）。请查看灾备节点上 wardline-shadow 的日志。',
    },
  },
});
