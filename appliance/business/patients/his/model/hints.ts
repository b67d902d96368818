/** The validation hints of the HIS interface service. */
import { defineHints } from '#cluster/base/text-table.js';

export const hisHints = defineHints('his', {
  sendersCa: {
    en: "Paste the CA that signs the senders' certificates.",
    zh: '请粘贴签发发送方证书的 CA 证书。',
  },
  phoneNumber: {
    en: 'Enter a mobile number, or a number with its area code.',
    zh: '请填写手机号，或带区号的固定电话。',
  },
  nameOnCard: { en: 'Enter the name as it is on the ID card.', zh: '请填写身份证上的姓名。' },
  idNumber: { en: 'Read the 18 characters back to the caller.', zh: '请与来电人核对 18 位身份证号。' },
  rightPatient: { en: "Enter the hospital's ID of the right patient.", zh: '请填写正确患者的院内患者 ID。' },
  discardMessage: {
    en: 'Discard the message, and have it sent again.',
    zh: '请丢弃此消息，并让对方系统重新发送。',
  },
  correctCause: {
    en: 'Correct the cause that the list shows, or open the message again to resolve it.',
    zh: '请排除列表中显示的原因，或重新打开消息进行核对。',
  },
  secondPerson: {
    en: 'After a replay, a duty manager or compliance officer who has not loaded the file approves it under “Bulk load”.',
    zh: '重新处理后，须由导入人以外的值班主任或合规专员在“批量导入”中审批。',
  },
  severalPatients: {
    en: 'A message with several patients can only be replayed.',
    zh: '涉及多位患者的消息只能重新处理。',
  },
  xpathWithoutPrefixes: {
    en: 'Enter an XPath 1.0 expression without namespace prefixes.',
    zh: '请填写有效的 XPath 1.0 表达式，不要带命名空间前缀。',
  },
  jsonPath: {
    en: 'Enter a JSONPath such as $.data[*] or $.name.',
    zh: '请填写 JSONPath，例如 $.data[*] 或 $.name。',
  },
  jsonTemplate: {
    en: 'Enter valid JSON with every placeholder inside double quotes.',
    zh: '请填写格式正确的 JSON，占位符须写在双引号内。',
  },
  oneSelect: {
    en: 'Enter one SELECT that only reads, without a semicolon or comments, and with no quotes around a placeholder.',
    zh: '请填写一条只读的 SELECT 语句，不含分号和注释，占位符两侧不加引号。',
  },
  insertPlaceholder: {
    en: 'Insert one of these placeholders: {placeholders}.',
    zh: '请插入以下占位符之一：{placeholders}。',
  },
  repeatKey: {
    en: "Map the HIS's patient ID as the answer states it. A query may instead map both the ID card number and the name.",
    zh: '请映射响应中的院内患者 ID；查询类服务也可以改为同时映射患者身份证号和患者姓名。',
  },
  keyInCondition: {
    en: 'Use the placeholder only after FROM, and select the column that holds the key.',
    zh: '占位符只能用在 FROM 之后，请直接查询保存该标识的列。',
  },
  repeatPatientId: {
    en: 'Add patientId to the results, and have the service state whose data it returns.',
    zh: '请在返回字段中加入 patientId，并让对方服务在响应中注明数据属于哪位患者。',
  },
  codeOnce: { en: 'Give each code only one meaning.', zh: '每个代码只能对应一种含义。' },
  pushToken: {
    en: 'Enter at least 20 random letters and digits, and give them to the sender.',
    zh: '请填写至少 20 位随机字母和数字，并告知推送方。',
  },
  wellFormedXml: {
    en: 'Enter well-formed XML without a DOCTYPE.',
    zh: '请填写格式正确的 XML，不能含 DOCTYPE。',
  },
  allowedPlaceholders: {
    en: 'Use only these placeholders: {placeholders}.',
    zh: '只能使用以下占位符：{placeholders}。',
  },
  insertMessage: {
    en: 'Insert {{message}} or {{messageXml}}.',
    zh: '请插入 {{message}} 或 {{messageXml}}。',
  },
  fewerChanges: { en: 'Add or change a few operations at a time.', zh: '请分批新增或修改服务。' },
  operationOnce: { en: 'List each operation at most once.', zh: '每个服务只能添加一次。' },
  connectionTest: {
    en: 'Add the connection test, with a query that changes nothing.',
    zh: '请添加“连接测试”服务，并使用不会修改数据的查询。',
  },
  pathWithoutParent: { en: 'Enter a path without "..".', zh: '请填写不含“..”的路径。' },
  operationForUse: {
    en: 'Add an operation for each use, or remove the use.',
    zh: '请为每种用途添加对应的服务，或去掉该用途。',
  },
  pemWithoutPassphrase: {
    en: 'Paste it in PEM format, without a passphrase.',
    zh: '请粘贴 PEM 格式的内容，且不能带口令。',
  },
  privateKey: { en: 'Paste the private key of the certificate.', zh: '请粘贴与该证书配对的私钥。' },
  removeUse: { en: 'Remove this use.', zh: '只有 FHIR 接口能获取出院和就诊记录，请去掉该用途。' },
  sharedUse: {
    en: 'Remove the use from one of the two interfaces.',
    zh: '该用途已由另一个接口承担，请从其中一个接口去掉。',
  },
  anotherPort: { en: 'Choose another port.', zh: '该端口已被其他接口使用，请换一个。' },
  direction: {
    en: 'Configure inbound or outbound messages, or both.',
    zh: '请至少开启“接收消息”或“发送消息”之一。',
  },
  listenerCertificate: {
    en: 'A TLS listener needs a certificate and its key.',
    zh: '以 TLS 接收消息需要填写本系统的证书和私钥。',
  },
});
