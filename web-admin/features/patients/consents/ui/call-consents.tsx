/** The button on the patient card that lists the patient's consent forms, sends one, and records a withdrawal. */
import { App, Divider } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ConsentDraft } from '#appliance/business/patients/consents/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { STATES_BEFORE } from '#cluster/schema/consent-types.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import type { ConsentRow } from '../schemas.ts';
import { DraftFields, ReasonDialog, StateTag } from './common.tsx';

interface CallProps {
  readonly params: { readonly callId: string; readonly patientRef: string };
}

function CallDialog({ params, close }: CallProps & { readonly close: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const { zone } = useSite().settings;
  const [withdrawnId, setWithdrawnId] = useState<string>();
  const query = useApi('GET /api/calls/:callId/patients/:patientRef/consents', { params });
  const columns: Column<ConsentRow>[] = [
    column(t('consents.sent'), (one) => dayOf(one.createdWallMs, zone)),
    column(t('consents.form'), (one) => one.titles[language]),
    column(t('consents.state'), ({ id, state }) => (
      <>
        <StateTag state={state} />{' '}
        {STATES_BEFORE.withdrawn.includes(state) && (
          <SmallButton onClick={() => setWithdrawnId(id)}>{t('consents.withdraw')}</SmallButton>
        )}
      </>
    )),
  ];
  if (withdrawnId !== undefined)
    return (
      <ReasonDialog
        action="withdraw"
        send={(body) =>
          callApi('POST /api/calls/:callId/patients/:patientRef/consents/:id/withdraw', {
            params: { ...params, id: withdrawnId },
            body,
          })
        }
        close={() => {
          setWithdrawnId(undefined);
          void query.refetch();
        }}
      />
    );
  return (
    <FormFrame<ConsentDraft>
      title={t('nav.consents')}
      saveText={t('consents.sendBySms')}
      width={680}
      send={(body) => callApi('POST /api/calls/:callId/patients/:patientRef/consents', { params, body })}
      close={close}
      onSaved={() => {
        void message.success(t('consents.linkSent'));
        close();
      }}
    >
      <QueryResult query={query}>
        {(rows) =>
          rows.length > 0 && (
            <>
              <DataTable rowKey="id" columns={columns} rows={rows} pageSize={4} />
              <Divider size="small" />
            </>
          )
        }
      </QueryResult>
      <DraftFields />
    </FormFrame>
  );
}

export function CallConsents({ params }: CallProps): ReactNode {
  const t = useTexts();
  return (
    <DialogButton size="small" label={t('nav.consents')}>
      {(close) => <CallDialog params={params} close={close} />}
    </DialogButton>
  );
}
