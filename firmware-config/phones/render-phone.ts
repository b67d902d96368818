/**
 * Renders phone settings, with one function per phone type. The settings come from the vendors' documentation or from
 * testing. Pure.
 */
import type { Phone } from './plan-phones.js';

/**
 * Within the 60 to 120 s that the registrar grants. A phone that has lost its flow registers again within this time.
 */
const EXPIRES_SECONDS = 90;
/** Yealink's codes for the transports. */
const YEALINK_TRANSPORTS = { udp: 0, tls: 2 } as const;

type Settings = readonly (readonly [key: string, value: string | number])[];

function writeLines(settings: Settings, prefix = ''): string {
  return settings.map(([key, value]) => `${prefix}${key} = ${String(value)}\n`).join('');
}

function yealinkServer(phone: Phone, server: string, index: number): Settings {
  const name = `sip_server.${String(index + 1)}`;
  return [
    [`${name}.address`, server],
    [`${name}.port`, phone.port],
    [`${name}.transport_type`, YEALINK_TRANSPORTS[phone.isEncrypted ? 'tls' : 'udp']],
    [`${name}.expires`, EXPIRES_SECONDS],
    [`${name}.retry_counts`, 1],
  ];
}

function yealinkAccount(phone: Phone, number: number, label: string, servers: readonly string[]): string {
  const settings: Settings = [
    ['enable', 1],
    ['label', label],
    ['display_name', phone.extension],
    ['user_name', phone.user],
    ['auth_name', phone.user],
    ['password', phone.password],
    ...servers.flatMap((server, index) => yealinkServer(phone, server, index)),
    // Register with both servers at once. A call goes to the second if the first does not respond.
    ['fallback.redundancy_type', 0],
    ['srtp_encryption', phone.isEncrypted ? 2 : 0],
    ['subscribe_mwi', 1],
  ];
  return writeLines(settings, `account.${String(number)}.`);
}

/**
 * By default the phone rejects untrusted certificates, such as the nodes' self-signed ones (Administrator's Guide,
 * "Transport Layer Security"; www.manualslib.com/manual/1260634 page 874).
 */
function yealinkTrust(authorityUrl: string | undefined): Settings {
  if (authorityUrl === undefined) return [['static.security.trust_certificates', 0]];
  return [
    ['static.trusted_certificates.url', authorityUrl],
    // Trust the factory CAs as well, because the settings may be provisioned over HTTPS from another server.
    ['static.security.ca_cert', 2],
    ['static.security.trust_certificates', 1],
  ];
}

/**
 * Renders settings for Yealink T2, T4 and T5 phones (Auto Provisioning Guide, "Server Redundancy"). An account has only
 * two servers, so the DR site gets a separate line.
 * @param authorityUrl Where the phone downloads the certificate of the CA that signed the nodes' certificates. Without
 *   it, the phone trusts any certificate.
 */
export function renderYealink(phone: Phone, authorityUrl?: string): string {
  const trust = phone.isEncrypted ? writeLines(yealinkTrust(authorityUrl)) : '';
  const site = yealinkAccount(phone, 1, phone.extension, phone.servers);
  const dr =
    phone.drServers.length === 0 ? '' : yealinkAccount(phone, 2, `DR ${phone.extension}`, phone.drServers);
  return `#!version:1.0.0.1\n${trust}${site}${dr}`;
}

/**
 * Renders one account line for baresip 1.0, in which an account registers with one server.
 * @param more Additional account parameters, each starting with ";".
 */
export function renderBaresipAccount(phone: Phone, server: string, more = ''): string {
  const transport = phone.isEncrypted ? ';transport=tls' : '';
  const media = phone.isEncrypted ? ';mediaenc=srtp-mand' : '';
  const login = `auth_user=${phone.user};auth_pass=${phone.password}`;
  return `<sip:${phone.user}@${server}:${String(phone.port)}${transport}>;${login};regint=${String(EXPIRES_SECONDS)}${media}${more}`;
}

/** Renders baresip's `accounts` file. */
export function renderBaresip(phone: Phone): string {
  const servers = [...phone.servers, ...phone.drServers];
  return servers.map((server) => `${renderBaresipAccount(phone, server)}\n`).join('');
}
