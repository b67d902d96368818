/** The list of backups, with the buttons that make, upload, download, verify and restore one. */
import { useMutation } from '@tanstack/react-query';
import { Button, Card, Form, Input, Space, Table, Tag, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi, toApiError, urlOf } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { uploadInChunks } from '#web-admin/ui/upload.ts';
import { OperationPreview } from '../../../platform/operations/ui/operation-progress.tsx';
import { bytesText } from '#cluster/base/bytes-text.ts';
import type { BackupsView } from '../api.ts';
import { ApprovalGate } from '../../../platform/accounts/ui/approval-gate.tsx';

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
      initial={{}}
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
      <Form.Item
        name="reason"
        label={t('approval.why')}
        rules={[{ required: true, message: t('login.needed') }]}
      >
        <Input.TextArea rows={2} maxLength={500} />
      </Form.Item>
    </FormFrame>
  );
}

export function BackupList(props: {
  readonly backups: readonly Backup[];
  readonly onStarted: (operationId: string) => void;
  readonly onRequested: () => void;
}): ReactNode {
  const { backups, onStarted, onRequested } = props;
  const t = useTexts();
  const { account, settings } = useSite();
  const [restoring, setRestoring] = useState<string>();
  const [percent, setPercent] = useState<number>();
  const start = useMutation({
    mutationFn: (send: () => Promise<Started>) => send(),
    onSuccess: ({ operationId }) => {
      onStarted(operationId);
    },
    onSettled: () => {
      setPercent(undefined);
    },
    networkMode: 'always',
  });
  const mayOperate = hasRole(account, ...OPERATOR_ROLES);
  const buttons = (
    <Space>
      <Upload
        showUploadList={false}
        disabled={start.isPending}
        beforeUpload={(file) => {
          start.mutate(() => upload(file, setPercent));
          return false;
        }}
      >
        <Button size="small" loading={percent !== undefined}>
          {percent === undefined ? t('backups.upload') : t('backups.uploading', { percent })}
        </Button>
      </Upload>
      <Button
        size="small"
        type="primary"
        disabled={start.isPending}
        onClick={() => {
          start.mutate(() => callApi('POST /api/backups'));
        }}
      >
        {t('backups.create')}
      </Button>
    </Space>
  );
  const actionsOf = ({ backupId }: Backup): ReactNode => (
    <Space>
      <ApprovalGate kind="downloadBackup" subject={backupId} label={t('backups.askDownload')}>
        <Button size="small" download href={urlOf('/api/backups/:backupId/file', { params: { backupId } })}>
          {t('backups.download')}
        </Button>
      </ApprovalGate>
      <Button
        size="small"
        disabled={start.isPending}
        onClick={() => {
          start.mutate(() => callApi('POST /api/backups/:backupId/check', { params: { backupId } }));
        }}
      >
        {t('backups.check')}
      </Button>
      <Button
        size="small"
        onClick={() => {
          setRestoring(backupId);
        }}
      >
        {t('backups.restore')}
      </Button>
    </Space>
  );
  return (
    <Card size="small" className="gap-above" title={t('backups.list')} extra={mayOperate ? buttons : null}>
      {start.error === null ? null : <ErrorNotice error={toApiError(start.error)} />}
      <Table<Backup>
        size="small"
        rowKey="backupId"
        dataSource={backups}
        scroll={{ x: true }}
        locale={{ emptyText: t('backups.none') }}
        pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
        columns={[
          { title: t('backups.time'), render: (_, one) => timeText(one.createdWallMs, settings.zone, true) },
          { title: t('backups.id'), dataIndex: 'backupId' },
          { title: t('backups.origin'), render: (_, one) => t(`backups.origin.${one.origin}`) },
          { title: t('backups.calls'), dataIndex: 'calls' },
          { title: t('backups.size'), render: (_, one) => bytesText(one.bytes) },
          {
            title: t('backups.nodes'),
            render: (_, { nodeIds }) => <Tag>{nodeIds.toSorted().join(', ').toUpperCase()}</Tag>,
          },
          ...(mayOperate
            ? [{ title: t('backups.actions'), render: (_: unknown, one: Backup) => actionsOf(one) }]
            : []),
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
