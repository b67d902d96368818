/** The versions of the phones, trunks and networks, and what restoring one would change. */
import { Button, Modal, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { VersionView } from '../../../platform/config-versions/schemas.ts';
import type { DevicesView } from '../schemas.ts';
import { compareDevices } from '../model/compare-devices.ts';
import { useSaving } from './use-devices.ts';
import { usePerson } from '#web-admin/ui/use-person.ts';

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
  const query = useApi('GET /api/devices', { query: { version }, queryKey: ['deviceVersion', version] });
  const restore = (): void => {
    send(
      () => saving(callApi('POST /api/devices/versions/:version/restore', { params: { version } })),
      onClose,
    );
  };
  const button = (
    <Button type="primary" loading={isBusy} disabled={query.data === undefined} onClick={restore}>
      {t('common.restore')}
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
  const { t, dateTime } = useTranslator();
  const person = usePerson();
  const [shown, setShown] = useState<number>();
  const query = useApi('GET /api/devices/versions');
  const actionOf = ({ version, isActive }: VersionView): ReactNode =>
    isActive ? (
      <Tag color="green">{t('routing.active')}</Tag>
    ) : (
      <SmallButton onClick={() => setShown(version)}>{t('deviceHistory.compare')}</SmallButton>
    );
  return (
    <>
      <QueryTable<VersionView>
        query={query}
        rowKey="version"
        pagination={{ hideOnSinglePage: true }}
        columns={[
          column(t('routing.version'), 'version'),
          column(
            t('routing.createdBy'),
            (one) =>
              `${dateTime(one.createdWallMs)} · ${person(one.createdBy.replace(/^(trunkGuard):.*/, '$1'))}`,
          ),
          column('', actionOf),
        ]}
      />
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
