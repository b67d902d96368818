/** Dialogs for a queue's requirements, the verification policy and the registry. */
import { Checkbox } from 'antd';
import type { ReactNode } from 'react';
import type { Overview } from '#appliance/business/workforce/qualifications/schemas.ts';
import { LICENCE_SCOPES } from '#cluster/schema/qualifications.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import {
  CheckboxField,
  Field,
  IntegerField,
  PasswordField,
  SelectField,
  TextAreaField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ConfirmField, useChange } from './parts.tsx';
import { DateField } from '#web-admin/ui/date-fields.tsx';

interface DialogProps {
  readonly overview: Overview;
  readonly close: () => void;
}

export function RuleDialog({
  rule,
  overview,
  close,
}: DialogProps & { readonly rule: Overview['rules'][number] }): ReactNode {
  const { departmentId, isClinical, scopes, courseIds } = rule;
  const { t, department } = useTranslator();
  const change = useChange();
  const courses = overview.courses.filter(({ isArchived }) => !isArchived);
  return (
    <FormFrame<Body<'PUT /api/qualifications/queues/:departmentId'>>
      title={department(departmentId)}
      initial={{ isClinical, scopes: [...scopes], courseIds: [...courseIds], isConfirmed: false }}
      revision={rule.revision}
      send={(body, revision) =>
        change(
          callApi('PUT /api/qualifications/queues/:departmentId', {
            params: { departmentId },
            body,
            revision,
          }),
        )
      }
      close={close}
    >
      <CheckboxField name="isClinical" label={t('qualifications.isClinical')} />
      <Field name="scopes" label={t('qualifications.scopes')} extra={t('qualifications.scopesHelp')}>
        <Checkbox.Group options={codeOptions(t, 'licenceScope', LICENCE_SCOPES)} />
      </Field>
      <SelectField
        name="courseIds"
        label={t('qualifications.requiredCourses')}
        mode="multiple"
        options={courses.map(({ courseId, title }) => ({ value: courseId, label: title }))}
      />
      <ConfirmField />
    </FormFrame>
  );
}

export function PolicyDialog({ overview, close }: DialogProps): ReactNode {
  const { transitionEndsOn, recheckDays, isRecheckEnforced } = overview.policy;
  const t = useTexts();
  const change = useChange();
  return (
    <FormFrame<Body<'PUT /api/qualifications/policy'>>
      title={t('qualifications.policy')}
      initial={{
        transitionEndsOn: transitionEndsOn ?? '',
        recheckDays,
        isRecheckEnforced,
        isConfirmed: false,
      }}
      revision={overview.policy.revision}
      send={(body, revision) => change(callApi('PUT /api/qualifications/policy', { body, revision }))}
      close={close}
    >
      <DateField
        name="transitionEndsOn"
        label={t('qualifications.transitionEndsOn')}
        extra={t('qualifications.transitionHelp')}
      />
      <IntegerField name="recheckDays" label={t('qualifications.recheckDays')} min={30} />
      <CheckboxField name="isRecheckEnforced" label={t('qualifications.isRecheckEnforced')} />
      <ConfirmField />
    </FormFrame>
  );
}

export function RegistryDialog({ close }: Pick<DialogProps, 'close'>): ReactNode {
  const t = useTexts();
  const change = useChange();
  const query = useApi('GET /api/qualifications/registry', { queryKey: ['licence-registry'] });
  const send = (
    { authorization, ...fields }: Required<Body<'PUT /api/qualifications/registry'>>,
    revision: string,
  ) =>
    change(
      callApi('PUT /api/qualifications/registry', {
        body: { ...fields, ...(authorization !== '' && { authorization }) },
        revision,
      }),
    );
  return (
    <QueryResult query={query}>
      {({ url, caCertificate, hasAuthorization, revision }) => (
        <FormFrame
          title={t('licence.registry')}
          initial={{ url, caCertificate, authorization: '' }}
          revision={revision}
          send={send}
          close={close}
        >
          <TextField name="url" label={t('registry.url')} extra={t('registry.help')} placeholder="https://" />
          <PasswordField
            name="authorization"
            label={t('registry.authorization')}
            extra={hasAuthorization ? t('registry.kept') : null}
          />
          <TextAreaField name="caCertificate" label={t('registry.caCertificate')} rows={3} />
        </FormFrame>
      )}
    </QueryResult>
  );
}
