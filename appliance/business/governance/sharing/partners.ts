/** The institutions with which the hospital shares data, and their keys. */
import { createPublicKey, X509Certificate, type KeyObject } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { fingerprintOf } from '#cluster/pki/credentials.js';
import type { ReadLevel } from '#cluster/store/store-port.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { PARTNER_ACTOR_PREFIX } from '../../base/model/audit-actors.js';
import type { SealedContext, SharingContext } from './context.js';
import type { PartnerInput, PartnerView } from './schemas.js';
import { sharingHints } from './model/hints.js';

export interface Partner extends PartnerInput {
  readonly partnerId: string;
  /** Empty if the partner has no OpenPGP key. */
  readonly openPgpFingerprint: string;
  readonly isRemoved: boolean;
}

/** An agreement names these, so a certificate can be renewed and a subkey replaced without a new agreement. */
export interface PartnerKeys {
  /** The SHA-256 of the public key in DER. */
  readonly client: string;
  readonly signing: string;
  readonly openPgp: string;
}

const RSA_BITS_MIN = 2048;
const CURVES = ['prime256v1', 'secp384r1'];

/** The partner's name in the audit log. */
export function actorOf({ partnerId }: Pick<Partner, 'partnerId'>): string {
  return `${PARTNER_ACTOR_PREFIX}${partnerId}`;
}

export function partnerOf(row: TableRow<'sharing_partners'>): Partner {
  return {
    partnerId: row.partner_id,
    name: row.name,
    certificate: row.certificate,
    signingKey: row.signing_key,
    openPgpKey: row.openpgp_key,
    openPgpFingerprint: row.openpgp_fingerprint,
    isRemoved: row.removed_wall_ms !== null,
  };
}

export function keysOf({ certificate, signingKey, openPgpFingerprint }: Partner): PartnerKeys {
  return {
    client: fingerprintOf(new X509Certificate(certificate).publicKey),
    signing: fingerprintOf(createPublicKey(signingKey)),
    openPgp: openPgpFingerprint,
  };
}

function isStrong({ asymmetricKeyType: type, asymmetricKeyDetails: details }: KeyObject): boolean {
  if (type === 'rsa') return (details?.modulusLength ?? 0) >= RSA_BITS_MIN;
  return CURVES.includes(details?.namedCurve ?? '');
}

function parseField<T>(field: 'certificate' | 'signingKey', text: string, parse: (pem: string) => T): T {
  if (text.includes('PRIVATE KEY'))
    throw badField(field, 'it contains a private key', sharingHints.privateKey.en);
  try {
    return parse(text);
  } catch {
    throw badField(field, 'it cannot be read', sharingHints[field].en);
  }
}

async function parseOpenPgpKey(key: string, nowWallMs: number): Promise<string> {
  if (key === '') return '';
  // openpgp is large, so it is loaded on first use.
  const { checkRecipientKey } = await import('#cluster/openpgp/export.js');
  const fingerprint = await checkRecipientKey(key, nowWallMs).catch((error: unknown) => {
    if (!isOperatingError(error)) throw error;
    const fix = error.code === 'EXPORT_KEY_PRIVATE' ? sharingHints.privateKey.en : sharingHints.openPgpKey.en;
    throw badField('openPgpKey', error.message, fix);
  });
  return fingerprint.toUpperCase();
}

/** @throws PANEL_BAD_REQUEST with the field that is wrong. */
export async function parsePartner(
  partnerId: string,
  input: PartnerInput,
  nowWallMs: number,
): Promise<Partner> {
  const certificate = parseField('certificate', input.certificate, (pem) => new X509Certificate(pem));
  const clientKey = parseField('certificate', input.certificate, createPublicKey);
  const signingKey = parseField('signingKey', input.signingKey, createPublicKey);
  if (!isStrong(clientKey) || Date.parse(certificate.validTo) < nowWallMs)
    throw badField('certificate', 'it has expired, or its key is not supported', sharingHints.certificate.en);
  if (!isStrong(signingKey))
    throw badField('signingKey', 'the key is not supported', sharingHints.signingKey.en);
  const openPgpKey = input.openPgpKey.trim();
  return {
    partnerId,
    name: input.name.trim(),
    certificate: certificate.toString(),
    signingKey: signingKey.export({ type: 'spki', format: 'pem' }),
    openPgpKey,
    openPgpFingerprint: await parseOpenPgpKey(openPgpKey, nowWallMs),
    isRemoved: false,
  };
}

/** Lists the partners that have not been removed, by name. */
export async function readPartners(
  { seals }: Pick<SealedContext, 'seals'>,
  level: ReadLevel | 'latest' = 'weak',
): Promise<readonly Partner[]> {
  return (await seals.read('sharing_partners', level))
    .map(partnerOf)
    .filter(({ isRemoved }) => !isRemoved)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

function partnerRowOf({ clock }: SealedContext, partner: Partner): TableRow<'sharing_partners'> {
  const nowWallMs = nowOf(clock);
  return {
    partner_id: partner.partnerId,
    name: partner.name,
    certificate: partner.certificate,
    signing_key: partner.signingKey,
    openpgp_key: partner.openPgpKey,
    openpgp_fingerprint: partner.openPgpFingerprint,
    changed_wall_ms: nowWallMs,
    removed_wall_ms: partner.isRemoved ? nowWallMs : null,
  };
}

/** Returns the partner's latest co-signature of each audit log, among its last 100. */
export async function findWitnessed(
  { auditLog }: SharingContext,
  partner: Partner,
): Promise<PartnerView['witnessed']> {
  const found = await auditLog.search({ actor: actorOf(partner), action: 'logWitnessed', limit: 100 });
  const oldestFirst = found.filter(({ isSigned }) => isSigned).reverse();
  return [...new Map(oldestFirst.map((entry) => [entry.subject, entry])).values()].map((entry) => ({
    logId: entry.subject,
    size: Number(entry.detail['treeSize']),
    wallMs: entry.wallMs,
  }));
}

export async function viewPartner(context: SharingContext, partner: Partner): Promise<PartnerView> {
  const { partnerId, name, certificate, signingKey, openPgpKey } = partner;
  return {
    partnerId,
    name,
    certificate,
    signingKey,
    openPgpKey,
    revision: revisionOf(partner),
    keys: keysOf(partner),
    certificateExpiresWallMs: Date.parse(new X509Certificate(certificate).validTo),
    witnessed: await findWitnessed(context, partner),
  };
}

/** @throws PANEL_NOT_FOUND */
export async function getPartner(context: SealedContext, id: string): Promise<Partner> {
  const partner = (await readPartners(context)).find(({ partnerId }) => partnerId === id);
  if (partner === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'partner', id });
  return partner;
}

/**
 * @returns All partners, including this one even if it is removed.
 * @throws PANEL_BAD_REQUEST if another partner has the key of its certificate.
 */
export async function savePartner(context: SealedContext, partner: Partner): Promise<readonly Partner[]> {
  const others = (await readPartners(context)).filter(({ partnerId }) => partnerId !== partner.partnerId);
  const { client } = keysOf(partner);
  if (!partner.isRemoved && others.some((other) => keysOf(other).client === client))
    throw badField('certificate', 'another partner has its key', sharingHints.ownCertificate.en);
  await context.seals.put('sharing_partners', partnerRowOf(context, partner));
  return [...others, partner];
}
