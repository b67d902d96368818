/**
 * Renders the SIP engine's config (docs/integrator/sip-engine.md). The engine binds both service addresses of the pair regardless
 * of which node holds them (network-settings.ts), and serves those that are on a local interface. Pure.
 */
import { planLines } from '../derive/carrier-lines.js';
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import type { NodeConfig } from '../schema/node.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import { sipEngineFiles } from '../paths/sip-engine-files.js';
import { sipFallback, type FindServiceRoute } from './sip-fallback.js';

const LOOPBACK = '127.0.0.1';

/**
 * Out-of-dialog requests that need authentication. OPTIONS is exempt, because phones use it to probe the server before
 * they register.
 */
const AUTHENTICATED = ['REGISTER', 'INVITE', 'SUBSCRIBE', 'PUBLISH', 'MESSAGE', 'REFER', 'NOTIFY', 'INFO'];

interface ServiceAddress {
  readonly id: string;
  readonly address: string;
}

/**
 * Returns the service addresses in the same order on both nodes. Their IDs prefix tags and branches, so that a
 * misdirected request can be matched to its call.
 */
function serviceAddresses(site: Site, node: NodeConfig): ServiceAddress[] {
  const homeNodes = [getNode(site, node.nodeId), findPartner(site, node.nodeId)];
  return homeNodes
    .flatMap((homeNode) =>
      homeNode?.serviceAddress === undefined ? [] : [{ id: homeNode.id, address: homeNode.serviceAddress }],
    )
    .toSorted((one, other) => (one.id < other.id ? -1 : 1));
}

function listens(site: Site, node: NodeConfig): (string | object)[] {
  const { sip, sipTls } = site.ports;
  const { publicAddress } = getNode(site, node.nodeId);
  return serviceAddresses(site, node).flatMap(({ address }) =>
    Object.entries({ udp: sip, tcp: sip, tls: sipTls }).map(([protocol, port]) =>
      publicAddress === undefined
        ? `${protocol}:${address}:${String(port)}`
        : { protocol, address, port, externalAddress: publicAddress },
    ),
  );
}

/**
 * The engine writes its own snapshots (rule 13). A node without a partner needs none, because no other node would
 * resume its calls.
 */
function continuity(site: Site, node: NodeConfig) {
  if (findPartner(site, node.nodeId) === undefined) return {};
  const store = (port: number): string => `${LOOPBACK}:${String(port)}`;
  const { redisOwn, redisPartner } = site.ports;
  const passwordFile = liveStateFiles(node).passwordOfEngine;
  return { continuity: { own: store(redisOwn), partner: store(redisPartner), passwordFile } };
}

/** Partners use the flows of each other's phones (ADR 180). */
function flowLink(site: Site, node: NodeConfig) {
  const partner = findPartner(site, node.nodeId);
  if (partner === undefined) return {};
  const own = getNode(site, node.nodeId);
  return {
    flowLink: {
      own: { id: own.id, address: own.address },
      partner: { id: partner.id, address: partner.address },
      port: site.ports.sipLink,
      heartbeatIntervalMs: site.callLink.heartbeatIntervalMs,
    },
  };
}

interface CallConfigs {
  readonly telephony: Telephony;
  readonly routing: Routing;
}

function addressesOfOtherNodes(site: Site, node: NodeConfig): string[] {
  return site.nodes
    .filter(({ id }) => id !== node.nodeId)
    .flatMap((other) => [other.serviceAddress ?? [], other.publicAddress ?? []].flat());
}

/** Returns the part of the engine's config that changes at run time, when call control sends it to the engine. */
export function sipPeersOf(
  site: Site,
  node: NodeConfig,
  { telephony, routing }: CallConfigs,
  findServiceRoute?: FindServiceRoute,
) {
  // Carriers are exempt from authentication and per-source limits: they have no password, and send many calls from one
  // address. So are the other nodes, whose emergency calls carry a signature that call control checks (ADR 90).
  const carriers = [
    ...new Set([
      ...telephony.trunks.flatMap(({ allowedSources }) => allowedSources),
      ...addressesOfOtherNodes(site, node),
    ]),
  ];
  const trunkHosts = telephony.trunks.map(({ host }) => host);
  const { publicAddress = [] } = getNode(site, node.nodeId);
  const own = [...serviceAddresses(site, node).map(({ address }) => address), publicAddress].flat();
  const lines = planLines(site, node.nodeId, telephony);
  return {
    users: usersOf(telephony),
    carriers,
    gatewayPhones: telephony.seats.flatMap(({ user, extension, gatewayTrunkId }) => {
      const trunk = telephony.trunks.find(({ id }) => id === gatewayTrunkId);
      return trunk === undefined ? [] : { user, extension, sources: trunk.allowedSources };
    }),
    // These addresses are reserved, because a phone that registered one of them as its contact would receive the calls
    // sent there.
    reserved: [...new Set([...carriers, ...trunkHosts, ...own])],
    fallback: sipFallback(site, node, telephony, routing, findServiceRoute),
    ...(lines === undefined ? {} : { lines }),
  };
}

export function renderSipEngineJson(
  site: Site,
  node: NodeConfig,
  { telephony, routing }: CallConfigs,
): string {
  const files = sipEngineFiles(node);
  const { carriers, reserved, fallback } = sipPeersOf(site, node, { telephony, routing });
  const configuration = {
    control: [`${LOOPBACK}:${String(site.ports.control)}`],
    secretFile: files.controlSecret,
    listen: listens(site, node),
    serviceAddresses: serviceAddresses(site, node),
    tls: {
      keyFile: files.tlsKey,
      certFile: files.tlsCertificate,
      ticketKeysFile: files.ticketKeys,
      preferredFile: files.hospitalKeyPair,
      extraCaFile: files.carrierCas,
      cluster: { file: files.tieKeyPair, addresses: addressesOfOtherNodes(site, node) },
      ...node.sipTls,
    },
    digest: {
      realm: telephony.realm,
      keyFile: files.nonceKey,
      credentialsFile: files.users,
      algorithms: telephony.digestAlgorithms,
      methods: AUTHENTICATED,
      exemptSources: carriers,
    },
    limits: { trustedSources: carriers },
    peers: reserved,
    peersFile: files.peers,
    // Never switch to TCP for large messages. UDP phones and carriers accept large datagrams and many have no TCP, so
    // trying it first would delay ringing by five seconds.
    mtu: 0,
    // Call control restarts within 1.5 s on an idle machine and takes longer on a busy one. The caller hears ringback
    // meanwhile.
    pendingInviteMs: 5000,
    proxyKeyFile: files.proxyKey,
    fallback,
    ...continuity(site, node),
    ...flowLink(site, node),
    admin: files.adminSocket,
    log: { level: node.logLevel },
  };
  return `${JSON.stringify(configuration, undefined, 2)}\n`;
}

/** Renders the credentials file, which maps each user to its hashes. */
export function renderSipUsers(telephony: Telephony): string {
  return `${JSON.stringify(usersOf(telephony), undefined, 2)}\n`;
}

function usersOf({ seats }: Telephony) {
  return Object.fromEntries(seats.map(({ user, ha1 }) => [user, ha1]));
}
