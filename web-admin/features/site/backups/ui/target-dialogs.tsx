/** Dialogs that set the backup target, and that guide through a rebuild from it. */
import { Form, Steps } from 'antd';
import type { ReactNode } from 'react';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { PasswordField, RadioField, SelectField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { TargetInput } from '../schemas.ts';

const NEW_TARGET = { kind: 'smb', folder: '/mnt/wardline-backup', region: 'us-east-1' } as const;
const STAGES = ['install', 'target', 'kit', 'restore', 'keys', 'history'] as const;
const VALID_HOURS = 4;
/** Each node tests a share in turn. */
const SAVE_TIMEOUT_MS = 60_000;
const WIDTH = 680;

export function TargetDialog(props: {
  readonly saved: TargetInput | null;
  readonly revision: string | undefined;
  readonly close: () => void;
}): ReactNode {
  const { saved, close } = props;
  const { t } = useTranslator();
  const [form] = Form.useForm<TargetInput>();
  const kind = Form.useWatch('kind', form) as TargetInput['kind'] | undefined;
  return (
    <FormFrame<TargetInput>
      title={t('backupTarget.title')}
      form={form}
      initial={{ ...NEW_TARGET, ...saved }}
      revision={props.revision}
      send={(values, revision) =>
        callApi('PUT /api/backup-target', { body: withoutBlanks(values), revision }, SAVE_TIMEOUT_MS)
      }
      close={close}
    >
      <p className="hint">{t('backupTarget.help')}</p>
      <RadioField
        name="kind"
        label={t('backupTarget.kind')}
        options={codeOptions(t, 'backupTarget.kind', ['smb', 'nfs', 's3', 'folder'] as const)}
      />
      {(kind === 'smb' || kind === 'nfs') && (
        <TextField
          name="share"
          label={t('backupTarget.share')}
          placeholder={kind === 'smb' ? '//10.20.0.40/backup' : '10.20.0.40:/volume1/backup'}
          extra={t(kind === 'smb' ? 'backupTarget.smbHelp' : 'backupTarget.nfsHelp')}
        />
      )}
      {kind === 'smb' && (
        <>
          <TextField name="username" label={t('backupTarget.username')} autoComplete="off" />
          <PasswordField
            name="password"
            label={t('backupTarget.password')}
            extra={saved?.kind === 'smb' ? t('backupTarget.passwordKept') : undefined}
          />
        </>
      )}
      {kind === 's3' && (
        <>
          <TextField
            name="endpoint"
            label={t('backupTarget.endpoint')}
            placeholder="https://s3.example.org:9000"
          />
          <TextField name="bucket" label={t('backupTarget.bucket')} extra={t('backupTarget.bucketHelp')} />
          <TextField name="region" label={t('backupTarget.region')} />
          <TextField name="accessKeyId" label={t('backupTarget.accessKeyId')} autoComplete="off" />
          <PasswordField
            name="secretAccessKey"
            label={t('backupTarget.secretAccessKey')}
            extra={saved?.kind === 's3' ? t('backupTarget.secretKept') : undefined}
          />
          <TextAreaField name="caCertificate" label={t('backupTarget.caCertificate')} rows={2} />
        </>
      )}
      {kind === 'folder' && (
        <TextField name="folder" label={t('backupTarget.folder')} extra={t('backupTarget.folderHelp')} />
      )}
    </FormFrame>
  );
}

function Guide({ stage }: { readonly stage: (typeof STAGES)[number] }): ReactNode {
  const { t } = useTranslator();
  const items = STAGES.map((one) => ({ title: t(`rebuild.${one}`), content: t(`rebuild.${one}.help`) }));
  return <Steps orientation="vertical" size="small" current={STAGES.indexOf(stage)} items={items} />;
}

export function RebuildDialog(props: { readonly hasTarget: boolean; readonly close: () => void }): ReactNode {
  const { hasTarget, close } = props;
  const { t, dateTime } = useTranslator();
  const query = useApi('GET /api/backup-target/backups', { enabled: hasTarget });
  const [newest] = query.data?.filter(({ hasKey }) => hasKey) ?? [];
  if (newest === undefined)
    return (
      <Dialog title={t('backupTarget.rebuild')} width={WIDTH} close={close}>
        <Guide stage={hasTarget && query.data?.length !== 0 ? 'kit' : 'target'} />
        {hasTarget && (
          <QueryResult query={query} emptyText={t('rebuild.noBackups')}>
            {() => null}
          </QueryResult>
        )}
      </Dialog>
    );
  const options = query.data?.map(({ backupId, createdWallMs, calls, bytes, hasKey }) => ({
    value: backupId,
    disabled: !hasKey,
    label: t(hasKey ? 'rebuild.option' : 'rebuild.optionWithoutKey', {
      time: dateTime(createdWallMs),
      calls,
      size: bytesText(bytes),
    }),
  }));
  return (
    <FormFrame<Readonly<Record<'subject' | 'reason', string>>>
      title={t('backupTarget.rebuild')}
      width={WIDTH}
      initial={{ subject: newest.backupId }}
      send={(values) =>
        callApi('POST /api/approvals', { body: { ...values, kind: 'rebuild', hours: VALID_HOURS } })
      }
      close={close}
      saveText={t('approval.send')}
    >
      <Guide stage="restore" />
      <SelectField name="subject" label={t('backups.id')} options={options ?? []} />
      <TextField name="reason" label={t('approval.why')} required maxLength={500} />
    </FormFrame>
  );
}
