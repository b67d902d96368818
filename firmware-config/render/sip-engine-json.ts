/**
 * Configuration of the SIP engine (docs/sip-engine.md). Its sockets are bound on both service addresses of the pair,
 * whoever holds them (network-settings.ts); it speaks for those that are on an interface of the machine. Pure.
 */
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import type { NodeDocument } from '../schema/node.js';
import type { Routing } from '../schema/routing.js';
import type { Telephony } from '../schema/telephony.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import { sipEngineFiles } from '../paths/sip-engine-files.js';
import { sipFallback } from './sip-fallback.js';

const LOOPBACK = '127.0.0.1';

/**
 * Requests outside of a call that say who sends them. Phones send OPTIONS to see whether somebody is there, before they
 * have registered.
 */
const AUTHENTICATED = ['REGISTER', 'INVITE', 'SUBSCRIBE', 'PUBLISH', 'MESSAGE', 'REFER', 'NOTIFY', 'INFO'];

interface ServiceAddress {
  readonly id: string;
  readonly address: string;
}

/** In the same order on both nodes. The ids begin tags and branches, by which a stray request finds its call. */
function serviceAddresses(site: Site, node: NodeDocument): ServiceAddress[] {
  const homes = [getNode(site, node.nodeId), findPartner(site, node.nodeId)];
  return homes
    .flatMap((home) =>
      home?.serviceAddress === undefined ? [] : [{ id: home.id, address: home.serviceAddress }],
    )
    .toSorted((one, other) => (one.id < other.id ? -1 : 1));
}

function listens(site: Site, node: NodeDocument): string[] {
  const { sip, sipTls } = site.ports;
  return serviceAddresses(site, node).flatMap(({ address }) => [
    `udp:${address}:${String(sip)}`,
    `tcp:${address}:${String(sip)}`,
    `tls:${address}:${String(sipTls)}`,
  ]);
}

/** Rule 13: the engine writes its own snapshots. A node alone has nobody who would go on with its calls. */
function continuity(site: Site, node: NodeDocument) {
  if (findPartner(site, node.nodeId) === undefined) return {};
  const store = (port: number): string => `${LOOPBACK}:${String(port)}`;
  const { redisOwn, redisPartner } = site.ports;
  const passwordFile = liveStateFiles(node).passwordOfEngine;
  return { continuity: { own: store(redisOwn), partner: store(redisPartner), passwordFile } };
}

export function renderSipEngineJson(
  site: Site,
  node: NodeDocument,
  { telephony, routing }: { readonly telephony: Telephony; readonly routing: Routing },
): string {
  const files = sipEngineFiles(node);
  // A carrier has no password here, and many calls come from one address of it.
  const carriers = [...new Set(telephony.trunks.flatMap(({ allowedSources }) => allowedSources))];
  const trunkHosts = telephony.trunks.map(({ host }) => host);
  const configuration = {
    control: [`${LOOPBACK}:${String(site.ports.control)}`],
    secretFile: files.controlSecret,
    listen: listens(site, node),
    serviceAddresses: serviceAddresses(site, node),
    tls: {
      keyFile: files.tlsKey,
      certFile: files.tlsCertificate,
      ticketKeysFile: files.ticketKeys,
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
    // A phone that registered one of their addresses as its own would get the calls that go there.
    peers: [
      ...new Set([...carriers, ...trunkHosts, ...serviceAddresses(site, node).map(({ address }) => address)]),
    ],
    // Phones and carriers on UDP take large datagrams, and many have no TCP: who tried it first would ring five seconds late.
    mtu: 0,
    // Call control is back within 1.5 s on an idle machine, and later on a busy one; the caller hears ringing.
    pendingInviteMs: 5000,
    proxyKeyFile: files.proxyKey,
    fallback: sipFallback(site, node, telephony, routing),
    ...continuity(site, node),
    admin: files.adminSocket,
    log: { level: node.logLevel },
  };
  return `${JSON.stringify(configuration, undefined, 2)}\n`;
}

/** @returns the credentials file: hashes by user */
export function renderSipUsers({ seats }: Telephony): string {
  const users = Object.fromEntries(seats.map(({ user, ha1 }) => [user, ha1]));
  return `${JSON.stringify(users, undefined, 2)}\n`;
}
