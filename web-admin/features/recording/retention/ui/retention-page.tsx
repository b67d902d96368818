/** The Retention page: periods, legal holds, what expires next, and destruction certificates. */
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Dropdown, Table, type TableColumnsType } from 'antd';
import type { ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi, download } from '#web-admin/ui/api.ts';
import { dateText, timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { DestructionView, ErasureView } from '../api.ts';
import { CERTIFICATE_FILES } from '../model/retention-rules.ts';
import { DialogButton, HoldForm, HoldTable } from './holds.tsx';
import { Periods } from './periods.tsx';

type Expiry = ApiResponse<'GET /api/retention/expiry'>;

const POLL_INTERVAL_MS = 5000;
const EXPIRY_INTERVAL_MS = 30_000;
const PAGINATION = { hideOnSinglePage: true, pageSize: 12, showSizeChanger: false };

function keyColumns<Key extends Pick<DestructionView, 'period' | 'retentionClass' | 'vaultId'>>(
  t: Texts,
): TableColumnsType<Key> {
  return [
    { title: t('retention.quarter'), render: (_, key) => key.period },
    { title: t('retention.class'), render: (_, key) => codeText(t, 'retentionClass', key.retentionClass) },
    { title: t('daemonRole.vault'), render: (_, key) => key.vaultId.toUpperCase() },
  ];
}

function Holds(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useQuery({
    queryKey: ['retention', 'holds'],
    queryFn: () => callApi('GET /api/retention/holds'),
    refetchInterval: POLL_INTERVAL_MS,
  });
  const done = (): void => void query.refetch();
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('hold.title')}
      extra={
        hasRole(account, 'complianceOfficer') ? (
          <DialogButton label={t('hold.place')}>
            {(close) => <HoldForm close={close} done={done} />}
          </DialogButton>
        ) : null
      }
    >
      <QueryResult query={query}>{(holds) => <HoldTable holds={holds} done={done} />}</QueryResult>
    </Card>
  );
}

function Upcoming({ upcoming }: Pick<Expiry, 'upcoming'>): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  return (
    <Card size="small" className="gap-below" title={t('retention.upcoming')}>
      <p className="hint">{t('retention.upcomingHelp')}</p>
      <Table<Expiry['upcoming'][number]>
        size="small"
        scroll={{ x: true }}
        rowKey="fingerprint"
        pagination={false}
        dataSource={[...upcoming]}
        columns={[
          { title: t('retention.destruction'), render: (_, key) => dateText(key.destroyableWallMs, zone) },
          ...keyColumns<Expiry['upcoming'][number]>(t),
          { title: t('retention.parts'), dataIndex: 'parts' },
        ]}
      />
    </Card>
  );
}

function Certificates({ destructions }: Pick<Expiry, 'destructions'>): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { notice, send } = useSubmission();
  const filesOf = ({ fingerprint }: DestructionView) =>
    CERTIFICATE_FILES.map((file) => ({
      key: file,
      label: `${t(`certificateFile.${file}`)} (${file})`,
      onClick: () => {
        const input = { params: { fingerprint, file } };
        send(
          () =>
            download(
              'GET /api/retention/certificates/:fingerprint/:file',
              input,
              `${fingerprint.slice(0, 16)}-${file}`,
            ),
          () => undefined,
        );
      },
    }));
  return (
    <Card size="small" className="gap-below" title={t('retention.certificates')}>
      {notice}
      <Table<DestructionView>
        size="small"
        scroll={{ x: true }}
        rowKey="fingerprint"
        pagination={PAGINATION}
        locale={{ emptyText: <span className="hint">{t('retention.noCertificates')}</span> }}
        dataSource={[...destructions]}
        columns={[
          {
            title: t('retention.destruction'),
            render: (_, key) => timeText(key.destroyedWallMs, zone, true),
          },
          ...keyColumns<DestructionView>(t),
          { title: t('retention.calls'), dataIndex: 'calls' },
          {
            title: t('vault.actions'),
            render: (_, key) => (
              <Dropdown menu={{ items: filesOf(key) }} trigger={['click']}>
                <Button size="small">{t('retention.download')}</Button>
              </Dropdown>
            ),
          },
        ]}
      />
      {destructions.length === 0 ? null : (
        <p className="hint gap-above">
          {t('retention.verifyHelp')}{' '}
          <code>
            gpg --import *-vault.asc && gpg --verify *-statement.json.asc *-statement.json && sha256sum
            *-calls.txt
          </code>
        </p>
      )}
    </Card>
  );
}

function LateErasures({ lateErasures }: Pick<Expiry, 'lateErasures'>): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  if (lateErasures.length === 0) return null;
  return (
    <Card size="small" title={t('retention.lateErasures')}>
      <Table<ErasureView>
        size="small"
        rowKey="callId"
        pagination={PAGINATION}
        dataSource={[...lateErasures]}
        columns={[
          { title: t('retention.destruction'), render: (_, one) => timeText(one.erasedWallMs, zone, true) },
          { title: t('retention.callId'), dataIndex: 'callId' },
        ]}
      />
    </Card>
  );
}

export default function RetentionPage(): ReactNode {
  const t = useTexts();
  const expiry = useQuery({
    queryKey: ['retention', 'expiry'],
    queryFn: () => callApi('GET /api/retention/expiry'),
    refetchInterval: EXPIRY_INTERVAL_MS,
  });
  return (
    <>
      <h1>{t('nav.retention')}</h1>
      <Periods />
      <Holds />
      <QueryResult query={expiry}>
        {({ upcoming, destructions, lateErasures }) => (
          <>
            <Upcoming upcoming={upcoming} />
            <Certificates destructions={destructions} />
            <LateErasures lateErasures={lateErasures} />
          </>
        )}
      </QueryResult>
    </>
  );
}
