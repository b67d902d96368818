/** Rules and reports for the tests of the patient's report page. */
import type { ReportRelease } from '#appliance/business/patients/access/schemas.js';
import type { Report } from '#cluster/contracts/patient.js';

const WITHHELD = { isReleased: false, flagsAllCritical: false, examinations: [] };

/** Releases only laboratory reports. */
export function laboratoryRules(changes: Partial<ReportRelease['kinds']['laboratory']> = {}): ReportRelease {
  const laboratory = { ...WITHHELD, isReleased: true, ...changes };
  return {
    publicUrl: 'https://chat.hospital.example/',
    kinds: { laboratory, imaging: WITHHELD, functional: WITHHELD, pathology: WITHHELD },
    sensitiveWords: ['结核'],
  };
}

export const BLOOD_COUNT = {
  id: 'L1',
  title: '血常规',
  status: 'final',
  wallMs: Date.now() - 86_400_000,
  text: '白细胞: 6.2 10^9/L (3.5-9.5)\nCRP: <5 mg/L',
  marks: { kind: 'laboratory', critical: 'no', sensitive: 'no', content: 'whole' },
} as const satisfies Report;

export const PENDING_CT: Report = {
  id: 'R1',
  title: '胸部CT',
  status: 'pending',
  wallMs: BLOOD_COUNT.wallMs,
};
