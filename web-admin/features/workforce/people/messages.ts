/** Texts for the list of people, a person's page and the import of agents. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.people': {
    en: 'Add or import agents and staff, and manage their accounts.',
    zh: '新增或导入坐席和员工，管理其账号。',
  },
  'nav.people': { en: 'People', zh: '人员' },
  'people.search': { en: 'Name, ID, department or status', zh: '姓名、工号、科室或状态' },
  'people.all': { en: 'All people', zh: '全部人员' },
  'people.notFound': {
    en: 'This person has left, or you may not see their account.',
    zh: '此人已离职，或您无权查看其账号。',
  },
  'people.account': { en: 'Account', zh: '账号' },
  'people.noAccount': { en: 'No account, and so no workspace in the panel', zh: '没有账号，无法使用工作台' },
  'people.noAgent': { en: 'Takes no calls', zh: '不接听来电' },
  'people.takesCalls': { en: 'Takes calls', zh: '接听来电' },
  'people.phone': { en: 'Phone', zh: '话机' },
  'people.usualSeat': { en: 'Usual extension', zh: '常用分机' },
  'people.loggedInAt': { en: 'Logged in at', zh: '当前签入' },
  'people.reachable': { en: 'Registered', zh: '已注册' },
  'people.nameHelp': {
    en: 'Without it, the agent logs in only at a phone',
    zh: '留空则只能在话机上签入，不能使用工作台',
  },
  'people.linksTo': { en: 'Links the existing account of {name}', zh: '将关联 {name} 的现有账号' },
  'people.visibleDepartments': { en: 'Visible departments', zh: '可查看的科室' },
  'people.addDepartments': { en: 'Add to departments', zh: '加入科室' },
  'people.setDepartments': { en: 'Move to departments', zh: '调整科室' },
  'people.addSkills': { en: 'Add skills', zh: '添加技能' },
  'people.agentsOnly': {
    en: 'The accounts keep their visible departments until a security administrator changes them.',
    zh: '账号可查看的科室不变，须由安全管理员另行调整。',
  },
  'people.newSlips': { en: 'New enrolment slips', zh: '重发激活条' },
  'people.newSlipsHelp': {
    en: 'For agents who have not enrolled. Their earlier slips stop working.',
    zh: '适用于尚未激活的坐席。其原有的激活条和确认条随即失效。',
  },
  'people.leave': { en: 'Offboard', zh: '办理离职' },
  'people.leaveSure': { en: 'Offboard {name}?', zh: '确定为 {name} 办理离职？' },
  'people.leave.both': {
    en: 'Disables the account, and permanently deletes the agent with its PIN and licences. Call records stay, and a call in progress continues.',
    zh: '将停用账号，并永久删除坐席及其签入密码和证书。通话记录保留，进行中的通话不受影响。',
  },
  'people.leave.agent': {
    en: 'Disables the account, and permanently deletes the agent with its PIN and licences. If the account has a role besides Agent, ask a security administrator to disable it.',
    zh: '将停用账号，并永久删除坐席及其签入密码和证书。账号如兼有坐席以外的角色，须请安全管理员停用。',
  },
  'people.import': { en: 'Import agents', zh: '导入坐席' },
  'people.import.all': {
    en: 'One row gives a person an agent ID, an account and a phone. Only the ID, name and department are required. The username defaults to the ID.',
    zh: '每行一人，同时建立坐席、账号和话机。只有工号、姓名和科室必填，用户名默认为工号。',
  },
  'people.import.accounts': {
    en: 'Your role imports the accounts. An operator then imports the same sheet for the agents and phones.',
    zh: '您的角色只能导入账号。之后请运维人员导入同一张表，以建立坐席和话机。',
  },
  'people.import.agents': {
    en: 'Your role imports the agents. A security administrator then creates their accounts.',
    zh: '您的角色只能导入坐席，账号随后由安全管理员创建。',
  },
  'people.withoutAccount': {
    en: 'Agents who cannot log in to the panel yet: {count}. A security administrator has a to-do to create their accounts.',
    zh: '有 {count} 名坐席还不能登录工作台：账号须由安全管理员创建，已列入其待办。',
  },
  'people.withoutAccount.todo': { en: 'Create the accounts of new agents', zh: '为新坐席创建账号' },
  'people.withoutAgent': {
    en: 'New accounts that cannot take calls yet: {count}. An operator has a to-do to import the same sheet, so pass it on.',
    zh: '有 {count} 个新账号还不能接听来电：须由运维人员导入同一张表，已列入其待办。请将表格转交运维人员。',
  },
  'people.withoutAgent.todo': {
    en: 'New accounts without an agent: import the security administrator’s sheet',
    zh: '新账号缺少工号：请导入安全管理员所用的表格',
  },
  'people.createAccounts': { en: 'Create accounts', zh: '创建账号' },
  'people.createAccountsHelp': {
    en: 'Select only people whom you know to work in these departments. Each gets an agent’s account and an enrolment slip.',
    zh: '请只勾选您确知在相应科室工作的人员。系统将为每人创建坐席账号并生成激活条。',
  },
  'people.createsAccount': { en: 'Create account', zh: '创建账号' },
  'personState.notEnrolled': { en: 'Not enrolled', zh: '待激活' },
  'personState.notEnrolled.next': {
    en: 'The owner has not used the enrolment code. If it is lost or older than 72 hours, a security administrator chooses Reset.',
    zh: '本人尚未使用激活码。如已遗失或超过 72 小时，请由安全管理员点击“重置”。',
  },
  'personState.unconfirmed': { en: 'Awaiting confirmation', zh: '待确认' },
  'personState.unconfirmed.next': {
    en: 'Two people must confirm this account under Approvals.',
    zh: '须由两人在“审批”页确认此账号。',
  },
  'personState.pinRemains': { en: 'Disabled, but the PIN works', zh: '已停用，仍可签入话机' },
  'personState.pinRemains.next': {
    en: 'If this person has left, an operator or supervisor must choose Offboard.',
    zh: '如此人已离职，请由运维或主管点击“办理离职”。',
  },
  'personState.noAgent': { en: 'No agent ID', zh: '缺少工号' },
  'personState.noAgent.next': {
    en: 'This account cannot take calls. Have an operator add an agent with its username, or offboard the person.',
    zh: '此账号无法接听来电。请由运维新增坐席并填写此用户名，或为其办理离职。',
  },
  'personState.noAccount': { en: 'Account not created', zh: '账号未创建' },
  'personState.noAccount.next': {
    en: 'A security administrator creates the account with Edit. A directory account appears at its first login.',
    zh: '请由安全管理员点击“编辑”创建账号。统一身份认证的账号在首次登录时自动创建。',
  },
  'personState.disabled': { en: 'Disabled', zh: '已停用' },
  'personState.disabled.next': {
    en: 'If this person returns, enable the account with Edit.',
    zh: '如此人返岗，请点击“编辑”重新启用账号。',
  },
  'personState.active': { en: 'Active', zh: '在职' },
} satisfies TextTable;

export const hints = defineHints('peopleApi', {
  personIdTaken: {
    en: 'This agent ID belongs to {name}. Use another, or rename the person on their page first.',
    zh: '此工号属于 {name}。请换一个工号，或先在其人员页修改姓名。',
  },
  personNameTaken: {
    en: 'This username belongs to another person. Enter a different one.',
    zh: '此用户名属于另一个人，请另填一个。',
  },
  personHasAccount: {
    en: 'This agent has the username {name}. Leave the cell empty, or change it on the person’s page.',
    zh: '此坐席的用户名是 {name}。请留空，或在其人员页修改。',
  },
  personHasLeft: {
    en: 'This account is disabled. Remove the row, or enable the account on the person’s page.',
    zh: '此账号已停用。请删除该行，或在其人员页重新启用。',
  },
  personPhoneUnknown: {
    en: 'Enter an existing extension. Only an operator adds phones.',
    zh: '请填写已有的分机。只有运维人员可以新增话机。',
  },
  personPhoneDiffers: {
    en: 'This extension has another device. Leave the cell empty, or change it on the Phones page.',
    zh: '此分机登记的设备与此不同。请留空，或在话机页修改。',
  },
  personList: { en: 'Select 1 to 200 agents.', zh: '请勾选 1 至 200 名坐席。' },
  personNameInvalid: {
    en: 'The username of {name} cannot be used for an account. Leave this person out, and have an operator correct it.',
    zh: '{name} 的用户名不能用于账号。请先取消勾选此人，并请运维人员修改其用户名。',
  },
  personPhoneNeeded: { en: 'Enter the extension of this device.', zh: '请填写此设备的分机号。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
