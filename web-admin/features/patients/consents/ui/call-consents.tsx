/** The button on the patient card that lists the patient's consent forms, sends one, and records a withdrawal. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Divider, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { STATES_BEFORE } from '#firmware-config/schema/consent-types.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { dateText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { ConsentDraft, ConsentRow } from '../api.ts';
import { DraftFields, ReasonDialog, StateTag } from './common.tsx';

interface CallProps {
  readonly params: { readonly callId: string; readonly patientRef: string };
}

function CallDialog({ params, close }: CallProps & { readonly close: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const { zone } = useSite().settings;
  const [withdrawnId, setWithdrawnId] = useState<string>();
  const query = useQuery({
    queryKey: ['consents', 'call', params],
    queryFn: () => callApi('GET /api/calls/:callId/patients/:patientRef/consents', { params }),
  });
  const columns = [
    { title: t('consents.sent'), render: (one: ConsentRow) => dateText(one.createdWallMs, zone) },
    { title: t('consents.form'), render: (one: ConsentRow) => one.titles[language] },
    {
      title: t('consents.state'),
      render: ({ id, state }: ConsentRow) => (
        <>
          <StateTag state={state} />{' '}
          {STATES_BEFORE.withdrawn.includes(state) && (
            <Button size="small" onClick={() => setWithdrawnId(id)}>
              {t('consents.withdraw')}
            </Button>
          )}
        </>
      ),
    },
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
      initial={{}}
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
              <Table
                size="small"
                rowKey="id"
                columns={columns}
                dataSource={rows}
                pagination={{ pageSize: 4, hideOnSinglePage: true, showSizeChanger: false }}
              />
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
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        {t('nav.consents')}
      </Button>
      {isOpen && <CallDialog params={params} close={() => setOpen(false)} />}
    </>
  );
}
