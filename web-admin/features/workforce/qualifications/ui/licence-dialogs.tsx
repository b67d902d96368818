/** Dialogs for uploading and reviewing a licence, and for granting an override. */
import { DownloadOutlined, UploadOutlined } from '@ant-design/icons';
import { Alert, Button, Form, Modal, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.ts';
import { qualificationHints } from '#appliance/business/workforce/qualifications/model/hints.ts';
import { VERIFIERS } from '#appliance/business/workforce/qualifications/model/roles.ts';
import type { LicenceView } from '#appliance/business/workforce/qualifications/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { LICENCE_SCOPES, OVERRIDE_HOURS_MAX, type LicenceScope } from '#cluster/schema/qualifications.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, download, urlOf } from '#web-admin/ui/api.ts';
import { Field, IntegerField, RadioField, TextField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { fixText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { toBase64 } from '#web-admin/ui/upload.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { LicenceTag, useChange } from './parts.tsx';
import { DateField } from '#web-admin/ui/date-fields.tsx';

interface DialogProps {
  readonly agentId: string;
  readonly close: () => void;
}

interface UploadValues {
  readonly number: string;
  readonly scope: LicenceScope;
  readonly expiresOn: string;
  readonly mobile: string;
  /** Named like the request's field, so that the server's error is shown here. */
  readonly base64: File;
}

function FileField(props: { readonly value?: File; readonly onChange?: (file: File) => void }): ReactNode {
  const t = useTexts();
  return (
    <Space>
      <FileButton
        icon={<UploadOutlined />}
        label={t('common.chooseFile')}
        accept=".pdf,.jpg,.jpeg,.png"
        onFile={(file) => props.onChange?.(file)}
      />
      {props.value?.name}
    </Space>
  );
}

export function UploadDialog({ agentId, close }: DialogProps): ReactNode {
  const { t, language } = useI18n();
  const change = useChange();
  const send = async ({ base64: file, mobile, number, ...fields }: UploadValues): Promise<unknown> => {
    const base64 = await toBase64(file);
    const body = { ...fields, number: number.trim(), base64, ...(mobile !== '' && { mobile }) };
    return change(
      callApi('POST /api/qualifications/agents/:agentId/licences', { params: { agentId }, body }),
    );
  };
  const checkFile = (_: unknown, file: File | undefined): Promise<void> =>
    file !== undefined && file.size <= ATTACHMENT_BYTES_MAX
      ? Promise.resolve()
      : Promise.reject(new Error(fixText(language, { fix: qualificationHints.licenceFile.en })));
  return (
    <FormFrame<UploadValues>
      title={t('licence.upload')}
      initial={{ number: '', scope: 'nurse', expiresOn: '', mobile: '' }}
      saveText={t('licence.submit')}
      send={send}
      close={close}
    >
      <Field
        name="base64"
        label={t('licence.file')}
        extra={t('licence.fileHelp')}
        rules={[{ validator: checkFile }]}
      >
        <FileField />
      </Field>
      <TextField name="number" label={t('licence.number')} maxLength={40} autoComplete="off" />
      <RadioField
        name="scope"
        label={t('licence.scope')}
        options={codeOptions(t, 'licenceScope', LICENCE_SCOPES)}
      />
      <DateField name="expiresOn" label={t('licence.expiresOn')} extra={t('licence.expiresOnHelp')} />
      <TextField name="mobile" label={t('licence.mobile')} inputMode="tel" autoComplete="off" />
    </FormFrame>
  );
}

function LicenceFacts({
  agentId,
  licence,
}: {
  readonly agentId: string;
  readonly licence: LicenceView;
}): ReactNode {
  const { t, agent } = useTranslator();
  const { settings } = useSite();
  const { decidedBy, registryResult, registryWallMs, recheckWallMs } = licence;
  const dateOf = (wallMs: number | null): string | null =>
    wallMs === null ? null : dayOf(wallMs, settings.zone);
  const facts: readonly (readonly [string, ReactNode])[] = [
    [t('common.agent'), `${agent(agentId)} · ${agentId}`],
    [t('licence.state'), <LicenceTag key="state" licence={licence} />],
    [t('licence.number'), licence.number],
    [t('licence.scope'), t(`licenceScope.${licence.scope}`)],
    [t('licence.expiresOn'), licence.expiresOn],
    [t('licence.uploaded'), `${licence.uploadedBy} · ${dayOf(licence.uploadedWallMs, settings.zone)}`],
    [t('licence.decidedBy'), decidedBy === '' ? t('licence.registry') : decidedBy],
    [t('licence.verifiedOn'), dateOf(licence.verifiedWallMs)],
    [t('licence.recheckBy'), dateOf(recheckWallMs)],
    [
      t('licence.registry'),
      registryResult && `${t(`registryResult.${registryResult}`)} · ${dateOf(registryWallMs) ?? ''}`,
    ],
    [t('licence.comment'), licence.comment === '' ? null : licence.comment],
  ];
  const items = facts.flatMap(([label, children]) =>
    children === null ? [] : { key: label, label, children },
  );
  return <FactList column={2} className="gap-below" items={items} />;
}

export function ReviewDialog(
  props: DialogProps & { readonly licence: LicenceView; readonly hasRegistry: boolean },
): ReactNode {
  const { agentId, licence, hasRegistry, close } = props;
  const { licenceId, state, fileType, mayVerify, daysLeft } = licence;
  const t = useTexts();
  const isVerifier = hasRole(useSite().account, ...VERIFIERS) && state !== 'replaced' && state !== 'rejected';
  const change = useChange();
  const [form] = Form.useForm<{ comment: string }>();
  const { isBusy, notice, send } = useSubmission({ form });
  const [problem, setProblem] = useState('');
  const params = { licenceId };
  const decide = (action: 'verify' | 'reject' | 'revoke') => () => {
    const body = { action, from: state, comment: form.getFieldsValue().comment };
    send(() => change(callApi('POST /api/licences/:licenceId/decision', { params, body })), close);
  };
  const askRegistry = (): void => {
    send(
      () => change(callApi('POST /api/licences/:licenceId/registry-check', { params })),
      (answer) => setProblem(answer.problem),
    );
  };
  const save = (): void => {
    const name = `licence-${agentId}.${fileType.replace(/.*\//, '')}`;
    send(() => download('GET /api/licences/:licenceId/file', { params }, name));
  };
  const refusal = state === 'pending' ? 'reject' : 'revoke';
  const footer = (
    <>
      <Button icon={<DownloadOutlined />} disabled={isBusy} onClick={save}>
        {t('licence.download')}
      </Button>
      {isVerifier && hasRegistry ? (
        <Button disabled={isBusy} onClick={askRegistry}>
          {t('licence.askRegistry')}
        </Button>
      ) : null}
      {isVerifier && state !== 'revoked' ? (
        <Button disabled={isBusy} onClick={decide(refusal)}>
          {t(`licence.${refusal}`)}
        </Button>
      ) : null}
      {isVerifier && daysLeft >= 0 ? (
        <Button type="primary" disabled={isBusy || !mayVerify} onClick={decide('verify')}>
          {t(state === 'pending' ? 'licence.verify' : 'licence.verifyAgain')}
        </Button>
      ) : null}
    </>
  );
  return (
    <Modal open title={t('licence.title')} width={680} footer={footer} onCancel={close}>
      <LicenceFacts agentId={agentId} licence={licence} />
      {fileType.startsWith('image/') ? (
        <img
          className="licence-image"
          alt={t('licence.file')}
          src={urlOf('/api/licences/:licenceId/file', { params })}
        />
      ) : null}
      <Form form={form} layout="vertical" initialValues={{ comment: '' }}>
        {isVerifier ? (
          <TextField
            name="comment"
            label={t('licence.comment')}
            extra={t(mayVerify ? 'licence.reviewHelp' : 'error.QUALIFICATION_SECOND_PERSON')}
            maxLength={500}
          />
        ) : null}
      </Form>
      {problem === '' ? null : (
        <Alert type="warning" showIcon title={t('registryResult.failed')} description={problem} />
      )}
      {notice}
    </Modal>
  );
}

export function OverrideDialog({
  agentId,
  departmentId,
  close,
}: DialogProps & { readonly departmentId: string }): ReactNode {
  const { t, agent, department } = useTranslator();
  const change = useChange();
  const params = { agentId, departmentId };
  return (
    <FormFrame<{ hours: number; reason: string }>
      title={t('override.grant')}
      initial={{ hours: 8, reason: '' }}
      send={(body) =>
        change(callApi('PUT /api/qualifications/agents/:agentId/overrides/:departmentId', { params, body }))
      }
      close={close}
    >
      <p>
        {t('override.help', {
          name: agent(agentId),
          department: department(departmentId),
        })}
      </p>
      <IntegerField name="hours" label={t('override.hours')} min={1} max={OVERRIDE_HOURS_MAX} />
      <TextField name="reason" label={t('common.reason')} maxLength={500} />
    </FormFrame>
  );
}
