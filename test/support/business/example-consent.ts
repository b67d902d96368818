/** A countersigned form with a drawn signature. */
import type { Consent } from '#cluster/contracts/consents.js';
import { SAMPLE_TEMPLATES } from '#appliance/business/patients/consents/model/sample-templates.js';

export function exampleConsent(wallMs: number): Consent {
  const clinician = { accountId: 'chen', name: '陈明' };
  const browser = {
    phone: '+8613800138000',
    address: '203.0.113.7',
    userAgent: 'test',
    verifiedWallMs: wallMs,
  };
  const points = Array.from(
    { length: 200 },
    (_, at) => `${40 + at * 2} ${Math.round(120 + 70 * Math.sin(at / 7))}`,
  );
  return {
    ...SAMPLE_TEMPLATES['remote-consultation']!,
    id: '0b7f6c1e-5d0a-4c57-9a41-2f3f4c6d8e90',
    state: 'pending',
    patientRef: 'ref',
    callId: 'call-1',
    createdWallMs: wallMs,
    expiresWallMs: wallMs,
    patientName: '王珅',
    sender: clinician,
    clinician,
    isDemo: false,
    templateId: 'remote-consultation',
    templateVersion: 1,
    hospital: { zh: '示范医院', en: 'Demo Hospital' },
    details: '示范省人民医院心内科',
    patient: { id: 'P1', name: '王珅', birthDate: '1980-05-17' },
    phone: browser.phone,
    signature: { language: 'zh', relation: 'self', name: '', drawing: `M${points.join('L')}` },
    events: [
      { kind: 'signed', wallMs, browser },
      { kind: 'countersigned', wallMs, staff: clinician, factor: 'totp' },
    ],
  };
}
