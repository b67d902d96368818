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
    action:
      'Manage it in the panel of that site. To start over, choose Reset this machine at its console, or run "wardline reset".',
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
    action: 'Under Maintenance at its console, read the logs and apply the configuration again.',
    retryable: false,
    page: {
      zh: '有主机无法应用站点配置。请在该主机控制台的“Maintenance”菜单中查看日志，并重新应用配置。（{message}）',
    },
  },
  SITE_CHANGE_FENCED: {
    message: 'this node is fenced while the DR site serves the hospital',
    action:
      "Add, replace or remove the machine in the DR node's panel. If the DR node is dead, two people must first end the fence on the Nodes page. Nothing was changed.",
    retryable: false,
    status: 409,
    page: {
      zh: '灾备站点正在提供服务，本节点已隔离。请在灾备节点的管理面板中添加、更换或移除主机。如灾备节点已损坏，须先由两人在“节点”页面解除隔离。未做任何更改。',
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
    page: { zh: '该申请与当前的轮换进度不符。请在“合规 → 密钥 → 站点密钥”页重新申请。未做任何更改。' },
  },
  SETUP_WRONG_CODE: {
    message: 'the setup code is wrong',
    action: 'Enter the code that the console of the machine shows, or that "wardline init" prints there.',
    retryable: false,
    page: { zh: '安装代码不正确。请输入该机器控制台上显示的代码，或在该机器上运行“wardline init”查看。' },
  },
  SETUP_IN_PROGRESS: {
    message: 'the setup of this machine is under way',
    action: 'Follow it in the wizard. The console shows the address, as does "wardline init".',
    retryable: false,
    page: {
      en: 'The setup is under way. Reload the page to follow it.',
      zh: '安装正在进行，请刷新页面查看进度。',
    },
  },
  SETUP_BAD_REQUEST: {
    message: 'the setup service cannot use the field {field}: expected {expected}',
    action: 'Reload the wizard.',
    retryable: false,
  },
  SETUP_PIN_DIFFERS: {
    message: 'the keys were created with another PIN, before the setup was interrupted',
    action: 'Enter that PIN.',
    retryable: false,
    page: { zh: '安装中断前已用另一个 PIN 生成了密钥，请输入当时的 PIN。' },
  },
  SETUP_TRUNK_CALL_FAILED: {
    message: 'the call to {number} ended with "{outcome}"',
    action: 'The carrier may not route this number here yet. Repeat the test call on the Trunks page.',
    retryable: false,
    page: { zh: '运营商可能尚未把该号码接入本系统。可以先继续，稍后在“中继”页重新拨测。（{message}）' },
  },
  SETUP_STEP_FAILED: {
    message: '{problem}',
    action: 'Try again. If it fails again, create a support bundle at the console.',
    retryable: false,
    page: { zh: '此步骤未能完成，请重试。若再次失败，请在控制台生成支持包。（{message}）' },
    note: 'A step of the setup failed for a reason that has no code of its own.',
  },
  SETUP_SECRET_NEEDED: {
    message: 'the setup was interrupted, and it keeps no {secret} on the disk',
    action: 'Enter it again in the wizard, or repeat the command.',
    retryable: false,
    page: {
      en: 'The setup was interrupted. Passwords and PINs are not kept on the disk, so enter this one again.',
      zh: '安装曾被中断。密码和 PIN 不会写入磁盘，请重新输入。',
    },
  },
  JOIN_TOKEN_INVALID: {
    message: 'the join token is not valid: {problem}',
    action: 'Copy the whole token from the panel, or create a new one there. Nothing was changed.',
    retryable: false,
    page: { zh: '加入令牌无效。请从管理面板完整复制，或重新生成。未做任何更改。' },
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
    page: { zh: '此加入令牌已被另一台主机使用。若不认识该主机，请勿准入。请为本机重新生成令牌。' },
  },
  JOIN_KEY_WRONG: {
    message: "the site's join key is wrong",
    action:
      'Enter the key that the setup of the first node showed, or create a new one at a node’s console (Accounts and join key, or "wardline join-key").',
    retryable: false,
    page: {
      zh: '加入密钥不正确。请输入安装首个节点时显示的密钥，或在某个节点的控制台重新生成（Accounts and join key，或 wardline join-key 命令）。',
    },
  },
  JOIN_VERSION_MISMATCH: {
    message: 'the new machine has release {found}, but the site runs {wanted}',
    action:
      "Enter the token on it again, so that it fetches the site's release. If it cannot, install it from the site's image or package.",
    retryable: false,
    page: {
      zh: '新主机的版本与站点不一致。请在新主机上重新输入令牌，它会自动获取站点的版本；若无法获取，请用站点版本的镜像或软件包重装。（{message}）',
    },
  },
  JOIN_DEBIAN_MISMATCH: {
    message: 'the new machine has {name} {found}, but the site runs {wanted}',
    action:
      "Install it with the site's release of Debian, or from an image that has it. The token stays valid.",
    retryable: false,
    page: {
      zh: '新主机的 Debian 版本与站点不一致。请用与站点相同的 Debian 版本或相应镜像重装，令牌仍然有效。（{message}）',
    },
  },
  JOIN_NO_PACKAGE: {
    message: 'this machine needs release {version}, and node {hostId} has no signed package of it',
    action:
      "Upload that package on the Upgrade page of that node's panel, start no upgrade, and enter the token again. Or install the package on this machine.",
    retryable: false,
    page: {
      zh: '生成令牌的节点没有站点当前版本的签名安装包。请在该节点管理面板的“升级”页上传该安装包（无需开始升级），再重新输入令牌；或直接在本机安装该安装包。（{message}）',
    },
  },
  JOIN_RELEASE_REFUSED: {
    message: "this machine does not trust the site's release {version}: {problem}",
    action:
      'Install it from an image of that release. If the vendor has changed its key, you can instead install the new one under Maintenance → Release keys at the console. Nothing was installed.',
    retryable: false,
    page: {
      zh: '站点提供的安装包未通过本机校验，未安装任何内容。请用该版本的镜像重装本机；若厂商更换了密钥，也可在控制台的“Maintenance → Release keys”中安装新公钥。（{message}）',
    },
  },
  JOIN_RELEASE_FAILED: {
    message: "the site's release {version} could not be installed: {problem}",
    action:
      'Correct this and enter the token again, or install this machine from an image of that release. The site was not changed.',
    retryable: false,
    page: {
      zh: '无法安装站点的版本，站点未做任何更改。请排除原因后重新输入令牌，或用该版本的镜像重装本机。（{message}）',
    },
  },
  JOIN_CLOCK_WRONG: {
    message: "this machine's clock differs from the site's by {seconds} s",
    action: 'Correct the clock and try again. The token stays valid.',
    retryable: false,
    page: { zh: '本机时钟与站点不一致。请校正后重试，令牌仍然有效。（{message}）' },
  },
  JOIN_NOT_WAITING: {
    message: 'no machine with these verification words is waiting',
    action: 'Enter the token on the new machine, and compare the words again.',
    retryable: false,
    page: { zh: '没有使用这组校验词的主机在等待准入。请在新主机上输入令牌并重新核对。' },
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
    action: 'Try again at a quieter time, or allow calls to be interrupted. Nothing was changed.',
    retryable: true,
    page: { zh: '等待期间一直有通话。请在空闲时段重试，或允许中断通话。' },
  },
  JOIN_VAULT_HAS_KEYS: {
    message: 'the vault of this location has got keys since the join token was created',
    action: 'Create a new join token, so that the vault host takes over those keys.',
    retryable: false,
    page: {
      zh: '创建加入令牌之后，该站点的密钥库已生成密钥。请重新创建加入令牌，以便密钥库主机接管这些密钥。',
    },
  },
  JOIN_VAULT_NOT_READY: {
    message: 'the vault on {hostId} is locked, does not respond, or keeps a replaced token',
    action:
      'Follow the Keys page until the vault is unlocked and has no replaced token. Nothing was changed.',
    retryable: true,
    page: { zh: '该站点的密钥库已锁定、无响应，或仍保留着被替换的令牌。请按“密钥”页的提示处理后重试。' },
  },
  JOIN_VAULT_NOT_BACKED_UP: {
    message:
      'the backup target lacks the present keys of the vault on {hostId}, from which a vault host gets them',
    action:
      'Set a backup target, have the custodians choose Key vault > Show the recovery code, and wait until the Backups page shows the keys. Nothing was changed.',
    retryable: true,
    page: {
      zh: '密钥库主机须从备份目标取得密钥，但其中没有当前的密钥。请设置备份目标，由保管人在控制台选择“Key vault → Show the recovery code”，待“备份”页显示密钥已备份后重试。',
    },
  },
  JOIN_WHILE_PROMOTED: {
    message: 'a second DR node cannot be added while the DR site serves the hospital',
    action: 'Fail back first. Machines can be replaced and removed meanwhile.',
    retryable: false,
    status: 409,
    page: { zh: '灾备站点提供服务期间不能添加第二个灾备节点，请先回切。在此期间仍可更换或移除主机。' },
  },
  SITE_STATE_REFUSED: {
    message: 'this machine refuses the site state that a node has sent: {problem}',
    action:
      'Wardline sends no such state. Tell the security administrator, and check who has been root on the nodes.',
    retryable: false,
    page: {
      zh: '该主机拒绝了节点发来的站点状态。请通知安全管理员，并核查谁使用过节点的 root 权限。（{message}）',
    },
  },
  VAULT_HOST_LOCAL_SETTING: {
    message: 'a vault host does not take this setting from a node',
    action: 'Make the change on the vault host: at its console, or as root. Nothing was changed.',
    retryable: false,
    status: 409,
    page: {
      zh: '密钥库主机不接受节点下发的此项设置。请在该主机的控制台或以 root 身份在该主机上更改。未做任何更改。',
    },
  },
  REMOVAL_HOST_RUNNING: {
    message: '{hostId} is still running',
    action: 'Drain it, and reset it at its console. Then remove it. Nothing was changed.',
    retryable: false,
    status: 409,
    page: { zh: '该主机仍在运行。请先对其暂停接入，并在其控制台上重置，然后再移除。未做任何更改。' },
  },
  REMOVAL_HOST_DOWN: {
    message: '{hostId} does not respond either',
    action: 'Repair or replace it before you remove another machine. Nothing was changed.',
    retryable: false,
    status: 409,
    page: { zh: '另有主机无响应，请先修复或更换，再移除主机。未做任何更改。（{message}）' },
  },
  HOST_HAS_ONLY_COPY: {
    message: '{hostId} may have the only copy of: {list}',
    action:
      'Start it, and wait until the other machines and the backup target have copies. If it is beyond repair, confirm the loss in the dialog ("acceptsLoss"). Nothing was changed.',
    retryable: false,
    status: 409,
    page: {
      zh: '该主机上可能存有某些数据的唯一副本。请将其开机，等待其他主机和备份目标完成复制；如已无法修复，请在对话框中确认放弃这些数据。未做任何更改。（{message}）',
    },
  },
  REMOVAL_OUT_OF_ORDER: {
    message: 'the other machines would form no valid site without {hostId}',
    action:
      'Remove machines in this order: the witness, the DR vault host, the second DR node, and then any other. Or replace this one. Nothing was changed.',
    retryable: false,
    status: 409,
    page: {
      zh: '移除该主机后，其余主机无法构成有效的站点。请依次移除仲裁节点、灾备站点密钥库主机、第二个灾备节点，再移除其他主机；或者更换该主机。',
    },
  },
  UPGRADE_SNAPSHOT_FAILED: {
    message: 'the store could not save a full snapshot: {problem}',
    action: 'Do not restart rqlited. Try again when the store has a leader and every node has caught up.',
    retryable: false,
    note: 'An rqlited older than 8.30.5 could not save a full snapshot.',
  },
});
