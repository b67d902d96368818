/** Error catalogue of `wardline init`, `wardline join` and the site's membership. */
import { defineErrors } from '#cluster/base/errors.js';

export const membershipErrors = defineErrors({
  SITE_NOT_MANAGED: {
    message: 'this machine was not set up with "wardline init" or "wardline join"',
    action: 'Run the command on a full node of such a site. In a site with hand-written configs, edit those.',
    retryable: false,
    page: { zh: '本站点不是用“wardline init”安装的，无法执行此操作。' },
  },
  SITE_ALREADY_MEMBER: {
    message: 'this machine is already part of a site',
    action: 'To finish an interrupted setup, run "wardline apply". To start over, reinstall Debian.',
    retryable: false,
  },
  SITE_HOST_UNFIT: {
    message: 'this machine cannot run as {hostId}:\n{list}',
    action: 'Correct this and try again. Nothing was changed.',
    retryable: false,
    page: {
      en: 'This machine does not meet the requirements. Nothing was changed.',
      zh: '本机不满足安装要求，未做任何更改。',
    },
  },
  SITE_APPLY_FAILED: {
    message: '{hostId} could not apply the site config: {problem}',
    action: 'On that machine, see "systemctl --failed" and the journal, then run "wardline apply".',
    retryable: false,
    page: {
      zh: '有主机无法应用站点配置。请在该主机上查看“systemctl --failed”和日志，然后运行“wardline apply”。（{message}）',
    },
  },
  ROTATION_HOST_NOT_READY: {
    message: '{hostId} does not respond, runs an older release, or has not applied the latest change',
    action:
      'Start or upgrade that machine. If it is lost or stolen, replace it. Then request the rotation again.',
    retryable: true,
    status: 409,
    page: {
      zh: '有主机无响应、版本较旧或尚未应用最新变更。请启动或升级该主机；如已丢失或失窃，请先更换，再重新申请轮换。（{message}）',
    },
  },
  ROTATION_OUT_OF_ORDER: {
    message: 'rotation {rotation} is not at the requested step',
    action: 'Open the Site keys page, and request the rotation again. Nothing was changed.',
    retryable: false,
    status: 409,
    page: { zh: '该申请与当前的轮换进度不符。请在“系统 → 站点密钥”页重新申请。未做任何更改。' },
  },
  SETUP_WRONG_CODE: {
    message: 'the setup code is wrong',
    action: 'Open the whole address that "wardline init" shows on the console.',
    retryable: false,
    page: { zh: '安装代码不正确。请打开“wardline init”在控制台显示的完整地址。' },
  },
  JOIN_TOKEN_INVALID: {
    message: 'the join token is not valid: {problem}',
    action: 'Copy the whole token from the panel, or create a new one there. Nothing was changed.',
    retryable: false,
    note: 'The join token is incomplete, unknown or withdrawn, or another machine answers for the node that created it.',
  },
  JOIN_TOKEN_EXPIRED: {
    message: 'the join token has expired',
    action: 'Create a new token in the panel. Nothing was changed.',
    retryable: false,
    page: { zh: '加入令牌已过期，请重新生成。' },
    note: 'The join token is older than 30 minutes.',
  },
  JOIN_TOKEN_USED: {
    message: 'another machine has already used this join token',
    action: 'Do not admit that machine unless you know it. Create a new token in the panel for this one.',
    retryable: false,
  },
  JOIN_KEY_WRONG: {
    message: "the site's join key is wrong",
    action:
      'Enter the key that "wardline init" showed, or create a new one with "wardline join-key" on a node.',
    retryable: false,
  },
  JOIN_VERSION_MISMATCH: {
    message: 'this machine has {name} {found}, but the site runs {wanted}',
    action: 'Install the same version and run the command again. The token stays valid.',
    retryable: false,
    page: { zh: '新主机的软件版本与站点不一致，请安装相同版本。（{message}）' },
  },
  JOIN_CLOCK_WRONG: {
    message: "this machine's clock differs from the site's by {seconds} s",
    action: 'Correct the clock and run the command again. The token stays valid.',
    retryable: false,
  },
  JOIN_NOT_WAITING: {
    message: 'no machine with these verification words is waiting',
    action: 'Run "wardline join" on the new machine, and compare the words again.',
    retryable: false,
    page: { zh: '没有使用这组校验词的主机在等待准入。请在新主机上运行“wardline join”并重新核对。' },
  },
  JOIN_HOST_RUNNING: {
    message: '{hostId} is still running',
    action: 'Switch it off before you replace it. Nothing was changed.',
    retryable: false,
    page: { zh: '要更换的主机仍在运行，请先将其关机。' },
  },
  JOIN_HOST_DOWN: {
    message: '{hostId} does not respond',
    action: 'Repair or replace it before you add another machine. Nothing was changed.',
    retryable: false,
    page: { zh: '有主机无响应，请先修复或更换，再添加新主机。（{message}）' },
  },
  JOIN_NOT_READY: {
    message: '{hostId} has not finished starting',
    action: 'See the console and the journal of that machine. If it cannot be repaired, replace it.',
    retryable: true,
    page: { zh: '主机尚未完成启动。请查看其控制台和日志；如无法修复，请更换该主机。' },
  },
  JOIN_CALLS_IN_PROGRESS: {
    message: 'calls were in progress for the whole waiting time',
    action: 'Admit the machine at a quieter time, or allow calls to be interrupted. Nothing was changed.',
    retryable: true,
    page: { zh: '等待期间一直有通话。请在空闲时段重试，或允许中断通话。' },
  },
  JOIN_VAULT_HAS_KEYS: {
    message: 'the vault on {hostId} may already hold keys, which a vault host would not get',
    action: 'Add a vault host before the key ceremony of its location, while that vault is running.',
    retryable: false,
    page: { zh: '该站点的密钥库可能已有密钥。密钥库主机须在密钥仪式之前添加。' },
  },
  JOIN_AFTER_PROMOTION: {
    message: 'a site that has had a DR promotion cannot grow to two DR nodes and a witness',
    action: 'Keep the current layout. Its machines can still be replaced.',
    retryable: false,
    page: { zh: '发生过灾备切换的站点不能扩展为双灾备节点加仲裁节点的布局。' },
  },
  UPGRADE_SNAPSHOT_FAILED: {
    message: 'the store could not save a full snapshot: {problem}',
    action: 'Do not restart rqlited. Try again when the store has a leader and every node has caught up.',
    retryable: false,
    note: 'An rqlited older than 8.30.5 could not save a full snapshot.',
  },
});
