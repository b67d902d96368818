/** Phones and trunks: Chinese translations of the validation hints. */
export const PHONES_FIXES: Readonly<Record<string, string>> = {
  'Enter 8 to 64 letters, digits, ".", "_" and "-", or leave it empty to generate one.':
    '密码须为 8 至 64 个字母、数字、“.”“_”或“-”；留空则自动生成。',
  'Enter the 12 hex digits of the MAC address, such as 805ec0123456.':
    '请填写 MAC 地址的 12 位十六进制数字，如 805ec0123456。',
  'Enter 32 lower-case hex digits.': '请填写 32 位小写十六进制数字。',
  'Enter the http:// or https:// address of the CA certificate, or leave it empty.':
    '请填写 CA 证书的 http:// 或 https:// 地址，或留空。',
  "Enter the phone's address as an IPv4 address such as 10.77.0.1.": '请填写话机的 IPv4 地址，如 10.77.0.1。',
  'Enter an address, or a network of at most 2^24 addresses such as 203.0.113.0/28.':
    '请填写 IP 地址，或不大于 /8 的网段，如 203.0.113.0/28。',
  'List 1 to 256 networks from which phones send RTP, or omit the field.':
    '请填写 1 至 256 个话机网段，或留空。',
  'List 1 to 256 networks from which the carrier sends RTP, or omit the field.':
    '请填写 1 至 256 个运营商媒体网段，或留空。',
  'List 1 to 256 networks whose devices send RTP from another address or port than their SDP gives, or omit the field.':
    '请填写 1 至 256 个网段，或留空。',
  'List at least one source address of the carrier.': '请至少填写一个运营商的源地址。',
  'List at most 2000 seats.': '最多 2000 部话机。',
  'List at most 64 trunks.': '最多 64 条中继。',
  "Enter the carrier's IP address or host name.": '请填写运营商的 IP 地址或域名。',
  'Enter a port from 1 to 65535.': '请填写 1 至 65535 之间的端口。',
  'Enter the user name assigned by the carrier, using letters, digits, ".", "_" and "-"; it may start with "+".':
    '请填写运营商分配的用户名，可用字母、数字、“.”“_”和“-”，可以“+”开头。',
  'Enter the password assigned by the carrier, of at most 1024 characters.':
    '请填写运营商分配的密码，最多 1024 个字符。',
  'Enter a normalised number such as *.': '请填写规范格式的号码，如 $1。',
  'Use "e164" for numbers such as +861088880000, "national" for 01088880000.':
    '+861088880000 格式请选 e164，01088880000 格式请选 national。',
  'Specify the external fallback for unanswered emergency calls: {"trunkIds", "number"}.':
    '请指定急救来电无人接听时转接的外部号码和中继。',
  'Enter another host, port, transport or user name.': '已有相同的中继，请更改地址、端口、传输协议或用户名。',
  'Add it, or set "kind": "static".': '注册型中继必须填写此项；否则请改为 IP 对接。',
  'Remove "*" from one entry in the loop.': '形成了循环，请清除其中一项的“$1”。',
  'Write *.': '请写作 $1。',
  'Use TLS and SRTP, or turn off the encryption policy.': '请改用 TLS 和 SRTP，或关闭强制加密。',
  'Remove the trunk from the outbound rules on the Routing page first.':
    '请先在“路由”页的外呼规则中移除该中继。',
  'Remove the trunk from the external emergency route first.':
    '请先在“网络与策略”的外部急救号码所用中继中移除该中继。',
  'Remove the trunks, or do not decline the number.': '请清空所用中继，或取消“不使用外部号码”。',
  'List the networks to admit.': '请列出要放行的地址或网段。',
  'Edit or delete its backup trunk first.': '请先修改或删除它的备用中继。',
  'Provide the text of a CSV file.': '请提供 CSV 文件的内容。',
  'Save the file as CSV, with a header line and 1 to * further lines.':
    '请将文件保存为 CSV：首行为列名，其后 1 至 $1 行，每行的列数不多于首行。',
  'Enter {"phones": true or false, "trunks": true or false}.':
    '请分别指定话机（phones）和中继（trunks）是否必须加密。',
  'Enter a file name.': '请填写文件名。',
  'Choose a file that was exported from the Settings page.': '请选择从“设置”页导出的文件。',
};
