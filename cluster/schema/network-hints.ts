/** The validation hints of a machine's network settings. */
import { defineHints } from '../base/text-table.js';

export const networkHints = defineHints('network', {
  networkInterface: {
    en: 'Enter the ports and the address of the interface.',
    zh: '请填写该接口的网口和地址。',
  },
  networkPorts: {
    en: 'Choose one port, or up to four for a bond.',
    zh: '请选择一个网口；做链路聚合时最多选择四个。',
  },
  networkKnownPorts: {
    en: "Choose from this machine's ports: {ports}.",
    zh: '请从本机的网口中选择：{ports}。',
  },
  networkBondMode: {
    en: 'Choose "active-backup", or "802.3ad" if the switch uses LACP.',
    zh: '请选择 "active-backup"（主备）；交换机启用 LACP 时选择 "802.3ad"。',
  },
  networkVlan: {
    en: 'Enter a VLAN ID from 1 to 4094, or none for untagged frames.',
    zh: '请填写 1 至 4094 的 VLAN ID；不打标签时留空。',
  },
  networkAddress: {
    en: 'Enter a host address with its prefix length, such as 10.20.0.11/24.',
    zh: '请填写带前缀长度的主机地址，例如 10.20.0.11/24。',
  },
  networkGateway: {
    en: "Enter the IPv4 address of the router in this interface's subnet.",
    zh: '请填写该接口所在子网的网关 IPv4 地址。',
  },
  networkList: {
    en: 'Enter up to 16 IPv4 addresses or networks, such as 10.30.0.5 or 10.30.0.0/24.',
    zh: '请填写 IPv4 地址或网段，最多 16 个，例如 10.30.0.5 或 10.30.0.0/24。',
  },
  networkSharedPorts: {
    en: 'Use other ports than the service interface, or the same ports with another VLAN.',
    zh: '请使用业务接口以外的网口，或使用完全相同的网口并指定另一个 VLAN。',
  },
  networkSharedBond: {
    en: 'Choose the bond mode of the service interface.',
    zh: '请选择与业务接口相同的聚合模式。',
  },
  networkOwnSubnet: {
    en: "Enter a network that overlaps none of the site's service subnets.",
    zh: '请填写与各站点业务子网均不重叠的网段。',
  },
  networkMemberAddress: {
    en: 'Keep {address}. For another address, use Settings → IP addresses.',
    zh: '请保留 {address}。如需更换地址，请前往“设置 → IP 地址”。',
  },
  addressStillInUse: {
    en: 'Enter an unused address. To reuse this one, free it in one change and take it in the next.',
    zh: '请填写未被占用的地址。如需沿用此地址，请先通过一次变更将其释放，再在下一次变更中使用。',
  },
  subnetOfManagement: {
    en: 'Enter a subnet that overlaps no management network, or first change that on the Network page.',
    zh: '请填写与管理网段不重叠的子网，或先在“网络”页修改管理接口。',
  },
  networkNeedsService: { en: 'Configure the service interface too.', zh: '请同时配置业务接口。' },
  networkUnmanaged: {
    en: "Leave this out, and configure interfaces and DNS with this machine's own Debian tools.",
    zh: '请去掉此项，并使用该机器自身的 Debian 工具配置接口和 DNS。',
  },
  lineFields: { en: "Enter the line's port and address.", zh: '请填写专线的网口和地址。' },
  linePort: {
    en: 'Enter the name of a port or bond as Settings → Network shows it, such as eno2.',
    zh: '请填写“设置 → 网络”中显示的网口或聚合口名称，例如 eno2。',
  },
  lineAddress: {
    en: 'Enter the address that the carrier has assigned to the hospital. No other machine may use it.',
    zh: '请填写运营商分配给医院的地址，该地址不能被其他设备占用。',
  },
  linePublicAddress: {
    en: 'Enter the IPv4 address that the carrier sees, or none if there is no NAT.',
    zh: '请填写运营商看到的 IPv4 地址；没有 NAT 时留空。',
  },
  lineLocation: { en: 'Choose the site at which the cable ends.', zh: '请选择专线接入的站点。' },
  lineTransport: { en: 'Choose UDP, or remove the dedicated line.', zh: '请选择 UDP，或取消专线设置。' },
  lineShared: {
    en: 'Give trunks that share a line the same port, VLAN, addresses and gateway.',
    zh: '共用一条专线的中继，其网口、VLAN、地址和网关必须相同。',
  },
  lineNetworks: {
    en: "List only the carrier's own networks. They must not overlap those of the nodes, the phones or a trunk that is not on this line.",
    zh: '请只填写运营商自己的网段，不能与节点、话机或不在此专线上的中继的网段重叠。',
  },
  lineRtpRange: {
    en: "Reduce the site's RTP range to at most 20,000 ports.",
    zh: '请将站点的 RTP 端口范围缩小到 20000 个以内。',
  },
  dnsServers: {
    en: 'Enter the IPv4 addresses of up to three DNS servers.',
    zh: '请填写 DNS 服务器的 IPv4 地址，最多三个。',
  },
  timeServers: {
    en: 'Enter the host names or IPv4 addresses of up to four NTP servers.',
    zh: '请填写 NTP 服务器的主机名或 IPv4 地址，最多四个。',
  },
  openings: { en: 'Enter up to 16 firewall openings.', zh: '最多填写 16 条防火墙放行规则。' },
  openingName: {
    en: 'Name the purpose in up to 32 letters, digits and spaces, such as Zabbix agent.',
    zh: '请填写用途，最多 32 个汉字、字母、数字或空格，例如 Zabbix agent。',
  },
  openingProtocol: { en: 'Choose TCP or UDP.', zh: '请选择 TCP 或 UDP。' },
  openingReserved: {
    en: "Choose another port. Wardline's own ports cannot be opened, except the panel's.",
    zh: '请改用其他端口。除管理面板端口外，Wardline 自用的端口不能放行。',
  },
});
