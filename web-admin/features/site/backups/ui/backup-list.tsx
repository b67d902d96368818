/** The list of backups, with the buttons that make, upload, download, verify and restore one. */
import { Card, Space, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, urlOf } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { uploadInChunks } from '#web-admin/ui/upload.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ApprovalGate } from '../../../platform/accounts/ui/approval-gate.tsx';
import { OperationPreview } from '../../../platform/operations/ui/operation-progress.tsx';
import type { BackupsView } from '../schemas.ts';

type Backup = BackupsView['backups'][number];

interface Started {
  readonly operationId: string;
}

const VALID_HOURS = 4;

async function upload(file: File, onProgress: (percent: number) => void): Promise<Started> {
  const params = { uploadId: crypto.randomUUID() };
  await uploadInChunks(
    file,
    (body) => callApi('PUT /api/backup-uploads/:uploadId', { params, body }),
    onProgress,
  );
  return callApi('POST /api/backup-uploads/:uploadId/finish', { params });
}

function RestoreDialog({
  backupId,
  onClose,
}: {
  readonly backupId: string;
  readonly onClose: () => void;
}): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<{ readonly reason: string }>
      title={t('approvalAction.restore', { subject: backupId })}
      send={({ reason }) =>
        callApi('POST /api/approvals', {
          body: { kind: 'restore', subject: backupId, reason, hours: VALID_HOURS },
        })
      }
      close={onClose}
      saveText={t('approval.send')}
    >
      <p className="hint">{t('backups.restoreHelp')}</p>
      <OperationPreview kind="restore" params={{ backupId }} />
      <TextAreaField name="reason" label={t('approval.why')} required rows={2} maxLength={500} />
    </FormFrame>
  );
}

export function BackupList(props: {
  readonly backups: readonly Backup[];
  readonly onStarted: (operationId: string) => void;
  readonly onRequested: () => void;
}): ReactNode {
  const { backups, onStarted, onRequested } = props;
  const { t, dateTime } = useTranslator();
  const [restoring, setRestoring] = useState<string>();
  const [percent, setPercent] = useState<number>();
  const { isBusy, notice, send } = useSubmission();
  const start = (work: () => Promise<Started>): void =>
    send(
      () => work().finally(() => setPercent(undefined)),
      ({ operationId }) => onStarted(operationId),
    );
  const mayOperate = useHasRole(...OPERATOR_ROLES);
  const buttons = (
    <Space>
      <FileButton
        size="small"
        loading={percent !== undefined}
        label={percent === undefined ? t('backups.upload') : t('backups.uploading', { percent })}
        disabled={isBusy}
        onFile={(file) => start(() => upload(file, setPercent))}
      />
      <SmallButton type="primary" disabled={isBusy} onClick={() => start(() => callApi('POST /api/backups'))}>
        {t('backups.create')}
      </SmallButton>
    </Space>
  );
  const actionsOf = ({ backupId }: Backup): ReactNode => (
    <Space>
      <ApprovalGate kind="downloadBackup" subject={backupId} label={t('backups.askDownload')}>
        <SmallButton download href={urlOf('/api/backups/:backupId/file', { params: { backupId } })}>
          {t('common.download')}
        </SmallButton>
      </ApprovalGate>
      <SmallButton
        disabled={isBusy}
        onClick={() => start(() => callApi('POST /api/backups/:backupId/check', { params: { backupId } }))}
      >
        {t('backups.check')}
      </SmallButton>
      <SmallButton onClick={() => setRestoring(backupId)}>{t('backups.restore')}</SmallButton>
    </Space>
  );
  return (
    <Card size="small" className="gap-above" title={t('backups.list')} extra={mayOperate ? buttons : null}>
      {notice}
      <DataTable<Backup>
        rowKey="backupId"
        rows={backups}
        scroll={{ x: true }}
        emptyText={t('backups.none')}
        pageSize={10}
        columns={[
          column(t('backups.time'), (one) => dateTime(one.createdWallMs)),
          column(t('backups.id'), 'backupId'),
          column(t('backups.origin'), (one) => t(`backups.origin.${one.origin}`)),
          column(t('backups.calls'), 'calls'),
          column(t('backups.size'), (one) => bytesText(one.bytes)),
          column(t('backups.nodes'), ({ nodeIds }) => (
            <Tag>{nodeIds.toSorted().join(', ').toUpperCase()}</Tag>
          )),
          column(t('common.actions'), (one) => actionsOf(one), { hidden: !mayOperate }),
        ]}
      />
      {restoring === undefined ? null : (
        <RestoreDialog
          backupId={restoring}
          onClose={() => {
            setRestoring(undefined);
            onRequested();
          }}
        />
      )}
    </Card>
  );
}
