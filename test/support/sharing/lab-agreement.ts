import type { AgreementView } from '#appliance/business/governance/sharing/schemas.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { inNamespace } from '#ops/tooling/lab/shell.js';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { clock } from '../box/test-box.js';
import type { RecordingClient } from '../panel/recording-client.js';
import type { TestPartner } from './test-partner.js';

const OFFICER = 'complianceOfficer';

/**
 * Connects a partner to a lab site, with a signed and approved agreement on appointments and reports.
 * @returns The agreement's ID.
 */
export async function concludeAgreement(
  box: Box,
  staff: RecordingClient,
  partner: TestPartner,
): Promise<string> {
  const post = <T>(path: string, body: object): Promise<T> => staff.call(OFFICER, path, body);
  partner.runner = inNamespace(getSpace(box.plan, 'his').namespace, []).join(' ');
  partner.trust(await staff.call(OFFICER, 'sharing/certificates'));
  const { partnerId } = await post<{ partnerId: string }>('sharing/partners', {
    name: 'clinic',
    ...partner.keys,
  });
  const today = dayOf(clock.wallMs(), box.site.timeZone);
  const { agreementId } = await post<AgreementView>('sharing/agreements', {
    partnerId,
    title: 'test',
    firstDay: addDays(today, -1),
    lastDay: addDays(today, 1),
    data: ['appointments', 'reports'],
    purposes: ['TREAT'],
    consentMethods: ['paper'],
    condition: '',
  });
  const path = `sharing/agreements/${agreementId}`;
  const document = await staff.download(OFFICER, `${path}/file?content=document`);
  await post(`${path}/partner-signature`, { signature: await partner.sign(document) });
  const { approvalId } = await post<{ approvalId: string }>('approvals', {
    kind: 'sharingAgreement',
    subject: agreementId,
    reason: 'test',
    hours: 1,
  });
  await staff.call('dutyManager', `approvals/${approvalId}/decision`, { decision: 'approve' });
  return agreementId;
}
