/** A panel with its partner API on loopback, a test store, audit log and vaults, and a scripted patient index. */
import { readFileSync } from 'node:fs';
import { businessErrors } from '#appliance/business/errors.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { findFreePort } from '../free-port.js';
import { makeLoopbackCertificate } from '../panel/loopback-certificate.js';
import type { OpenedPanel } from '../panel/open-panel.js';
import { requestSigned, startRecordingSite } from '../panel/recording-site.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { TestPartner } from './test-partner.js';

export const FINDINGS = '未见异常';

const DAY_MS = 86_400_000;
export const dayOf = (offset: number): string =>
  new Date(Date.now() + offset * DAY_MS).toLocaleDateString('sv-SE', { timeZone: 'Asia/Shanghai' });
export const refOf = (number: number): string => `ref_${String(number)}`;

/** The patients have the IDs P0000001 to P0000009. */
function cardOf(number: number): PatientCard {
  const wallMs = Date.parse('2026-03-02T01:00:00Z');
  const department = { code: 'IM', name: '内科' };
  return {
    ref: refOf(number),
    mergedRefs: number === 8 ? [refOf(9)] : [],
    patient: {
      id: `P000000${String(number)}`,
      name: '张伟',
      sex: 'male',
      birthDate: '1980-01-02',
      idNumber: '990000198001021234',
      phones: ['13900000001'],
    },
    isVerified: false,
    appointments: [
      {
        ref: 'a_1',
        startWallMs: wallMs,
        endWallMs: wallMs + 900_000,
        status: 'confirmed',
        department,
        doctor: '李医生',
      },
      { ref: 'a_2', startWallMs: wallMs, status: 'noShow' },
    ],
    reports: [
      { ref: 'r_1', title: '血常规', status: 'final', wallMs },
      { ref: 'r_2', title: 'CT', status: 'pending', wallMs },
    ],
    medication: [{ ref: 'm_1', name: '氨氯地平', instructions: '每日一次', status: 'active', wallMs }],
    asOfWallMs: wallMs,
    isStale: number === 2,
  };
}

export function answerPatients({ answers }: OpenedPanel): void {
  answers.set('patientCards', ({ identifier }: { identifier: string }) => ({
    cards: /^P000000[1-9]$/.test(identifier) ? [cardOf(Number(identifier.slice(1)))] : [],
  }));
  answers.set('patientCard', ({ patientRef }: { patientRef: string }) => {
    if (!/^ref_[1-9]$/.test(patientRef)) throw businessErrors.HIS_NOT_FOUND({ what: 'patient' });
    return cardOf(Number(patientRef.slice(4)));
  });
  answers.set('readReport', ({ ref }: { ref: string }) => ({
    ...cardOf(1).reports.find((one) => one.ref === ref),
    text: FINDINGS,
  }));
}

export type SharingSite = Awaited<ReturnType<typeof startSharingSite>>;

export async function startSharingSite(t: TestContext) {
  const files = makeLoopbackCertificate(makeFolder(t));
  const tls = { key: readFileSync(files.key, 'utf8'), cert: readFileSync(files.certificate, 'utf8') };
  const partner = await TestPartner.create(t);
  const port = await findFreePort();
  const site = await startRecordingSite(t, { tls, partnerPort: port });
  t.defer(() => site.panel.server.close());
  answerPatients(site.panel);
  const [officer, manager] = [await site.logIn('complianceOfficer'), await site.logIn('dutyManager')];
  partner.trust(await officer.call('sharing/certificates'));
  const origin = `https://127.0.0.1:${String(port)}`;
  let partnerId = '';

  async function addPartner(): Promise<string> {
    ({ partnerId } = await officer.call<{ partnerId: string }>('sharing/partners', {
      name: '社区中心',
      ...partner.keys,
    }));
    return partnerId;
  }

  async function draft(terms: object = {}): Promise<string> {
    const { agreementId } = await officer.call<{ agreementId: string }>('sharing/agreements', {
      partnerId,
      title: '转诊',
      data: ['patient', 'appointments', 'reports', 'medication', 'recordings'],
      purposes: ['TREAT'],
      firstDay: dayOf(-1),
      lastDay: dayOf(1),
      consentMethods: ['electronic', 'paper'],
      condition: '',
      ...terms,
    });
    return agreementId;
  }

  async function signAsPartner(id: string): Promise<void> {
    const { rawPayload } = await officer.send('GET', `sharing/agreements/${id}/file?content=document`);
    await officer.call(`sharing/agreements/${id}/partner-signature`, {
      signature: await partner.sign(rawPayload),
    });
  }

  async function signAsHospital(subject: string, approver = manager): Promise<void> {
    const request = { kind: 'sharingAgreement', subject, reason: 'referrals', hours: 1 };
    const { approvalId } = await officer.call<{ approvalId: string }>('approvals', request);
    await approver.call(`approvals/${approvalId}/decision`, { decision: 'approve' });
  }

  async function agree(terms: object = {}): Promise<string> {
    const id = await draft(terms);
    await signAsPartner(id);
    await signAsHospital(id);
    return id;
  }

  async function consent(id: string, number: number, more: object = {}): Promise<string> {
    const body = { identifier: `P000000${String(number)}`, method: 'paper', reference: 'form 7', ...more };
    return (await officer.call<{ consentId: string }>(`sharing/agreements/${id}/consents`, body)).consentId;
  }

  async function addRecording(callId: string, number: number): Promise<number> {
    const startWallMs = Date.now() - 600_000;
    await site.addPart(callId, startWallMs, 5);
    await site.execute(['INSERT INTO call_patients VALUES (?, ?, 1)', callId, refOf(number)]);
    return startWallMs;
  }

  /** Requests and approves the export of a recording. */
  async function grant(callId: string, caseNumber: string, sign = manager.sign): Promise<string> {
    const body = { callId, caseNumber, reason: 'referral', export: true };
    const request = await requestSigned(officer, body);
    const decision = { decision: 'approve', approval: sign(request.grant) };
    await manager.call(`recording-requests/${request.requestId}/decision`, decision);
    return request.requestId;
  }

  const read = (id: string, path: string, purpose?: string) =>
    partner.curl(`${origin}/fhir/${id}/${path}`, purpose);
  const steps = {
    addPartner,
    draft,
    signAsPartner,
    signAsHospital,
    agree,
    consent,
    addRecording,
    grant,
    read,
  };
  return { ...site, ...steps, officer, manager, partner, origin };
}
