/** Dialogs for a queue's requirements, the verification policy and the registry. */
import { useQuery } from '@tanstack/react-query';
import { Checkbox, Form, Input, InputNumber, Select } from 'antd';
import type { ReactNode } from 'react';
import { LICENCE_SCOPES } from '#firmware-config/schema/qualifications.ts';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import type { Overview } from '../api.ts';
import { ConfirmField, useChange } from './parts.tsx';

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
  const { t, language } = useI18n();
  const { directory } = useSite();
  const change = useChange();
  const courses = overview.courses.filter(({ isArchived }) => !isArchived);
  return (
    <FormFrame<Body<'PUT /api/qualifications/queues/:departmentId'>>
      title={departmentName(directory, departmentId, language)}
      initial={{ isClinical, scopes: [...scopes], courseIds: [...courseIds], isConfirmed: false }}
      send={(body) =>
        change(callApi('PUT /api/qualifications/queues/:departmentId', { params: { departmentId }, body }))
      }
      close={close}
    >
      <Form.Item name="isClinical" valuePropName="checked">
        <Checkbox>{t('qualifications.isClinical')}</Checkbox>
      </Form.Item>
      <Form.Item name="scopes" label={t('qualifications.scopes')} extra={t('qualifications.scopesHelp')}>
        <Checkbox.Group
          options={LICENCE_SCOPES.map((value) => ({ value, label: t(`licenceScope.${value}`) }))}
        />
      </Form.Item>
      <Form.Item name="courseIds" label={t('qualifications.requiredCourses')}>
        <Select
          mode="multiple"
          options={courses.map(({ courseId, title }) => ({ value: courseId, label: title }))}
        />
      </Form.Item>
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
      send={(body) => change(callApi('PUT /api/qualifications/policy', { body }))}
      close={close}
    >
      <Form.Item
        name="transitionEndsOn"
        label={t('qualifications.transitionEndsOn')}
        extra={t('qualifications.transitionHelp')}
      >
        <Input type="date" />
      </Form.Item>
      <Form.Item name="recheckDays" label={t('qualifications.recheckDays')}>
        <InputNumber min={30} precision={0} />
      </Form.Item>
      <Form.Item name="isRecheckEnforced" valuePropName="checked">
        <Checkbox>{t('qualifications.isRecheckEnforced')}</Checkbox>
      </Form.Item>
      <ConfirmField />
    </FormFrame>
  );
}

export function RegistryDialog({ close }: Pick<DialogProps, 'close'>): ReactNode {
  const t = useTexts();
  const change = useChange();
  const query = useQuery({
    queryKey: ['licence-registry'],
    queryFn: () => callApi('GET /api/qualifications/registry'),
  });
  const send = ({ authorization, ...fields }: Required<Body<'PUT /api/qualifications/registry'>>) =>
    change(
      callApi('PUT /api/qualifications/registry', {
        body: { ...fields, ...(authorization !== '' && { authorization }) },
      }),
    );
  return (
    <QueryResult query={query}>
      {({ url, caCertificate, hasAuthorization }) => (
        <FormFrame
          title={t('licence.registry')}
          initial={{ url, caCertificate, authorization: '' }}
          send={send}
          close={close}
        >
          <Form.Item name="url" label={t('registry.url')} extra={t('registry.help')}>
            <Input placeholder="https://" />
          </Form.Item>
          <Form.Item
            name="authorization"
            label={t('registry.authorization')}
            extra={hasAuthorization ? t('registry.kept') : null}
          >
            <Input.Password autoComplete="new-password" />
          </Form.Item>
          <Form.Item name="caCertificate" label={t('registry.caCertificate')}>
            <Input.TextArea rows={3} />
          </Form.Item>
        </FormFrame>
      )}
    </QueryResult>
  );
}
