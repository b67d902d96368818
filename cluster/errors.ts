/** Error catalogue for the node service, live state and the store. */
import { defineErrors } from './base/errors.js';

export const clusterErrors = defineErrors({
  NODE_BAD_COMMAND: {
    message: '{field}: {problem}',
    action: 'Correct the field and try again. Nothing was changed.',
    retryable: false,
    page: { zh: '节点拒绝了该指令，未做任何更改。请刷新页面后重试。' },
    note: 'The node service received a command with a missing or invalid field. The message names the field.',
  },
  NODE_UNKNOWN_ADDRESS: {
    message: 'no service address has "{homeNodeId}" as its home node; home nodes: {known}',
    action: 'Specify one of the listed nodes.',
    retryable: false,
    status: 404,
    page: { zh: '该节点没有可切换的虚拟IP。' },
  },
  NODE_MOVE_NOT_POSSIBLE: {
    message: 'the service address {address} cannot be moved: {reason}',
    action:
      'Resolve the stated reason, or wait a few seconds: a node that has just started runs a self-test first.',
    retryable: true,
    status: 409,
    page: { zh: '暂时无法切换：对端节点未就绪，或两节点时钟不一致。请先处理“总览”页的告警，或稍后重试。' },
  },
  NODE_MOVE_FAILED: {
    message: 'the service address {address} was not moved: {reason}',
    action: "Check the partner's log to see why it did not take the address. This node still serves it.",
    retryable: true,
    page: { zh: '虚拟IP切换失败。请在“站点 → 状态与节点”页确认其当前所在节点后重试。' },
  },
  NODE_RESTART_FAILED: {
    message: '{service} was not restarted: the restart request was not picked up',
    action: 'Choose Maintenance → Restart a service at the console of the node.',
    retryable: true,
    page: {
      zh: '服务重启失败：节点未执行重启指令。请在该节点的控制台选择“Maintenance → Restart a service”。',
    },
  },
  LIVE_STATE_UNAVAILABLE: {
    message: 'the live state at {host}:{port} did not {what} within {deadlineMs} ms',
    action: 'Check Redis on this node. Its supervisor restarts it within a second.',
    retryable: true,
    page: { zh: '该节点的通话状态库（Redis）无响应，将自动重启。请稍后重试。' },
    note: 'Redis on this node did not respond in time. Calls and address ownership continue without it.',
  },
  STORE_UNAVAILABLE: {
    message: 'the store at {host}:{port} did not answer: {problem}',
    action: 'Check rqlited on that node. It needs a few seconds after the node starts.',
    retryable: true,
    page: {
      en: 'The database is not responding. Try again in a minute.',
      zh: '数据库无响应，暂时无法保存或查询，请一分钟后重试。',
    },
  },
  STORE_NO_LEADER: {
    message: 'the store at {host}:{port} has no leader; the outcome of a write is unknown',
    action: 'Wait for the election (about a second), then retry the write with the same ID.',
    retryable: true,
    page: {
      en: 'Cannot save: most nodes are offline (no quorum). Try again when they are back. Monitoring and approvals still work, and users already enrolled in 2FA can log in.',
      zh: '多数节点离线，保存失败，请在节点恢复后重试。监控和审批不受影响，已绑定双因素认证的账号可正常登录。',
    },
  },
  STORE_NO_TABLES: {
    message: 'the store does not have the tables for {statement} yet: {problem}',
    action:
      'Wait a few seconds: call control creates the tables at start-up. If the error persists, check its log.',
    retryable: true,
    page: { zh: '数据库正在初始化，请稍后重试。' },
  },
  STORE_TOO_OLD: {
    message: 'the store has schema version {version}, which is older than that of release 1.3',
    action:
      'Make a backup from it with "wardline backup convert", and restore that onto an empty store. The store was not changed.',
    retryable: false,
    page: {
      zh: '数据库早于 1.3 版。请按手册“早期版本的数据”将其转换为备份，再恢复到空数据库。原数据库未做更改。',
    },
  },
  STORE_CLOSED: {
    message: 'the store is unavailable because this node is isolated or fenced; the DR site may be active',
    action:
      'If the DR site is active, use its panel. Otherwise restore the DR site or its link, or have two people confirm on the Nodes page that it is not active.',
    retryable: true,
    page: {
      en: 'This node is read-only: it is isolated, or the DR site has taken over. See Nodes.',
      zh: '本节点当前为只读：处于孤岛运行状态，或灾备站点已接管。详见“站点 → 状态与节点”页。',
    },
  },
  STORE_REFUSED: {
    message: 'the store rejected the statement {statement}: {problem}',
    action: 'Correct the statement. Retrying it unchanged will fail again.',
    retryable: false,
    page: { zh: '数据库拒绝了该操作，重试无效。请查看本节点的 admin 日志。' },
  },
  DATA_KEY_MISSING: {
    message: 'cannot load the site data key: {problem}',
    action:
      'Choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use "wardline ca issue".',
    retryable: false,
    status: 500,
    page: {
      en: 'This node does not have the site data key. Use another node, and tell the administrator.',
      zh: '本节点缺少站点数据密钥。请改用其他节点，并通知管理员。',
    },
  },
  DATA_KEY_WRONG: {
    message: '{field} is encrypted with the site data key {keyId}, but this node has {own}',
    action:
      'Keep both keys: add the missing one as a further line to the data-key files. Nothing was changed.',
    retryable: false,
    status: 500,
    page: {
      en: 'This node has the wrong site data key. Use another node, and tell the administrator.',
      zh: '本节点的站点数据密钥不正确。请改用其他节点，并通知管理员。',
    },
  },
  DATA_KEY_DAMAGED_VALUE: {
    message: 'a value of {field} fails its integrity check',
    action:
      'It was written outside Wardline, and is not used. Have a security administrator follow the steps under Store integrity.',
    retryable: false,
    status: 500,
    page: {
      en: 'An encrypted value in the database was changed. Tell the security administrator.',
      zh: '数据库中的加密字段已被改动，请通知安全管理员。',
    },
  },
  SEAL_KEY_MISSING: {
    message: 'cannot load the seal key: {problem}',
    action:
      'Choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use "wardline ca issue". Then restart its panel.',
    retryable: false,
    page: {
      en: 'This node has no seal key. Use another node, and tell an administrator.',
      zh: '本节点缺少加封密钥。请改用其他节点，并通知管理员。',
    },
  },
  SEAL_KEYS_DIFFER: {
    message: 'the panels have different seal keys',
    action: 'Nothing was changed. Finish the key rotation, or issue the files of all nodes from one CA.',
    retryable: false,
    status: 409,
    page: {
      en: 'The nodes have different seal keys. Finish the key rotation, or have an administrator issue their files again.',
      zh: '各节点的加封密钥不一致。请先完成密钥轮换，或请管理员重新签发节点文件。',
    },
  },
  SEAL_NOT_REPAIRED: {
    message: 'the store does not keep the sealed rows that the panel writes',
    action: 'Stop the process that changes them, and remove any trigger that it has added. Then try again.',
    retryable: true,
    status: 409,
    page: {
      en: 'The store does not keep the valid records. Have an administrator stop what is writing to it, then try again.',
      zh: '数据库未能保留有效记录。请管理员先停止正在写入的程序，然后重试。',
    },
    note: 'See [Store integrity](administrator/database.md#store-integrity).',
  },
  STORE_CONFIG_LOCKED: {
    message: 'the configuration cannot be changed during an upgrade',
    action: 'Nothing was changed. Wait until the upgrade has ended, or abort it on the Upgrade page.',
    retryable: false,
    status: 409,
    page: { zh: '系统升级期间不能修改配置。请等待升级结束，或在“系统升级”页面中止升级。' },
  },
  STORE_CONTENDED: {
    message: 'too many concurrent changes to the {kind} config',
    action: 'Nothing was changed. Try again in a moment.',
    retryable: true,
    status: 409,
    page: { zh: '多名用户同时修改，保存失败。请稍后重试。' },
  },
  STORE_NO_SUCH_CONFIG: {
    message: 'the store has no {kind} config with version "{version}"',
    action: 'List the versions and choose one of them.',
    retryable: false,
    status: 404,
    page: { zh: '该版本不存在，请刷新列表后重新选择。' },
  },
});
