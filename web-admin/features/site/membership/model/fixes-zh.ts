/** Setting up and adding nodes: Chinese translations of the validation hints. */
export const MEMBERSHIP_FIXES: Readonly<Record<string, string>> = {
  'Choose the purpose of the machine.': '请选择主机用途。',
  'Use 1 to 8 characters from a-z and 0-9, starting with a letter.':
    '名称为 1 至 8 位，只能用 a-z 和 0-9，以字母开头。',
  "Enter the location's subnet in CIDR notation, such as 10.77.0.0/24.":
    '请以 CIDR 格式填写子网，如 10.77.0.0/24。',
  'Use the ID of a join token.': '请使用加入令牌的编号。',
  'Enter the verification words.': '请填写校验词。',
  'Enter an unused address.': '请填写未被占用的地址。',
  'Use a unique name for each node.': '每台主机的名称不能重复。',
  'Enter an address within the subnet of "*".': '请填写站点“$1”子网内的地址。',
  'Enter an address within the subnet.': '请填写子网内的地址。',
  'Use a separate subnet for each location.': '每个站点须使用独立的子网。',
  'Add nodes in this order: the partner, a DR node, a second DR node, the witness.':
    '请按此顺序添加节点：对端节点、灾备节点、第二个灾备节点、仲裁节点。',
  "Enter the time server's IP address or host name.": '请填写时间服务器的 IP 地址或域名。',
  'Enter the names of two different key custodians.': '请填写两名不同的密钥保管人。',
  'Enter a PIN of 8 to 128 characters.': 'PIN 须为 8 至 128 位。',
  'Remove the address from that machine, or choose another address on every node.':
    '该地址已被其他主机占用，请释放或改用其他地址。',
  'Run "swapoff -a" and remove swap from /etc/fstab.': '请运行“swapoff -a”，并从 /etc/fstab 中删除交换分区。',
  "Enter the node's fixed address as an IPv4 address such as 10.77.0.1.": '请填写 IPv4 地址，如 10.77.0.1。',
  "Enter the node's home service address as an IPv4 address such as 10.77.0.1.":
    '请填写 IPv4 地址，如 10.77.0.1。',
  "Enter the location's gateway as an IPv4 address such as 10.77.0.1.": '请填写 IPv4 地址，如 10.77.0.1。',
  "Enter the node's public address as an IPv4 address such as 10.77.0.1.": '请填写 IPv4 地址，如 10.77.0.1。',
};
