/** Chinese UI text for login and initial setup. */
export const zh = {
  'login.title': '登录',
  'login.name': '用户名',
  'login.nameNeeded': '请输入用户名',
  'login.password': '密码',
  'login.passwordNeeded': '请输入密码',
  'login.next': '下一步',
  'login.or': '或',

  'first.title': '初始化',
  'first.intro': '本站点尚无账号。请输入一次性初始化码，创建首个管理员账号。',
  'first.code': '一次性初始化码',
  'first.codeHelp': '见任一节点的启动输出或日志',
  'first.displayName': '姓名',
  'first.passwordHelp': '至少 12 个字符',
  'first.make': '创建账号',

  'given.intro': '当前密码由管理员设置，请修改密码后继续。',

  'twoFactor.title': '双因素认证',
  'twoFactor.enrol': '请使用身份验证器扫描二维码，并输入 6 位动态验证码。如验证器中已有此账号，请先删除。',
  'twoFactor.qrCode': '身份验证器二维码，也可手动输入旁边的密钥',
  'twoFactor.over': '验证超时（5 分钟），请重新登录。',
  'twoFactor.back': '切换账号',
  'twoFactor.code': '6 位动态验证码',
  'twoFactor.codeNeeded': '请输入 6 位动态验证码',
  'twoFactor.finish': '登录',
  'twoFactor.passkey': '使用通行密钥',

  'demo.intro': '这是演示站点。选择一个角色即可登录，无需密码。',
  'demo.approvals': '体验双人审批：先以“运维”身份提交申请，再以“值班主任”身份批准。',
  'demo.useFirstCode': '使用一次性初始化码创建账号',
  'demo.usePassword': '使用密码登录',
  'demo.back': '使用演示账号',
};
