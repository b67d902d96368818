/** Texts for login and initial setup. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'login.title': { en: 'Log in', zh: '登录' },
  'login.name': { en: 'Username', zh: '用户名' },
  'login.nameNeeded': { en: 'Enter your username', zh: '请输入用户名' },
  'login.password': { en: 'Password', zh: '密码' },
  'login.passwordNeeded': { en: 'Enter your password', zh: '请输入密码' },
  'login.next': { en: 'Next', zh: '下一步' },
  'login.or': { en: 'or', zh: '或' },

  'first.title': { en: 'Initial setup', zh: '初始化' },
  'first.intro': {
    en: 'This site has no accounts yet. Enter the one-time setup code to create the first administrator.',
    zh: '本站点尚无账号。请输入一次性初始化码，创建首个管理员账号。',
  },
  'first.code': { en: 'One-time setup code', zh: '一次性初始化码' },
  'first.codeHelp': { en: 'Shown at startup and in the log of every node', zh: '见任一节点的启动输出或日志' },
  'first.displayName': { en: 'Display name', zh: '姓名' },
  'first.passwordHelp': { en: 'At least 12 characters', zh: '至少 12 个字符' },
  'first.make': { en: 'Create account', zh: '创建账号' },

  'given.intro': {
    en: 'Your password was set by an administrator. Change it to continue.',
    zh: '当前密码由管理员设置，请修改密码后继续。',
  },

  'twoFactor.title': { en: 'Two-factor check', zh: '双因素认证' },
  'twoFactor.enrol': {
    en: 'Scan the QR code with an authenticator app, then enter the 6-digit code. If the app already has an entry for this account, delete it first.',
    zh: '请使用身份验证器扫描二维码，并输入 6 位动态验证码。如验证器中已有此账号，请先删除。',
  },
  'twoFactor.qrCode': {
    en: 'QR code for the authenticator app. You can also enter the key next to it manually.',
    zh: '身份验证器二维码，也可手动输入旁边的密钥',
  },
  'twoFactor.over': {
    en: 'Verification timed out after five minutes. Log in again.',
    zh: '验证超时（5 分钟），请重新登录。',
  },
  'twoFactor.back': { en: 'Use another account', zh: '切换账号' },
  'twoFactor.code': { en: '6-digit verification code', zh: '6 位动态验证码' },
  'twoFactor.codeNeeded': { en: 'Enter the 6-digit code', zh: '请输入 6 位动态验证码' },
  'twoFactor.finish': { en: 'Log in', zh: '登录' },
  'twoFactor.passkey': { en: 'Use a passkey', zh: '使用通行密钥' },

  'demo.intro': {
    en: 'This is a demo site. Choose a role to log in without a password.',
    zh: '这是演示站点。选择一个角色即可登录，无需密码。',
  },
  'demo.approvals': {
    en: 'To try a two-person approval, request it as Operations, then approve it as Duty manager.',
    zh: '体验双人审批：先以“运维”身份提交申请，再以“值班主任”身份批准。',
  },
  'demo.useFirstCode': { en: 'Create an account with the setup code', zh: '使用一次性初始化码创建账号' },
  'demo.usePassword': { en: 'Log in with a password', zh: '使用密码登录' },
  'demo.back': { en: 'Use a demo account', zh: '使用演示账号' },

  'login.way.password': { en: 'Back to login', zh: '返回登录' },
  'login.way.enrolment': { en: 'New account or lost phone?', zh: '新账号或手机丢失？' },
  'login.way.founder': { en: 'I have a founder’s code', zh: '我有初始管理员代码' },
  'first.founderCode': { en: 'Founder’s code', zh: '初始管理员代码' },
  'first.founderIntro': {
    en: 'Enter the code that the setup has shown to the installer. Each founder must be a different person.',
    zh: '请输入安装向导向安装人员显示的代码。每位初始管理员必须是不同的人。',
  },
  'enrolment.intro': {
    en: 'Ask a security administrator for an enrolment code. You then choose a password and set up your authenticator app.',
    zh: '请向安全管理员索取激活码，然后自行设置密码并绑定身份验证器。',
  },
  'enrolment.code': { en: 'Enrolment code', zh: '激活码' },
  'enrolment.password': { en: 'New password', zh: '新密码' },
  'enrolment.passwordHelp': {
    en: 'At least 12 characters. Leave it blank if you use your hospital account.',
    zh: '至少 12 个字符。使用医院统一账号的请留空。',
  },
  'enrolment.nowLogIn': {
    en: 'Code accepted. Now log in with your hospital account.',
    zh: '激活成功，请使用医院统一账号登录。',
  },
} satisfies TextTable;

export const hints = defineHints('loginApi', {
  demoAccount: { en: 'Choose one of the demo accounts.', zh: '请选择一个演示账号。' },
  username: { en: 'Enter your username.', zh: '请填写用户名。' },
  password: { en: 'Enter your password.', zh: '请填写密码。' },
  redirectQuery: {
    en: 'Send the query string of the redirect URL, starting with "?".',
    zh: '请提交回调地址中以“?”开头的查询字符串。',
  },
  authenticatorCode: {
    en: 'Enter the six-digit code from your authenticator app.',
    zh: '请输入身份验证器中的 6 位动态验证码。',
  },
  webAuthnResponse: {
    en: 'Send the WebAuthn response from the browser.',
    zh: '请提交浏览器返回的 WebAuthn 响应。',
  },
  currentPassword: { en: 'Enter your current password.', zh: '请填写当前密码。' },
  passkeyName: { en: 'Enter a name for the passkey.', zh: '请为通行密钥命名。' },
  passkeyId: { en: "Enter the ID of one of the account's passkeys.", zh: '请填写该账号的通行密钥编号。' },
  setupCode: {
    en: 'Enter the one-time code that the console has shown.',
    zh: '请填写控制台显示的一次性代码。',
  },
  enrolmentCode: {
    en: 'Enter the enrolment code that the security administrator gave you.',
    zh: '请填写安全管理员提供的激活码。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
