/** Renders every file that a node's processes read, for both production and the lab. Pure. */
import { createHmac } from 'node:crypto';
import { findPartner, getHost, type Site } from '../derive/site-nodes.js';
import { withChecksum } from '../load/config-checksum.js';
import type { NodeConfig } from '../schema/node.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { makePanelCertificate } from '../secrets/panel-certificate.js';
import { panelFiles } from '../paths/panel-files.js';
import { publicFiles } from '../paths/public-files.js';
import { sipEngineFiles } from '../paths/sip-engine-files.js';
import { liveStateFiles } from '../paths/live-state-files.js';
import {
  makeFirstCodeKey,
  makeLiveStateCertificate,
  makeLiveStatePassword,
  makeNodeLinkKey,
  makeNonceKey,
  makeProxyKey,
  makePanelSeed,
  makePublicListenerSeed,
  makeTicketKeys,
  makeTieKeyPair,
} from '../secrets/telephony-secrets.js';
import { renderKeepalivedConf } from './keepalived-conf.js';
import { networkSettings } from './network-settings.js';
import { renderRedisOwnConf, renderRedisPartnerConf } from './redis-conf.js';
import { renderRtpengineConf } from './rtpengine-conf.js';
import { renderSipEngineJson, renderSipUsers } from './sip-engine-json.js';

export interface RenderedFile {
  /** Absolute. */
  readonly path: string;
  readonly content: string;
  /** Readable only by root until a service grants access to its group (services/plan-telephony.ts). */
  readonly isSecret?: boolean;
}

/** The hospital's call-handling configs. A witness does not have them. */
export interface CallConfigs {
  readonly telephony: Telephony;
  readonly routing: Routing;
  /** The source of the panel's and the public listener's keys. Default: `sharedSecret`, which call control knows. */
  readonly panelSecret?: string | undefined;
  /** A secret of root. Without `panelSecret`, the set-up code comes from it, because no browser has pinned that. */
  readonly storeKey?: string;
  /** Replaces the site config's in the panel's certificate. A reverse proxy may have pinned the public listener's. */
  readonly hostName?: string | undefined;
}

/** Returns the kernel settings for the node's network namespace, keyed by sysctl(8) name. */
export function renderNetworkSysctl(site: Site, node: NodeConfig): Readonly<Record<string, string>> {
  return Object.fromEntries(networkSettings(site, node).map(({ name, value }) => [name, value]));
}

function callFiles(site: Site, node: NodeConfig, calls: CallConfigs): RenderedFile[] {
  const { telephony, routing, hostName, panelSecret = telephony.sharedSecret } = calls;
  const ofPanel = { sharedSecret: panelSecret };
  const rootSecret =
    calls.storeKey && createHmac('sha256', calls.storeKey).update('set-up code').digest('hex');
  const ofFirstCode = { sharedSecret: calls.panelSecret ?? rootSecret ?? panelSecret };
  const { config } = node.paths;
  const files = sipEngineFiles(node);
  const panel = panelFiles(node);
  const panelCertificate = makePanelCertificate(
    makePanelSeed(ofPanel),
    hostName === undefined ? site : { ...site, hostName },
  );
  const listener = publicFiles(node);
  const listenerCertificate = makePanelCertificate(makePublicListenerSeed(ofPanel), site);
  return [
    {
      path: `${config}/telephony.json`,
      content: withChecksum('telephony', telephony),
      isSecret: true,
    },
    { path: `${config}/routing.json`, content: withChecksum('routing', routing) },
    { path: files.configuration, content: renderSipEngineJson(site, node, { telephony, routing }) },
    { path: files.users, content: renderSipUsers(telephony), isSecret: true },
    { path: files.nonceKey, content: makeNonceKey(telephony), isSecret: true },
    { path: files.ticketKeys, content: makeTicketKeys(telephony), isSecret: true },
    { path: files.proxyKey, content: makeProxyKey(telephony), isSecret: true },
    { path: files.tieKeyPair, content: makeTieKeyPair(telephony), isSecret: true },
    { path: panel.siteTlsCertificate, content: panelCertificate.certificate },
    { path: panel.siteTlsKey, content: panelCertificate.key, isSecret: true },
    { path: panel.siteFirstCodeKey, content: makeFirstCodeKey(ofFirstCode), isSecret: true },
    { path: listener.siteCertificate, content: listenerCertificate.certificate },
    { path: listener.siteKey, content: listenerCertificate.key, isSecret: true },
  ];
}

function liveStateFilesOf(site: Site, node: NodeConfig, telephony: Telephony): RenderedFile[] {
  const { config } = node.paths;
  const files = liveStateFiles(node);
  const password = makeLiveStatePassword(telephony);
  const secret = (path: string, content: string): RenderedFile => ({ path, content, isSecret: true });
  const alone = [
    secret(`${config}/redis-own.conf`, renderRedisOwnConf(site, node, password)),
    secret(`${config}/rtpengine.conf`, renderRtpengineConf(site, node, password)),
    secret(files.passwordOfNode, password),
    secret(files.nodeLinkKey, makeNodeLinkKey(telephony)),
  ];
  if (findPartner(site, node.nodeId) === undefined) return alone;
  const { certificate, key } = makeLiveStateCertificate(telephony);
  return [
    ...alone,
    secret(`${config}/redis-partner.conf`, renderRedisPartnerConf(site, node, password)),
    secret(files.passwordOfEngine, password),
    secret(files.key, key),
    { path: files.certificate, content: certificate },
  ];
}

/**
 * @param calls Required for every full node.
 * @throws RangeError if a full node has no `calls`.
 */
export function renderNode(
  site: Site,
  node: NodeConfig,
  calls: CallConfigs | undefined,
): readonly RenderedFile[] {
  const file = (name: string, content: string): RenderedFile => ({
    path: `${node.paths.config}/${name}`,
    content,
  });
  const configs = [
    file('site.json', withChecksum('site', site)),
    file('node.json', withChecksum('node', node)),
  ];
  if (getHost(site, node.nodeId).role !== 'full') return configs;
  if (calls === undefined)
    throw new RangeError(`node ${node.nodeId} handles calls but has no telephony config`);
  const forPair =
    findPartner(site, node.nodeId) === undefined
      ? []
      : [file('keepalived.conf', renderKeepalivedConf(site, node))];
  return [
    ...configs,
    ...liveStateFilesOf(site, node, calls.telephony),
    ...forPair,
    ...callFiles(site, node, calls),
  ];
}
