/** Lists a consenting patient's recordings, and requests the grant that lets the partner download one. */
import { useQuery } from '@tanstack/react-query';
import { Button, Modal, Table } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { ApprovalKeyGuard } from '../../../recording/keys/ui/approval-key.tsx';
import { useSignRequest } from '../../../recording/recordings/ui/use-sign-request.ts';
import type { AgreementView, ConsentView, SharedRecordingView } from '../api.ts';
import { caseNumberOf } from '../model/terms.ts';
import { useAction } from './use-action.ts';

const GRANT_HOURS = 168;

export function ConsentRecordings(props: {
  readonly agreement: AgreementView;
  readonly consent: ConsentView;
  readonly close: () => void;
}): ReactNode {
  const { agreement, consent, close } = props;
  const { consentId } = consent;
  const t = useTexts();
  const { zone } = useSite().settings;
  const query = useQuery({
    queryKey: ['sharing-recordings', consentId],
    queryFn: () => callApi('GET /api/sharing/consents/:consentId/recordings', { params: { consentId } }),
  });
  const reload = (): void => void query.refetch();
  const act = useAction();
  const sign = useSignRequest(reload);
  useReloadOnChange(reload);
  const request = (callId: string): void => {
    const reason = t('sharing.grantReason', { partnerName: agreement.partnerName, title: agreement.title });
    const body = { callId, reason, caseNumber: caseNumberOf(consentId), hours: GRANT_HOURS, export: true };
    act(callApi('POST /api/recording-requests', { body }).then(sign));
  };
  return (
    <Modal
      open
      width={760}
      title={`${t('nav.recordings')} · ${consent.patient}`}
      footer={null}
      onCancel={close}
    >
      <p className="hint">{t('sharing.recordingsHelp')}</p>
      <ApprovalKeyGuard hint={t('grant.signLater')} />
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('sharing.noRecording')}>
        {(recordings) => (
          <Table<SharedRecordingView>
            size="small"
            rowKey="callId"
            dataSource={recordings}
            pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
            columns={[
              {
                title: t('auditPage.time'),
                render: (_, { startedWallMs, durationMs }) =>
                  `${timeText(startedWallMs, zone, true)} (${durationText(durationMs)})`,
              },
              {
                title: t('sharing.state'),
                render: (_, { state, expiresWallMs }) => {
                  if (state === null) return t('sharing.notShared');
                  if (state !== 'approved') return t(`grantState.${state}`);
                  return t('sharing.sharedUntil', { time: timeText(expiresWallMs ?? 0, zone, true) });
                },
              },
              {
                title: t('sharing.actions'),
                render: (_, { callId, state }) =>
                  state !== 'unsigned' &&
                  state !== 'pending' &&
                  state !== 'approved' && (
                    <Button size="small" onClick={() => request(callId)}>
                      {t('approval.ask')}
                    </Button>
                  ),
              },
            ]}
          />
        )}
      </QueryResult>
    </Modal>
  );
}
