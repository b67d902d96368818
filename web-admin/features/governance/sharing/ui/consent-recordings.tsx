/** Lists a consenting patient's recordings, and requests the grant that lets the partner download one. */
import type { ReactNode } from 'react';
import type { AgreementView, ConsentView } from '#appliance/business/governance/sharing/schemas.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { durationText } from '#web-admin/ui/clock.ts';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ApprovalKeyGuard } from '../../../recording/keys/ui/approval-key.tsx';
import { useSignRequest } from '../../../recording/recordings/ui/use-sign-request.ts';
import type { SharedRecordingView } from '../schemas.ts';
import { caseNumberOf } from '#appliance/business/governance/sharing/model/terms.ts';

const GRANT_HOURS = 168;

export function ConsentRecordings(props: {
  readonly agreement: AgreementView;
  readonly consent: ConsentView;
  readonly close: () => void;
}): ReactNode {
  const { agreement, consent, close } = props;
  const { consentId } = consent;
  const { t, dateTime } = useTranslator();
  const query = useApi('GET /api/sharing/consents/:consentId/recordings', { params: { consentId } });
  const reload = (): void => void query.refetch();
  const { send } = useAction();
  const sign = useSignRequest(reload);
  useReloadOnChange(reload);
  const request = (callId: string): void => {
    const reason = t('sharing.grantReason', { partnerName: agreement.partnerName, title: agreement.title });
    const body = { callId, reason, caseNumber: caseNumberOf(consentId), hours: GRANT_HOURS, export: true };
    send(() => callApi('POST /api/recording-requests', { body }).then(sign));
  };
  return (
    <Dialog width={760} title={`${t('nav.recordings')} · ${consent.patient}`} close={close}>
      <p className="hint">{t('sharing.recordingsHelp')}</p>
      <ApprovalKeyGuard hint={t('grant.signLater')} />
      <QueryTable<SharedRecordingView>
        query={query}
        emptyText={t('sharing.noRecording')}
        rowKey="callId"
        pageSize={10}
        columns={[
          column(
            t('auditPage.time'),
            ({ startedWallMs, durationMs }) => `${dateTime(startedWallMs)} (${durationText(durationMs)})`,
          ),
          column(t('sharing.state'), ({ state, expiresWallMs }) => {
            if (state === null) return t('sharing.notShared');
            if (state !== 'approved') return t(`grantState.${state}`);
            return t('sharing.sharedUntil', { time: dateTime(expiresWallMs ?? 0) });
          }),
          column(
            t('common.actions'),
            ({ callId, state }) =>
              state !== 'unsigned' &&
              state !== 'pending' &&
              state !== 'approved' && (
                <SmallButton onClick={() => request(callId)}>{t('approval.ask')}</SmallButton>
              ),
          ),
        ]}
      />
    </Dialog>
  );
}
