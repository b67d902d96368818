/** Plays a message under its department's standing grant, and lets approvers sign such grants. */
import { useQuery } from '@tanstack/react-query';
import { App, Button, Modal, Popconfirm, Table } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import { callApi, fetchBlob } from '../../../ui/api.ts';
import { dateText } from '../../../ui/clock.ts';
import { errorText } from '../../../ui/error-text.ts';
import { useSubmission } from '../../../ui/form-frame.tsx';
import { useI18n, useTexts } from '../../../ui/i18n.tsx';
import { nodeNowMs } from '../../../ui/live.ts';
import { QueryResult } from '../../../ui/notice.tsx';
import { departmentName, useSite } from '../../../ui/site-context.ts';
import { ApprovalKeyGuard, useApprovalKey } from '../../keys/ui/approval-key.tsx';
import { standingGrantOf } from '../model/standing-grant.ts';

/** A grant is valid from slightly before it is signed, so that a vault whose clock is behind accepts it. */
const CLOCK_SKEW_MS = 60_000;

export function useStandingGrants() {
  return useQuery({ queryKey: ['voicemail-grants'], queryFn: () => callApi('GET /api/voicemail-grants') });
}

/** A button that turns into a player. The audio is kept only in memory. */
export function PlayMessage({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const [url, setUrl] = useState<string>();
  const [isLoading, setLoading] = useState(false);
  useEffect(
    () => () => {
      if (url !== undefined) URL.revokeObjectURL(url);
    },
    [url],
  );
  const load = async (): Promise<void> => {
    setLoading(true);
    try {
      setUrl(
        URL.createObjectURL(await fetchBlob('POST /api/voicemails/:callId/audio', { params: { callId } })),
      );
    } catch (error) {
      void message.error(errorText(t, error));
    }
    setLoading(false);
  };
  if (url !== undefined)
    return (
      <audio
        controls
        autoPlay
        controlsList="nodownload"
        className="voicemail-player"
        aria-label={t('nav.voicemail')}
        src={url}
      />
    );
  return (
    <Button size="small" loading={isLoading} onClick={() => void load()}>
      {t('voicemail.play')}
    </Button>
  );
}

export function StandingGrants({ close }: { readonly close: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { account, settings, directory } = useSite();
  const { signStatement } = useApprovalKey();
  const { isBusy, notice, send } = useSubmission();
  const query = useStandingGrants();
  const change = (work: () => Promise<unknown>): void => {
    send(work, () => void query.refetch());
  };
  const sign = async (department: string): Promise<unknown> => {
    const terms = { grantId: crypto.randomUUID(), notBeforeWallMs: Math.floor(nodeNowMs()) - CLOCK_SKEW_MS };
    const grant = standingGrantOf({
      ...terms,
      siteId: settings.siteId,
      signerId: account.accountId,
      department,
    });
    const body = { ...terms, approval: await signStatement(grant) };
    return callApi('PUT /api/voicemail-grants/:department', { params: { department }, body });
  };
  const grantOf = (id: string) => query.data?.find(({ department }) => department === id);
  const describe = (id: string): ReactNode => {
    const grant = grantOf(id);
    if (grant === undefined) return <span className="hint">{t('voicemail.noGrant')}</span>;
    return t('voicemail.grantedBy', {
      name: grant.signerName,
      date: dateText(grant.expiresWallMs, settings.zone),
    });
  };
  const actions = (department: string): ReactNode => (
    <span className="row-acts">
      <Button
        size="small"
        disabled={isBusy}
        onClick={() => {
          change(() => sign(department));
        }}
      >
        {t(grantOf(department) === undefined ? 'voicemail.sign' : 'voicemail.renew')}
      </Button>
      {grantOf(department) === undefined ? null : (
        <Popconfirm
          title={t('voicemail.revokeSure')}
          onConfirm={() => {
            change(() => callApi('DELETE /api/voicemail-grants/:department', { params: { department } }));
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
    { key: 'grant', title: t('voicemail.grants'), dataIndex: 'id', render: describe },
    { key: 'actions', title: t('voicemail.actions'), dataIndex: 'id', render: actions },
  ];
  return (
    <Modal open width={720} title={t('voicemail.grants')} footer={null} onCancel={close}>
      <p className="hint">{t('voicemail.grantsHelp')}</p>
      <ApprovalKeyGuard />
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
