/** Plays a message under its department's standing grant, and requests and revokes such grants. */
import { useQuery } from '@tanstack/react-query';
import { Button, Checkbox, Form, Modal, Popconfirm, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { dateText } from '#web-admin/ui/clock.ts';
import { FormFrame, useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { useReloadOnChange } from '#web-admin/ui/use-reload-on-change.ts';
import { ApprovalKeyGuard } from '../../../recording/keys/ui/approval-key.tsx';
import { RequestCard } from '../../../recording/recordings/ui/request-card.tsx';
import { useSignRequest } from '../../../recording/recordings/ui/use-sign-request.ts';

type GrantView = ApiResponse<'GET /api/voicemail-grants'>[number];

export function useStandingGrants() {
  return useQuery({ queryKey: ['voicemail-grants'], queryFn: () => callApi('GET /api/voicemail-grants') });
}

function GrantForm(props: {
  readonly department: string;
  readonly close: () => void;
  readonly done: () => void;
}): ReactNode {
  const { department, close, done } = props;
  const { t, language } = useI18n();
  const { directory } = useSite();
  const sign = useSignRequest(done);
  const params = { department };
  const query = useQuery({
    queryKey: ['voicemail-members', department],
    queryFn: () => callApi('GET /api/voicemail-grants/:department/members', { params }),
    gcTime: 0,
  });
  return (
    <FormFrame<{ readonly listenerIds?: string[] }>
      title={t('voicemail.grantTitle', { department: departmentName(directory, department, language) })}
      initial={{}}
      send={({ listenerIds = [] }) =>
        callApi('POST /api/voicemail-grants/:department/requests', { params, body: { listenerIds } }).then(
          sign,
        )
      }
      close={close}
      saveText={t('approval.send')}
    >
      <ApprovalKeyGuard hint={t('grant.signLater')} />
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('voicemail.noMembers')}>
        {(members) => (
          <Form.Item
            name="listenerIds"
            label={t('voicemail.listeners')}
            extra={t('voicemail.listenersHelp')}
            initialValue={members.filter(({ isListener }) => isListener).map(({ accountId }) => accountId)}
            rules={[{ type: 'array', min: 1, message: t('login.needed') }]}
          >
            <Checkbox.Group
              options={members.map(({ accountId, name, displayName }) => ({
                value: accountId,
                label: `${displayName} (${name})`,
              }))}
            />
          </Form.Item>
        )}
      </QueryResult>
    </FormFrame>
  );
}

function GrantSummary({ grant }: { readonly grant: GrantView | undefined }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  if (grant === undefined) return <span className="hint">{t('voicemail.noGrant')}</span>;
  const { signerName, approverName, listenerNames, renewalReason, expiresWallMs } = grant;
  const name = approverName === null ? signerName : `${signerName}, ${approverName}`;
  return (
    <>
      <div>{listenerNames.join(', ')}</div>
      <div className="hint">{t('voicemail.grantedBy', { name, date: dateText(expiresWallMs, zone) })}</div>
      {renewalReason === null ? null : <Tag color="gold">{t(`voicemailRenewal.${renewalReason}`)}</Tag>}
    </>
  );
}

export function StandingGrants({ close }: { readonly close: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const [edited, setEdited] = useState<string>();
  const query = useStandingGrants();
  const requests = useQuery({
    queryKey: ['voicemail-requests'],
    queryFn: () => callApi('GET /api/recording-requests', { query: { limit: 100 } }),
    select: (all) => all.filter(({ grant, decisions }) => grant.kind === 'voicemail' && decisions.length > 0),
  });
  const reload = (): void => void Promise.all([query.refetch(), requests.refetch()]);
  useReloadOnChange(reload);
  const grantOf = (id: string) => query.data?.find(({ department }) => department === id);
  const actions = (department: string): ReactNode => (
    <span className="row-acts">
      <Button size="small" disabled={isBusy} onClick={() => setEdited(department)}>
        {t(grantOf(department) === undefined ? 'voicemail.request' : 'voicemail.renew')}
      </Button>
      {grantOf(department) === undefined ? null : (
        <Popconfirm
          title={t('voicemail.revokeSure')}
          onConfirm={() => {
            send(
              () => callApi('DELETE /api/voicemail-grants/:department', { params: { department } }),
              reload,
            );
          }}
        >
          <Button size="small" danger>
            {t('voicemail.revoke')}
          </Button>
        </Popconfirm>
      )}
    </span>
  );
  const columns = [
    {
      key: 'name',
      title: t('calls.department'),
      dataIndex: 'id',
      render: (id: string) => departmentName(directory, id, language),
    },
    {
      key: 'grant',
      title: t('voicemail.listeners'),
      dataIndex: 'id',
      render: (id: string) => <GrantSummary grant={grantOf(id)} />,
    },
    { key: 'actions', title: t('voicemail.actions'), dataIndex: 'id', render: actions },
  ];
  return (
    <Modal open width={840} title={t('voicemail.grants')} footer={null} onCancel={close}>
      <p className="hint">{t('voicemail.grantsHelp')}</p>
      {requests.data?.map((one) => (
        <RequestCard key={one.requestId} request={one} done={reload} />
      ))}
      {edited === undefined ? null : (
        <GrantForm department={edited} close={() => setEdited(undefined)} done={reload} />
      )}
      {notice}
      <QueryResult query={query}>
        {() => (
          <Table
            size="small"
            rowKey="id"
            columns={columns}
            dataSource={directory.departments}
            pagination={false}
          />
        )}
      </QueryResult>
    </Modal>
  );
}
