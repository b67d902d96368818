/** The sample partner and agreements of the lab's demo hospital. The private keys of the partner have been discarded. */
import { generateKeyPairSync, sign } from 'node:crypto';
import {
  addConsent,
  countersign,
  draftAgreement,
  findPatients,
  parsePartner,
  partnerRowOf,
  signApproved,
  withdrawConsent,
  type Partner,
} from '#appliance/business/governance/sharing/index.js';
import { lastDays } from '#cluster/base/calendar.js';
import { witnessTextOf } from '#cluster/pki/partner-signature.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { Terms } from '#appliance/business/governance/sharing/model/terms.js';
import { sharingContextOf } from './context.js';
import { servePartner } from './partner-api.js';

const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBpTCCAUugAwIBAgIUJGyv3qEe3rE6ADyhLkTohqS8f28wCgYIKoZIzj0EAwIw
JzElMCMGA1UEAwwcRGVtbyBDb21tdW5pdHkgSGVhbHRoIENlbnRyZTAgFw0yNjEy
MjcwNzI4NTRaGA8yMTI2MTIwMzA3Mjg1NFowJzElMCMGA1UEAwwcRGVtbyBDb21t
dW5pdHkgSGVhbHRoIENlbnRyZTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBm2
V5hT6KpWE1uI+rNncxKCMMoxns3zH2QGC+7KKgZc5bTJY8zc03OPM5ra8ScZ9z1o
Mpnbm9eUWPFtcJ7WGRijUzBRMB0GA1UdDgQWBBQZ5jXLOOOs57Qgq98/m3SnQ0Wt
qTAfBgNVHSMEGDAWgBQZ5jXLOOOs57Qgq98/m3SnQ0WtqTAPBgNVHRMBAf8EBTAD
AQH/MAoGCCqGSM49BAMCA0gAMEUCIDkxerkB8RmMxRe31ilh3jRfJGYJ0u+dfxC/
Iy8b4m+tAiEAxVaGsGlbkqVfulwx+mQztaRTUjCV2W2F9JDv0djnDaQ=
-----END CERTIFICATE-----`;

const OPENPGP_KEY = `-----BEGIN PGP PUBLIC KEY BLOCK-----

mDMEazC+NhYJKwYBBAHaRw8BAQdAapKK6YE5fDaUJMp5tlYchxa6cMmUBQYTCT2v
3xBb4Ou0HERlbW8gQ29tbXVuaXR5IEhlYWx0aCBDZW50cmWIkAQTFggAOBYhBEWd
HpqNyoK3bVfoK8YjsG3IisQPBQJrML42AhsDBQsJCAcCBhUKCQgLAgQWAgMBAh4B
AheAAAoJEMYjsG3IisQPsbkBAMx+taD+xg6IcQNAXBGAtFvwX2cHO9pN2mV3wAkF
Mar/AP4ndLHVvxoKa4kStwjVWwuhxEB5zBKHUfqzXz++PEpKCLg4BGswvjYSCisG
AQQBl1UBBQEBB0B0VzhdD1J9wvLw6qfU3MA7un06TsY0Es5Z5T+e1vRIewMBCAeI
eAQYFggAIBYhBEWdHpqNyoK3bVfoK8YjsG3IisQPBQJrML42AhsMAAoJEMYjsG3I
isQPLB8BAJlVNVDM2xM5NdZw0dwcKc9Yc3MTiM7BxMg4tnD1fvXUAP47j/lfY3qm
ICrfrqzhZsgHWOT6itJYEFnMek8H4MTPAg==
=mSDS
-----END PGP PUBLIC KEY BLOCK-----`;

const YEAR_MS = 365 * 86_400_000;
const OFFICER = 'demo-complianceOfficer';
const [REFERRAL, RESEARCH] = ['demo-referral', 'demo-research'];
/** The last one has withdrawn. */
const PATIENT_IDS = ['P0000001', 'P0000002', 'P0000003'];
const REQUESTS = [
  ['Patient?identifier=P0000001', 'TREAT'],
  ['Appointment?patient.identifier=P0000001', 'TREAT'],
  ['Patient?identifier=P0000002', 'HRESCH'],
  ['Patient?identifier=P0000003', 'TREAT'],
] as const;

type Sign = (text: string) => string;

const adding = new WeakMap<RouteParts, Promise<void>>();

/** The second agreement waits for the hospital's signature. */
async function addAgreements(parts: RouteParts, partner: Partner, signAsPartner: Sign): Promise<void> {
  const { clock, settings } = parts;
  const [firstDay, lastDay] = lastDays(366, clock.wallMs() + YEAR_MS, settings.zone);
  const period = { firstDay, lastDay, condition: '' };
  const draft = async (agreementId: string, title: string, terms: Terms) => {
    const context = { ...sharingContextOf(parts), nextId: () => agreementId };
    const { text } = await draftAgreement(context, { partnerId: partner.partnerId, title, ...terms });
    await countersign(context, agreementId, signAsPartner(text));
  };
  await draft(RESEARCH, '高血压随访研究 Hypertension study', {
    data: ['medication'],
    purposes: ['HRESCH'],
    consentMethods: ['electronic'],
    ...period,
    condition: 'context.hour >= 8 && context.hour < 18',
  });
  await draft(REFERRAL, '双向转诊 Referrals', {
    data: ['patient', 'appointments', 'reports', 'recordings'],
    purposes: ['TREAT', 'ETREAT'],
    consentMethods: ['electronic', 'paper'],
    ...period,
  });
  await signApproved(sharingContextOf(parts), REFERRAL, OFFICER, 'demo-dutyManager');
}

async function addConsents(parts: RouteParts): Promise<void> {
  for (const [index, patientId] of PATIENT_IDS.entries()) {
    const [card] = await findPatients(parts.context, patientId);
    if (card === undefined) continue;
    const consentId = `demo-${String(index + 1)}`;
    const evidence = { method: 'paper', reference: `ZZ-000${String(index + 1)}` } as const;
    await addConsent({ ...sharingContextOf(parts), nextId: () => consentId }, OFFICER, REFERRAL, {
      identifier: patientId,
      ...evidence,
    });
    if (index === PATIENT_IDS.length - 1) await withdrawConsent(sharingContextOf(parts), consentId);
  }
}

/** Makes real requests, so that the audit log has decisions and a co-signature. */
async function actAsPartner(parts: RouteParts, partner: Partner, signAsPartner: Sign): Promise<void> {
  const send = (method: string, path: string, purpose: string, body = ''): Promise<unknown> => {
    const url = new URL(`https://demo${path}`);
    // Two of the requests are meant to be denied.
    return servePartner(parts, { partner, method, url, purpose, address: '192.0.2.10', body }).catch(
      () => undefined,
    );
  };
  await Promise.all(REQUESTS.map(([path, purpose]) => send('GET', `/fhir/${REFERRAL}/${path}`, purpose)));
  const { logId, size, rootHash } = (await parts.audit.proveLog(0)).signedHead.head;
  const head = { logId, size, rootHash };
  await send(
    'POST',
    '/log/cosignatures',
    '',
    JSON.stringify({ ...head, signature: signAsPartner(witnessTextOf(head)) }),
  );
}

async function addSamples(parts: RouteParts): Promise<void> {
  if ((await parts.seals.read('sharing_partners', 'latest')).some((row) => row['partner_id'] === 'demo'))
    return;
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const signAsPartner: Sign = (text) => sign('sha256', Buffer.from(text), privateKey).toString('base64');
  const input = {
    name: '示例社区卫生服务中心 Demo health centre',
    certificate: CERTIFICATE,
    signingKey: publicKey.export({ type: 'spki', format: 'pem' }).toString(),
    openPgpKey: OPENPGP_KEY,
  };
  const partner = await parsePartner('demo', input, parts.clock.wallMs());
  // The partner is added only once, so a failure to find the patients must come first.
  await findPatients(parts.context, PATIENT_IDS[0] ?? '');
  const stored = await parts.seals.add('sharing_partners', partnerRowOf(sharingContextOf(parts), partner));
  // Another node was faster.
  if (stored?.['signing_key'] !== partner.signingKey) return;
  await addAgreements(parts, partner, signAsPartner);
  await addConsents(parts);
  await actAsPartner(parts, partner, signAsPartner);
}

/** Adds the samples on first use. Safe to run on several nodes at once. After a failure, the next use tries again. */
export async function ensureDemoSharing(parts: RouteParts): Promise<void> {
  if (parts.identity.options.hasDemoLogin !== true) return;
  const added = adding.get(parts) ?? addSamples(parts);
  adding.set(parts, added);
  await added.catch((error: unknown) => {
    adding.delete(parts);
    parts.log.warn({ err: error }, 'cannot add the sample data-sharing agreements');
  });
}
