/** The versions of the phones, trunks and networks, and what restoring one would change. */
import { useQuery } from '@tanstack/react-query';
import { Button, Modal, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { VersionView } from '../../../platform/config-versions/api.ts';
import type { DevicesView } from '../api.ts';
import { compareDevices } from '../model/compare-devices.ts';
import { useSaving } from './use-devices.ts';

interface HistoryProps {
  readonly devices: DevicesView;
  readonly mayChange: boolean;
}

function Comparison(
  props: HistoryProps & { readonly version: number; readonly onClose: () => void },
): ReactNode {
  const { devices, mayChange, version, onClose } = props;
  const t = useTexts();
  const saving = useSaving();
  const { isBusy, notice, send } = useSubmission();
  const query = useQuery({
    queryKey: ['deviceVersion', version],
    queryFn: () => callApi('GET /api/devices', { query: { version } }),
  });
  const restore = (): void => {
    send(
      () => saving(callApi('POST /api/devices/versions/:version/restore', { params: { version } })),
      onClose,
    );
  };
  const button = (
    <Button type="primary" loading={isBusy} disabled={query.data === undefined} onClick={restore}>
      {t('deviceHistory.restore')}
    </Button>
  );
  return (
    <Modal
      open
      title={t('deviceHistory.changes', { version })}
      onCancel={onClose}
      footer={mayChange ? button : null}
    >
      <QueryResult
        query={query}
        isEmpty={(earlier) => compareDevices(devices, earlier).length === 0}
        emptyText={t('deviceHistory.same')}
      >
        {(earlier) =>
          compareDevices(devices, earlier).map(({ kind, name, fields }) => (
            <p key={`${kind} ${name}`}>
              <Tag>{t(`deviceDifference.${kind}`)}</Tag>{' '}
              <b>{name === '' ? t('deviceOptions.title') : name}</b>{' '}
              <span className="config wrap-anywhere">{fields.join('; ')}</span>
            </p>
          ))
        }
      </QueryResult>
      <p className="hint">{t('deviceHistory.secrets')}</p>
      {notice}
    </Modal>
  );
}

export function History(props: HistoryProps): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const [shown, setShown] = useState<number>();
  const query = useQuery({
    queryKey: ['devices', 'versions'],
    queryFn: () => callApi('GET /api/devices/versions'),
  });
  const actionOf = ({ version, isActive }: VersionView): ReactNode =>
    isActive ? (
      <Tag color="green">{t('routing.active')}</Tag>
    ) : (
      <Button
        size="small"
        onClick={() => {
          setShown(version);
        }}
      >
        {t('deviceHistory.compare')}
      </Button>
    );
  return (
    <>
      <QueryResult query={query}>
        {(versions) => (
          <Table<VersionView>
            size="small"
            rowKey="version"
            dataSource={versions}
            pagination={{ hideOnSinglePage: true }}
            columns={[
              { title: t('routing.version'), dataIndex: 'version' },
              {
                title: t('routing.createdBy'),
                key: 'created',
                render: (_, one) => `${timeText(one.createdWallMs, settings.zone, true)} · ${one.createdBy}`,
              },
              { title: '', key: 'action', render: (_, one) => actionOf(one) },
            ]}
          />
        )}
      </QueryResult>
      {shown === undefined ? null : (
        <Comparison
          {...props}
          version={shown}
          onClose={() => {
            setShown(undefined);
          }}
        />
      )}
    </>
  );
}
