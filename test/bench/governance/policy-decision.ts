/** Measures a sharing decision from the agreement's row to the verdict, without the store's reads and the audit entry. */
import { generateKeyPairSync, sign } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { RealClock } from '#cluster/base/clock.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import {
  agreementOf,
  draftDocument,
  signForHospital,
} from '#appliance/business/governance/sharing/agreements.js';
import { findDenial } from '#appliance/business/governance/sharing/decide-access.js';
import { CONSENT_METHODS, DATA_KINDS } from '#appliance/business/governance/sharing/model/terms.js';
import { partnerOf } from '#appliance/business/governance/sharing/partners.js';
import { loadSharingPolicy } from '#appliance/business/governance/sharing/policy.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import type { BenchContext } from '../frame.js';

const AGREEMENTS = 20;
const DECISIONS = 3000;

export async function measurePolicyDecision({ add }: BenchContext): Promise<void> {
  const credentials = createTestCa()('admin.a');
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const settings = { siteId: 'box', timeZone: 'Asia/Shanghai' };
  const parts = { ...settings, clock: new RealClock(), credentials: async () => credentials };
  const drafts = Array.from({ length: AGREEMENTS }, async (_, index) => {
    const id = String(index);
    const row = {
      agreement_id: id,
      partner_id: id,
      certificate: credentials.cert,
      signing_key: publicKey.export({ type: 'spki', format: 'pem' }),
      removed_wall_ms: null,
      revoked_wall_ms: null,
    } as TableRow<'sharing_agreements'> & TableRow<'sharing_partners'>;
    const document = await draftDocument(parts, { agreementId: id, title: id }, partnerOf(row), {
      data: DATA_KINDS,
      purposes: ['TREAT'],
      firstDay: '2020-01-01',
      lastDay: '2099-01-01',
      consentMethods: CONSENT_METHODS,
      condition: 'context.address.isInRange(ip("192.0.2.0/24"))',
    });
    const ours = await signForHospital(parts, document, { requestedBy: 'a', approvedBy: 'b' });
    const theirs = sign('sha256', Buffer.from(document), privateKey).toString('base64');
    return { ...row, document, partner_signature: theirs, hospital_signature: JSON.stringify(ours) };
  });
  const [rows, policy] = [await Promise.all(drafts), await loadSharingPolicy()];
  // The samples include each agreement's first decision, which verifies its signatures and parses its policies.
  for (let index = 0; index < DECISIONS; index += 1) {
    const row = rows[index % AGREEMENTS]!;
    const isAllowed = index % 3 > 0;
    const [startMs, nowWallMs] = [performance.now(), Date.now()];
    const denial = findDenial(policy, agreementOf(row, credentials.ca, nowWallMs), {
      partnerId: row.partner_id,
      action: 'readReports',
      purpose: isAllowed ? 'TREAT' : 'HRESCH',
      nowWallMs,
      hour: 9,
      address: '192.0.2.1',
      consentMethod: 'paper',
      hasRecordingGrant: false,
    });
    add('policyDecisionMs', performance.now() - startMs);
    if (denial !== (isAllowed ? undefined : 'purpose')) throw new Error(`wrong decision: ${String(denial)}`);
    await setImmediate();
  }
}
