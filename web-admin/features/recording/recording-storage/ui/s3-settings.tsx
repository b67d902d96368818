/** Shows the S3 settings, and lets an administrator test, change and remove them. */
import { Button, Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField, PasswordField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { S3Input } from '../schemas.ts';
import { STORAGE_EDITORS } from '../model/roles.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { knownErrorText } from '#web-admin/ui/error-text.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

type TestResults = ApiResponse<'POST /api/recording-storage/s3/test'>;

const NEW_SETTINGS = { region: 'us-east-1', ageDays: 90 };

/** Trims pasted text and leaves out the empty fields. */
function bodyOf(values: S3Input): S3Input {
  const trimmed = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'string' ? value.trim() : value,
  ]);
  return Object.fromEntries(trimmed.filter(([, value]) => value !== '')) as S3Input;
}

function S3Form(props: {
  readonly saved: S3Input | null;
  readonly revision: string;
  readonly close: () => void;
}): ReactNode {
  const { saved, close } = props;
  const t = useTexts();
  const [form] = Form.useForm<S3Input>();
  const [results, setResults] = useState<TestResults>([]);
  const testing = useSubmission({ form });
  const test = (): void => {
    setResults([]);
    const body = bodyOf(form.getFieldsValue());
    testing.send(() => callApi('POST /api/recording-storage/s3/test', { body }), setResults);
  };
  return (
    <FormFrame<S3Input>
      title={t('storage.s3')}
      form={form}
      initial={saved ?? NEW_SETTINGS}
      revision={props.revision}
      send={(values, revision) =>
        callApi('POST /api/recording-storage/s3', { body: bodyOf(values), revision })
      }
      close={close}
      extra={
        <Button loading={testing.isBusy} onClick={test}>
          {t('storage.test')}
        </Button>
      }
    >
      <TextField name="endpoint" label={t('storage.endpoint')} placeholder="https://s3.example.org:9000" />
      <TextField name="bucket" label={t('storage.bucket')} />
      <TextField name="region" label={t('storage.region')} />
      <TextField name="accessKeyId" label={t('storage.accessKeyId')} autoComplete="off" />
      <PasswordField
        name="secretAccessKey"
        label={t('storage.secretAccessKey')}
        extra={saved === null ? undefined : t('storage.secretKept')}
      />
      <TextAreaField
        name="caCertificate"
        label={t('storage.caCertificate')}
        extra={t('storage.caHelp')}
        rows={2}
      />
      <IntegerField name="ageDays" label={t('storage.ageDays')} min={1} />
      {testing.notice}
      {results.map(({ nodeId, error }) => {
        const problem = error && (knownErrorText(t, { ...error, retryable: false }) ?? error.message);
        return (
          <Notice
            key={nodeId}
            type={problem === null ? 'success' : 'error'}
            title={t('storage.testResult', {
              node: nodeId.toUpperCase(),
              result: problem ?? t('storage.testPassed'),
            })}
          />
        );
      })}
    </FormFrame>
  );
}

export function S3Settings(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useApi('GET /api/recording-storage/s3');
  const [isEditing, setEditing] = useState(false);
  const removal = useSubmission();
  const reload = (): void => {
    setEditing(false);
    void query.refetch();
  };
  const remove = (): void => {
    removal.send(() => callApi('DELETE /api/recording-storage/s3'), reload);
  };
  return (
    <QueryResult query={query}>
      {({ settings, revision }) => (
        <>
          {settings === null ? (
            <p>{t('storage.noS3')}</p>
          ) : (
            <FactList
              className="gap-below"
              items={(['endpoint', 'bucket', 'region', 'accessKeyId', 'ageDays'] as const).map((key) => ({
                key,
                label: t(`storage.${key}`),
                children: settings[key],
              }))}
            />
          )}
          {hasRole(account, ...STORAGE_EDITORS) ? (
            <div className="row-acts gap-below">
              <Button type="primary" onClick={() => setEditing(true)}>
                {t(settings === null ? 'storage.setUp' : 'common.edit')}
              </Button>
              {settings === null ? null : (
                <ConfirmButton
                  loading={removal.isBusy}
                  label={t('storage.remove')}
                  question={t('storage.removeSure')}
                  onConfirm={remove}
                />
              )}
            </div>
          ) : (
            <p className="hint">{t('storage.editors')}</p>
          )}
          {removal.notice}
          {isEditing ? <S3Form saved={settings} revision={revision} close={reload} /> : null}
        </>
      )}
    </QueryResult>
  );
}
