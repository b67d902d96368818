/**
 * Renders a node's packet filter. The file replaces Wardline's own table in one transaction and touches no other, so it
 * can be reloaded at any time during calls.
 *
 * Service addresses are filtered statelessly (continuity rule 8). After a takeover, packets of calls that began on the
 * partner arrive mid-stream, and segments of the partner's TCP connections must be answered with RST, or a phone waits
 * minutes before it reconnects. Pure.
 */
import { lastEpochRaftPort } from '#cluster/base/epoch-ports.js';
import { TONE_ADDRESS } from '#cluster/base/tone-address.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import type { NetworkSettings } from '#cluster/schema/network.js';
import { networkAddressOf } from '../derive/ipv4.js';
import { isReservedPort, NO_NETWORK_SETTINGS, withoutPrefix } from '../derive/network.js';
import { hostFiles } from '../paths/host-files.js';
import type { NodeConfig } from '../schema/node.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { mediaNetworksOf } from '../derive/media-networks.js';
import { findPartner, getHost, getNode, hostsOf, type Site } from '../derive/site-nodes.js';
import { findVault, vaultsOf } from '../derive/vaults.js';
import { planServices } from '../services/plan-services.js';
import { raftLoopback } from '../services/rqlited-arguments.js';

/** Path of the file on a node, from which the packet filter unit loads it. */
export function nftablesPath(node: NodeConfig): string {
  return `${node.paths.config}/nftables.conf`;
}

/** The file in which the host service keeps the media networks that were last set at run time. */
export function mediaSourcesPath(node: NodeConfig): string {
  return `${hostFiles(node).folder}/media-sources.nft`;
}

/** Renders the commands that replace the media networks, in one transaction. */
export function renderMediaSources(networks: readonly string[]): string {
  const set = 'inet wardline media-sources';
  return `flush set ${set}\nadd element ${set} { ${networks.join(', ')} }\n`;
}

/** It exists while services that have not been restarted since a removal still know the removed machine. */
export function removedAddressesPath(node: NodeConfig): string {
  return `${hostFiles(node).runFolder}/removed.nft`;
}

/** Renders the commands that drop packets from these addresses. Calls on one that this node holds still pass. */
export function renderRemovedAddresses(addresses: readonly string[]): string {
  return addresses
    .flatMap((address) =>
      ['removed', 'service'].map((set) => `add element inet wardline ${set} { ${address} }\n`),
    )
    .join('');
}

/** The rules precede those for established connections. The host service's port tells the machine of its revocation. */
function removedRules({ ports }: Site): string[] {
  return [
    '    ip saddr @removed meta l4proto != tcp drop',
    `    ip saddr @removed tcp dport != ${String(ports.host)} drop`,
  ];
}

function addressSet(name: string, addresses: readonly string[]): string[] {
  // nft rejects an empty list.
  const elements = addresses.length === 0 ? [] : [`    elements = { ${addresses.join(', ')} }`];
  return [`  set ${name} {`, '    type ipv4_addr', ...elements, '  }'];
}

/** The service addresses that this node holds or may take over. */
function serviceAddresses(site: Site, node: NodeConfig): string[] {
  const homeNodes = [getNode(site, node.nodeId), findPartner(site, node.nodeId)];
  return homeNodes.flatMap((homeNode) => homeNode?.serviceAddress ?? []);
}

/** The addresses of all other nodes in the site config, each of which has a replica of the store. */
function voters(site: Site, node: NodeConfig): string[] {
  return site.nodes.filter((other) => other.id !== node.nodeId).map((other) => other.address);
}

/** Whether the service address is also the machine's own, which carries SSH, the store and outgoing connections. */
function hasOneAddress(site: Site, node: NodeConfig): boolean {
  const { address, serviceAddress } = getNode(site, node.nodeId);
  return address === serviceAddress;
}

function rtpPorts({ rtp }: Site): string {
  return `${String(rtp.portMin)}-${String(rtp.portMax)}`;
}

function untrackedChains(site: Site, node: NodeConfig): string[] {
  const only = (port: 'dport' | 'sport'): string =>
    hasOneAddress(site, node) ? ` udp ${port} { ${String(site.ports.sip)}, ${rtpPorts(site)} }` : '';
  return [
    '  # Service addresses bypass connection tracking, so call packets cannot be dropped by a full tracking table or by',
    '  # the empty table of a node that has just taken over.',
    '  chain untracked-in {',
    '    type filter hook prerouting priority raw; policy accept;',
    `    ip daddr @service${only('dport')} notrack`,
    '  }',
    '  chain untracked-out {',
    '    type filter hook output priority raw; policy accept;',
    `    ip saddr @service${only('sport')} notrack`,
    '  }',
  ];
}

/** ICMP is accepted by type, because an error about untracked traffic is not related to any connection. */
const ICMP = [
  '    # Accept ICMP errors: without "fragmentation needed", large SIP messages and TLS handshakes are lost on a WAN with a',
  '    # smaller MTU.',
  '    icmp type { destination-unreachable, time-exceeded, parameter-problem, echo-request, echo-reply } accept',
  '    icmpv6 type { destination-unreachable, packet-too-big, time-exceeded, parameter-problem, echo-request, echo-reply, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept',
];

function pairRules(site: Site, node: NodeConfig): string[] {
  const partner = findPartner(site, node.nodeId);
  if (partner === undefined) return [];
  const from = `    iifname "${node.interface}" ip saddr ${partner.address}`;
  return [
    '    # Only the partner is allowed: live state contains SRTP keys, and VRRP advertisements decide address ownership.',
    `${from} tcp dport { ${String(site.ports.redisLink)}, ${String(site.ports.callLink)}, ${String(site.ports.sipLink)} } accept`,
    "    # The beacons of the partner's node service.",
    `${from} udp dport ${String(site.ports.callLink)} accept`,
    '    # 112 is VRRP. Its name would need /etc/protocols, which a minimal Debian lacks.',
    `${from} ip protocol 112 accept`,
  ];
}

/**
 * SIP is accepted from anywhere, because it is authenticated and phones at the other location register here too. An HL7
 * listener checks the source address itself, because its sources change at run time.
 */
function callPorts(site: Site): { readonly udp: string; readonly tcp: string } {
  const { sip, sipTls, panel } = site.ports;
  const hl7 = `${String(HL7_PORTS.min)}-${String(HL7_PORTS.max)}`;
  return {
    udp: `udp dport ${String(sip)}`,
    tcp: `tcp dport { ${String(sip)}, ${String(sipTls)}, ${String(panel)}, ${hl7} }`,
  };
}

const ENDPOINT = 'ipv4_addr . inet_service';

/** A set whose elements packets add. By default it has one per flow, as the node service expects (cluster/health/media-flows.ts). */
function flowSet(name: string, type = `${ENDPOINT} . ${ENDPOINT}`, size = 8192): string[] {
  return [
    `  set ${name} {`,
    `    type ${type}`,
    '    flags dynamic, timeout',
    '    timeout 3s',
    `    size ${String(size)}`,
    '  }',
  ];
}

function mediaChain(networks: readonly string[]): string[] {
  const sample = (set: string): string =>
    `numgen random mod 5 0 update @${set} { ip saddr . udp sport . ip daddr . udp dport counter }`;
  return [
    '  set media-sources {',
    '    type ipv4_addr',
    '    flags interval',
    '    auto-merge',
    `    elements = { ${networks.join(', ')} }`,
    '  }',
    ...flowSet('media-admitted'),
    ...flowSet('media-dropped'),
    ...flowSet('media-senders', ENDPOINT),
    // It has room for every port of both service addresses, so that a sweep cannot fill it.
    ...flowSet('media-ports', ENDPOINT, 2 * 65_536),
    '  # rtpengine never reads a port again once 250 packets have waited there (ADR 12). A phone sends at most 100 a second.',
    "  # The limit for each sender comes first, so that one host cannot use up a call's share.",
    '  chain media-rate {',
    '    meta length > 1500 drop',
    '    update @media-senders { ip saddr . udp dport limit rate over 250/second burst 100 packets } drop',
    '    update @media-ports { ip daddr . udp dport limit rate over 400/second burst 120 packets } drop',
    '    accept',
    '  }',
    '  # One packet in five is counted, so that an alarm can name the source of rejected audio. Counting has its own',
    '  # rules, because a full set ends the rule that updates it.',
    '  chain media {',
    `    ip saddr @media-sources ${sample('media-admitted')}`,
    '    ip saddr @media-sources goto media-rate',
    `    ${sample('media-dropped')}`,
    '    drop',
    '  }',
  ];
}

/** Limits new connections to the public listener, because each TLS handshake costs CPU time. */
function publicRule({ ports }: Site): string {
  return `tcp dport ${String(ports.public)} limit rate 200/second burst 400 packets accept`;
}

/** The limit is lower, because the panel performs these handshakes. */
function partnerRule({ ports }: Site): string {
  return `tcp dport ${String(ports.partner)} limit rate 20/second burst 40 packets accept`;
}

function serviceChain(site: Site): string[] {
  const ports = callPorts(site);
  return [
    '  # Rules in this chain must not depend on connection state.',
    '  chain to-service {',
    `    udp dport ${rtpPorts(site)} goto media`,
    `    ${ports.udp} accept`,
    '    # Any segment other than an initial SYN belongs to a local connection or to one that the partner had. The kernel',
    '    # answers the latter with RST.',
    '    tcp flags & (syn | ack) != syn accept',
    `    ${ports.tcp} accept`,
    `    ${publicRule(site)}`,
    `    ${partnerRule(site)}`,
    '    drop',
    '  }',
  ];
}

function fullNodeRules(site: Site, node: NodeConfig): string[] {
  const { address } = getNode(site, node.nodeId);
  const ports = callPorts(site);
  return [
    `    ip daddr ${address} ${ports.udp} accept`,
    `    ip daddr ${address} ${ports.tcp} accept`,
    ...(hasOneAddress(site, node) ? [`    ip daddr ${address} ${publicRule(site)}`] : []),
    `    ip daddr ${address} ${partnerRule(site)}`,
    '    # The business processes signal new chat messages to each other.',
    `    ip saddr @voters udp dport ${String(site.ports.nodeLink)} accept`,
    ...pairRules(site, node),
  ];
}

/** Opens a vault's port to the full nodes and the other vault. */
function vaultRules(site: Site, hostId: string): string[] {
  if (findVault(site, hostId) === undefined) return [];
  const clients = [
    ...site.nodes.filter(({ role }) => role === 'full'),
    ...vaultsOf(site).map(({ hostId: id, address }) => ({ id, address })),
  ];
  const addresses = new Set(clients.filter(({ id }) => id !== hostId).map(({ address }) => address));
  if (addresses.size === 0) return [];
  return [`    ip saddr { ${[...addresses].join(', ')} } tcp dport ${String(site.ports.vault)} accept`];
}

/** The host service adds an address to this set while a join token for it is valid. */
export const JOINING_SET = 'joining';

/** The setup service adds the wizard's port to this set until the setup has ended. */
export const SETUP_SET = 'setup-ports';

/** Opens the host service's port to the site's hosts, and to a machine that is about to join. */
function hostRules(site: Site): string[] {
  const addresses = hostsOf(site).map(({ address }) => address);
  return [`{ ${addresses.join(', ')} }`, `@${JOINING_SET}`].map(
    (source) => `    ip saddr ${source} tcp dport ${String(site.ports.host)} accept`,
  );
}

/** An opening is left out if the site config has since moved one of Wardline's services to its port. */
function openingRules(site: Site, openings: NetworkSettings['openings']): string[] {
  return openings
    .filter(({ port }) => !isReservedPort(site, port))
    .flatMap(({ protocol, port, sources }) =>
      // One rule for each source, because nft rejects a set whose networks overlap.
      sources.map((one) => `    ip saddr ${networkAddressOf(one)} ${protocol} dport ${String(port)} accept`),
    );
}

/** Opens the panel on the management interface, and the ports that the administrators have added. */
function machineRules(site: Site, isFull: boolean, { management, openings }: NetworkSettings): string[] {
  const panel = `tcp dport ${String(site.ports.panel)} accept`;
  return [
    ...(isFull && management !== undefined
      ? [`    ip daddr ${withoutPrefix(management.address)} ${panel}`]
      : []),
    ...openingRules(site, openings),
  ];
}

function inputChain(site: Site, node: NodeConfig, network: NetworkSettings): string[] {
  const { rqliteHttp, rqliteRaft, nodeLink, recorder } = site.ports;
  const { role } = getHost(site, node.nodeId);
  const isFull = role === 'full';
  const onlyMedia = isFull && hasOneAddress(site, node) ? ` udp dport ${rtpPorts(site)}` : '';
  const raftOfEpochs = `${String(rqliteRaft)}-${String(lastEpochRaftPort(rqliteRaft))}`;
  const voterPorts = isFull ? [rqliteHttp, raftOfEpochs, nodeLink, recorder] : [rqliteHttp, raftOfEpochs];
  return [
    '  chain input {',
    '    type filter hook input priority filter; policy drop;',
    ...(isFull
      ? [
          '    # An SDP with a loopback address must not make rtpengine relay packets to its own control and event ports.',
          `    iif lo ip saddr != 127.0.0.1 ip daddr != ${TONE_ADDRESS} udp dport { ${String(site.ports.rtpengineHttp)}, ${String(site.ports.dtmfLog)} } drop`,
        ]
      : []),
    '    iif lo accept',
    ...ICMP,
    ...(isFull ? [...removedRules(site), `    ip daddr @service${onlyMedia} goto to-service`] : []),
    '    ct state established,related accept',
    ...(role === 'vault' ? [] : [`    ip saddr @voters tcp dport { ${voterPorts.join(', ')} } accept`]),
    ...(isFull ? fullNodeRules(site, node) : []),
    ...machineRules(site, isFull, network),
    ...vaultRules(site, node.nodeId),
    ...hostRules(site),
    `    tcp dport @${SETUP_SET} accept`,
    `    tcp dport ${String(node.sshPort)} accept`,
    '  }',
  ];
}

/** Opens the loopback ports that do not authenticate their clients only to root and to the services that need them. */
function loopbackChain(site: Site, node: NodeConfig): string[] {
  const { rtpengineHttp, dtmfLog, recorderRtp, mixerRtp, rqliteRaft } = site.ports;
  const services = planServices(site, node);
  const usersOf = (...names: readonly string[]): string =>
    services.flatMap(({ name, user }) => (names.includes(name) ? `"${user}"` : [])).join(', ');
  const onlyFor = (...names: readonly string[]): string =>
    `meta skuid != { "root", ${usersOf(...names)} } drop`;
  const raftPorts = `${String(rqliteRaft)}-${String(lastEpochRaftPort(rqliteRaft))}`;
  const mediaRules = [
    `    ip daddr 127.0.0.1 tcp dport ${String(rtpengineHttp)} ${onlyFor('calls', 'node')}`,
    `    ip daddr 127.0.0.1 udp dport ${String(rtpengineHttp)} ${onlyFor('calls')}`,
    `    ip daddr { 127.0.0.1, ${TONE_ADDRESS} } udp dport ${String(dtmfLog)} ${onlyFor('rtpengine')}`,
    "    # A trunk's host name or a phone's contact must not lead SIP into the internal audio streams.",
    `    ip daddr 127.0.0.0/8 udp dport { ${String(recorderRtp)}, ${String(mixerRtp)} } meta skuid ${usersOf('sip-engine')} drop`,
  ];
  return [
    '  chain to-loopback {',
    '    type filter hook output priority filter; policy accept;',
    '    oif != lo accept',
    `    ip daddr ${raftLoopback(site, node)} tcp dport ${raftPorts} ${onlyFor('raft-guard')}`,
    ...(getNode(site, node.nodeId).role === 'full' ? mediaRules : []),
    '  }',
  ];
}

/**
 * Marks SIP as CS3, the class that switches give to call signalling. The ports cover every listener, also for segments
 * that the kernel sends by itself, and the user covers the connections that the SIP engine opens.
 */
function signallingChain(site: Site, node: NodeConfig): string[] {
  const { sip, sipTls } = site.ports;
  const users = planServices(site, node).flatMap(({ name, user }) => (name === 'sip-engine' ? user : []));
  return [
    '  chain mark-signalling {',
    '    type filter hook output priority mangle; policy accept;',
    `    udp sport ${String(sip)} ip dscp set cs3`,
    `    tcp sport { ${String(sip)}, ${String(sipTls)} } ip dscp set cs3`,
    ...users.map((user) => `    oif != lo meta l4proto tcp meta skuid "${user}" ip dscp set cs3`),
    '  }',
  ];
}

function serviceRules(site: Site, node: NodeConfig, telephony: Telephony | undefined): string[] {
  if (telephony === undefined)
    throw new RangeError(`node ${node.nodeId} handles calls but has no telephony config`);
  return [
    ...addressSet('service', serviceAddresses(site, node)),
    ...addressSet('removed', []),
    ...untrackedChains(site, node),
    ...signallingChain(site, node),
    ...mediaChain(mediaNetworksOf(site, telephony)),
    ...serviceChain(site),
  ];
}

/**
 * Renders a complete file for `nft -f`, for a node or a separate vault host.
 * @throws RangeError if a full node has no `telephony`.
 */
export function renderNftables(
  site: Site,
  node: NodeConfig,
  telephony: Telephony | undefined,
  network = NO_NETWORK_SETTINGS,
): string {
  const { role } = getHost(site, node.nodeId);
  const lines = [
    '# Declare the table first so that the delete succeeds on the first load. The whole file is one transaction.',
    'table inet wardline',
    'delete table inet wardline',
    'table inet wardline {',
    ...(role === 'vault' ? [] : addressSet('voters', voters(site, node))),
    ...(role === 'full' ? serviceRules(site, node, telephony) : []),
    `  set ${JOINING_SET} { type ipv4_addr; flags timeout; }`,
    `  set ${SETUP_SET} { type inet_service; }`,
    ...inputChain(site, node, network),
    ...(role === 'vault' ? [] : loopbackChain(site, node)),
    '}',
    // With a wildcard in its name, a file may be missing.
    ...(role === 'full' ? [mediaSourcesPath(node), removedAddressesPath(node)] : []).map(
      (path) => `include "${path.replace(/t$/, '[t]')}"`,
    ),
  ];
  return `${lines.join('\n')}\n`;
}

/** Deletes the table of `renderAddressFence`, whether or not it exists. */
export const DELETE_ADDRESS_FENCE = 'add table arp wardline; delete table arp wardline';

/**
 * Renders rules that keep a retired machine from claiming its address, which its successor now uses. Removing the address
 * would not last, because the network configuration may be the hospital's own.
 */
export function renderAddressFence(address: string): string {
  return `${DELETE_ADDRESS_FENCE}
table arp wardline {
  chain retired {
    type filter hook output priority filter; policy accept;
    arp saddr ip ${address} drop
  }
}
`;
}
