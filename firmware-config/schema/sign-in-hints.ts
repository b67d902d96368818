/** Validation hints for LDAP and OpenID Connect. */
import { defineHints } from '#cluster/base/text-table.js';

export const signInHints = defineHints('signIn', {
  readerDn: {
    en: 'Enter the DN of the bind account used to search for users, such as ou=people,dc=hospital,dc=example.',
    zh: '请填写查询账号的 DN，例如 cn=wardline,dc=hospital,dc=example。',
  },
  userBaseDn: {
    en: 'Enter the DN of the search base for users, such as ou=people,dc=hospital,dc=example.',
    zh: '请填写用户所在的 DN，例如 ou=people,dc=hospital,dc=example。',
  },
  groupDn: {
    en: 'Enter the DN of a group, such as ou=people,dc=hospital,dc=example.',
    zh: '请填写组的 DN，例如 cn=nurses,dc=hospital,dc=example。',
  },
  department: {
    en: 'Enter an ID for a department using a-z, 0-9 and "-", starting with a letter.',
    zh: '请从列表中选择科室。',
  },
  attribute: { en: 'Enter an attribute name, such as {name}.', zh: '请填写属性名，例如 {name}。' },
  claim: { en: 'Enter a claim name, such as {name}.', zh: '请填写声明名称，例如 {name}。' },
  groups: { en: 'List the groups whose members may sign in.', zh: '请添加允许登录的组。' },
  claimedGroup: {
    en: 'Enter the group exactly as it appears in the claim.',
    zh: '请填写组名，须与声明中的值完全一致。',
  },
  separateRoles: {
    en: 'Assign the roles to different groups that have no members in common.',
    zh: '这些角色不能兼任，请分配给成员互不重叠的不同组。',
  },
  oneEntry: { en: 'List all roles of a group in one entry.', zh: '同一个组的角色请填写在同一行。' },
  server: {
    en: 'Enter a URL such as ldaps://dc1.hospital.example.',
    zh: '请填写形如 ldaps://dc1.hospital.example 的地址。',
  },
  servers: { en: 'List one to four directory servers.', zh: '请填写 1 至 4 台目录服务器。' },
  issuer: {
    en: 'Enter the issuer exactly as in its discovery document, starting with https://.',
    zh: '请填写以 https:// 开头的颁发者地址，须与发现文档中的完全一致。',
  },
  clientId: {
    en: 'Enter the client ID registered for the panel at the provider.',
    zh: '请填写在提供方为管理面板登记的客户端 ID。',
  },
  scope: {
    en: 'Enter space-separated scopes, starting with "openid".',
    zh: '请填写以 openid 开头、用空格分隔的授权范围。',
  },
  names: { en: "Enter the login button's text in both languages.", zh: '请填写登录按钮的中英文名称。' },
  secret: {
    en: 'Enter the password or secret. The saved one is never reused.',
    zh: '请填写密码或密钥，系统不会沿用已保存的值。',
  },
  ca: { en: "Add the certificate of the server's root authority.", zh: '请添加该服务器的根 CA 证书。' },
  unreachable: {
    en: 'Check the address and the CA certificate. {server} failed the test: {problem}',
    zh: '请检查地址和 CA 证书。{server} 未通过测试：{problem}',
  },
  refused: {
    en: 'The server refused the account or its secret. Check both.',
    zh: '服务器拒绝了该账号或其密码（密钥），请核对两者。',
  },
  missingEntry: {
    en: 'The reader account finds no such entry. Check the DN.',
    zh: '查询账号找不到该条目，请核对 DN。',
  },
  testUser: {
    en: 'Enter the login name of an enabled, direct member of one of the groups, and check the attributes.',
    zh: '请填写直接属于上述任一组且未停用的用户的登录名，并核对各属性名。',
  },
  redirect: {
    en: "Register {url} as the client's redirect URI.",
    zh: '请在提供方将 {url} 登记为该客户端的重定向 URI。',
  },
});
