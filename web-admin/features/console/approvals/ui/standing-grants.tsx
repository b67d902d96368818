/** The standing grants in force, and the form that requests or renews one. */
import { Card, Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import {
  GRANT_DAYS_MAX,
  grantSubjectOf,
  STANDING_ACCESSES,
  type GrantTerms,
} from '#appliance/business/patients/access/model/standing-grants.ts';
import { DECIDERS } from '#web-admin/auth/model/approval-actions.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField, RadioField, TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

type Grant = ApiResponse<'GET /api/standing-grants'>[number];
type Values = GrantTerms & { readonly reason: string };

const REFRESH_MS = 5000;
const REQUEST_HOURS = 168;

function GrantForm(props: {
  readonly initial: Partial<Values>;
  readonly close: () => void;
  readonly done: () => void;
}): ReactNode {
  const { initial, close, done } = props;
  const t = useTexts();
  const [form] = Form.useForm<Values>();
  const access = Form.useWatch('access', form);
  const send = async ({ reason, ...terms }: Values): Promise<void> => {
    const subject = grantSubjectOf(terms.access === 'notes' ? { ...terms, role: 'supervisor' } : terms);
    await callApi('POST /api/approvals', {
      body: { kind: 'standingGrant', subject, reason, hours: REQUEST_HOURS },
    });
    done();
  };
  return (
    <FormFrame<Values>
      form={form}
      width={620}
      title={t('standingGrant.ask')}
      initial={{ role: 'agent', days: 90, ...initial }}
      send={send}
      close={close}
      saveText={t('approval.send')}
    >
      <p>{t('standingGrant.help')}</p>
      <RadioField
        name="access"
        label={t('standingGrant.access')}
        required
        vertical
        options={codeOptions(t, 'standingAccess', STANDING_ACCESSES)}
      />
      {access === 'recordByCheck' && <Notice type="warning" title={t('standingGrant.checkRisk')} />}
      {access !== 'notes' && (
        <RadioField
          name="role"
          label={t('standingGrant.role')}
          options={codeOptions(t, 'role', AGENT_ROLES)}
        />
      )}
      <IntegerField name="days" label={t('standingGrant.days')} required min={1} max={GRANT_DAYS_MAX} />
      <TextAreaField name="reason" label={t('approval.why')} required rows={2} maxLength={500} />
    </FormFrame>
  );
}

export function useGrants() {
  return useApi('GET /api/standing-grants', { refetchInterval: REFRESH_MS });
}

export function StandingGrants({
  query,
  done,
}: {
  readonly query: ReturnType<typeof useGrants>;
  readonly done: () => void;
}): ReactNode {
  const { t, word, minute } = useTranslator();
  const mayChange = useHasRole(...DECIDERS);
  const { notice, send } = useSubmission();
  const [asked, setAsked] = useState<Partial<Values>>();
  const actions = ({ grantId: id, role, access }: Grant): ReactNode => (
    <span className="row-acts">
      <SmallButton onClick={() => setAsked({ role, access: access as Values['access'] })}>
        {t('standingGrant.renew')}
      </SmallButton>
      <ConfirmButton
        size="small"
        danger
        label={t('standingGrant.revoke')}
        question={t('standingGrant.revokeSure')}
        onConfirm={() => send(() => callApi('DELETE /api/standing-grants/:id', { params: { id } }), done)}
      />
    </span>
  );
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('standingGrant.title')}
      extra={
        mayChange && <ActionButton size="small" action="standingGrant.ask" onClick={() => setAsked({})} />
      }
    >
      {notice}
      <QueryResult query={query}>
        {(grants) =>
          grants.length === 0 ? (
            <span className="hint">{t('standingGrant.none')}</span>
          ) : (
            <DataTable<Grant>
              rowKey="grantId"
              rows={grants}
              columns={[
                column(t('standingGrant.role'), ({ role }) => word('role', role)),
                column(t('standingGrant.access'), ({ access }) => word('standingAccess', access)),
                column(t('standingGrant.givenBy'), (one) => `${one.requestedByName}, ${one.approvedByName}`),
                column(t('standingGrant.until'), ({ expiresWallMs }) => minute(expiresWallMs)),
                ...(mayChange ? [column<Grant>(t('common.actions'), actions)] : []),
              ]}
            />
          )
        }
      </QueryResult>
      {asked !== undefined && <GrantForm initial={asked} close={() => setAsked(undefined)} done={done} />}
    </Card>
  );
}
