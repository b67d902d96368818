/** The sample partner and agreements of the lab's demo hospital. The partner's private keys are never stored. */
import { createPublicKey, sign } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { json } from 'node:stream/consumers';
import {
  addConsent,
  countersign,
  draftAgreement,
  isUnsigned,
  listAgreements,
  parsePartner,
  savePartner,
  signApproved,
  withdrawConsent,
} from '#appliance/business/governance/sharing/index.js';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { witnessTextOf, type WitnessedHead } from '#cluster/pki/partner-signature.js';
import type { Terms } from '#appliance/business/governance/sharing/model/terms.js';
import { CA_EXTENSIONS, createCertificate } from '#firmware-config/secrets/cluster-ca.js';
import { NO_EXPIRY } from '#firmware-config/secrets/der.js';
import type { DemoContext } from './context.js';
import { inLanguage } from './in-language.js';

/** Serves as the partner's TLS client certificate and as its signing key. */
const PARTNER = createCertificate({
  name: 'Demo Community Health Centre',
  validity: NO_EXPIRY,
  extensions: CA_EXTENSIONS,
});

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

const signAsPartner = (text: string): string =>
  sign('sha256', Buffer.from(text), PARTNER.key).toString('base64');

async function addAgreement(
  context: DemoContext,
  id: string,
  title: string,
  terms: Omit<Terms, 'firstDay' | 'lastDay'>,
): Promise<void> {
  const firstDay = dayOf(context.clock.wallMs(), context.timeZone);
  const input = {
    partnerId: 'demo',
    title: inLanguage(title, context.language),
    firstDay,
    lastDay: addDays(firstDay, 365),
    ...terms,
  };
  const { text } = await draftAgreement({ ...context, nextId: () => id }, input);
  await countersign(context, id, signAsPartner(text));
}

async function addConsents(context: DemoContext): Promise<void> {
  const known = await context.seals.read('sharing_consents', 'weak');
  for (const [index, identifier] of PATIENT_IDS.entries()) {
    const consentId = `demo-${String(index + 1)}`;
    const consent = { identifier, method: 'paper', reference: `ZZ-000${String(index + 1)}` } as const;
    if (known.every((row) => row.consent_id !== consentId))
      await addConsent({ ...context, nextId: () => consentId }, OFFICER, REFERRAL, consent);
    if (index === PATIENT_IDS.length - 1) await withdrawConsent(context, consentId);
  }
}

/** Makes real requests, so that the audit log has decisions and a co-signature. */
async function actAsPartner(origin: string): Promise<void> {
  const send = async (path: string, purpose = '', body?: object): Promise<unknown> => {
    const sent = request(origin + path, {
      method: body === undefined ? 'GET' : 'POST',
      headers: { 'x-purpose-of-use': purpose },
      cert: PARTNER.certificate,
      key: PARTNER.key,
      agent: false,
      // The server's certificate is self-signed and the connection is local.
      rejectUnauthorized: false,
    }).end(JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const answer = await json(response);
    // Two of the requests are meant to be denied.
    if (response.statusCode === 200 || response.statusCode === 403) return answer;
    throw new Error(`the partner API answered ${String(response.statusCode)} to ${path}`);
  };
  for (const [path, purpose] of REQUESTS) await send(`/fhir/${REFERRAL}/${path}`, purpose);
  const { signedHead } = (await send('/log')) as { signedHead: { head: WitnessedHead } };
  const { logId, size, rootHash } = signedHead.head;
  const head = { logId, size, rootHash };
  await send('/log/cosignatures', '', { ...head, signature: signAsPartner(witnessTextOf(head)) });
}

export async function addDemoSharing(context: DemoContext): Promise<void> {
  // This agreement is added last. It waits for the hospital's signature.
  const research = (await listAgreements(context)).find(({ agreementId }) => agreementId === RESEARCH);
  if (typeof research?.partnerSignature === 'string') return;
  const input = {
    name: inLanguage('示例社区卫生服务中心 Demo health centre', context.language),
    certificate: PARTNER.certificate,
    signingKey: createPublicKey(PARTNER.key).export({ type: 'spki', format: 'pem' }),
    openPgpKey: OPENPGP_KEY,
  };
  await savePartner(context, await parsePartner('demo', input, context.clock.wallMs()));
  await addAgreement(context, REFERRAL, '双向转诊 Referrals', {
    data: ['patient', 'appointments', 'reports', 'recordings'],
    purposes: ['TREAT', 'ETREAT'],
    consentMethods: ['electronic', 'paper'],
    condition: '',
  });
  if (await isUnsigned(context, REFERRAL)) await signApproved(context, REFERRAL, OFFICER, 'demo-dutyManager');
  await addConsents(context);
  await actAsPartner(await context.findPartnerApi());
  await addAgreement(context, RESEARCH, '高血压随访研究 Hypertension study', {
    data: ['medication'],
    purposes: ['HRESCH'],
    consentMethods: ['electronic'],
    condition: 'context.hour >= 8 && context.hour < 18',
  });
}
