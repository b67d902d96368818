/** The trunks page: each trunk's settings, reachability, registrations and channels, and test calls. */
import { App, Button, Skeleton, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi, toApiError, type ApiError } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { SnapshotTest, SnapshotTrunk } from '#web-admin/site-state/site-snapshot.ts';
import { CsvImport } from '../../phones/ui/csv-import.tsx';
import { OptionsButton } from '../../phones/ui/options-form.tsx';
import { useDevices, useDeviceStatus, useShowAnswers, useShowError } from '../../phones/ui/use-devices.ts';
import { TrunkForm } from './trunk-form.tsx';

/** Shows the registration of each service address with the carrier. */
function Registrations({ of }: { readonly of: readonly SnapshotTrunk[] }): ReactNode {
  const t = useTexts();
  return of
    .flatMap(({ registrations }) => registrations)
    .map(({ homeNodeId, isRegistered, lastStatus }) => (
      <Tag key={homeNodeId} color={isRegistered ? 'green' : lastStatus === 0 ? 'default' : 'red'}>
        {homeNodeId.toUpperCase()} {lastStatus === 0 ? t('trunk.notTried') : lastStatus}
      </Tag>
    ));
}

function TestResult({ test }: { readonly test: SnapshotTest }): ReactNode {
  const t = useTexts();
  const { outcome, status, returnedMs, failuresInARow } = test;
  if (outcome === null) return <Tag>{t('test.never')}</Tag>;
  if (outcome === 'ok') return <Tag color="green">{t('test.ok', { ms: Math.round(returnedMs ?? 0) })}</Tag>;
  return (
    <>
      <Tag color="red">
        {codeText(t, 'testOutcome', outcome)} {status ?? ''}
      </Tag>
      {failuresInARow > 1 ? (
        <span className="bad-text">{t('test.failures', { count: failuresInARow })}</span>
      ) : null}
    </>
  );
}

/** Shows the test calls, which check that external calls to the emergency numbers arrive here. */
function TestCalls({ tests }: { readonly tests: readonly SnapshotTest[] }): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const { message } = App.useApp();
  const [running, setRunning] = useState('');
  const [error, setError] = useState<ApiError>();
  const mayTest = hasRole(account, ...OPERATOR_ROLES);
  const run = ({ number, trunkId }: SnapshotTest): void => {
    setRunning(`${number} ${trunkId}`);
    setError(undefined);
    callApi('POST /api/test-calls', { body: { number, trunk: trunkId } })
      .then(() => void message.success(t('test.done')))
      .catch((problem: unknown) => {
        setError(toApiError(problem));
      })
      .finally(() => {
        setRunning('');
      });
  };
  const keyOf = ({ number, trunkId }: SnapshotTest): string => `${number} ${trunkId}`;
  return (
    <>
      <h2 className="gap-above">{t('test.title')}</h2>
      {error === undefined ? null : <ErrorNotice error={error} />}
      <Table<SnapshotTest>
        size="small"
        rowKey={keyOf}
        pagination={false}
        dataSource={[...tests]}
        scroll={{ x: 'max-content' }}
        columns={[
          { title: t('test.number'), dataIndex: 'number', key: 'number' },
          { title: t('trunk.name'), dataIndex: 'trunkId', key: 'trunk' },
          { title: t('test.outcome'), key: 'outcome', render: (_, test) => <TestResult test={test} /> },
          {
            title: t('test.at'),
            key: 'at',
            render: (_, { atWallMs }) => (atWallMs === null ? '' : timeText(atWallMs, settings.zone, true)),
          },
          {
            title: '',
            key: 'act',
            render: (_, test) =>
              mayTest ? (
                <Button
                  size="small"
                  loading={running === keyOf(test)}
                  disabled={running !== ''}
                  onClick={() => {
                    run(test);
                  }}
                >
                  {t('test.now')}
                </Button>
              ) : null,
          },
        ]}
      />
    </>
  );
}

/** Edits the trunk, or adds one if `trunkId` is absent. */
function EditButton({ trunkId }: { readonly trunkId?: string }): ReactNode {
  const t = useTexts();
  const showError = useShowError();
  const [form, setForm] = useState<{ readonly trunk?: Parameters<typeof TrunkForm>[0]['trunk'] }>();
  const edit = (): void => {
    callApi('GET /api/devices', { query: {} }).then(({ trunks }) => {
      setForm({ trunk: trunks.find(({ id }) => id === trunkId) });
    }, showError);
  };
  return (
    <>
      {trunkId === undefined ? (
        <Button
          type="primary"
          onClick={() => {
            setForm({});
          }}
        >
          {t('trunk.add')}
        </Button>
      ) : (
        <Button size="small" aria-label={`${t('staff.edit')} ${trunkId}`} onClick={edit}>
          {t('staff.edit')}
        </Button>
      )}
      {form === undefined ? null : (
        <TrunkForm
          {...form}
          onClose={() => {
            setForm(undefined);
          }}
        />
      )}
    </>
  );
}

function TestButton({ id }: { readonly id: string }): ReactNode {
  const t = useTexts();
  const showAnswers = useShowAnswers();
  const showError = useShowError();
  const [isBusy, setBusy] = useState(false);
  const test = (): void => {
    setBusy(true);
    void callApi('POST /api/trunks/:id/test', { params: { id } })
      .then(showAnswers, showError)
      .finally(() => {
        setBusy(false);
      });
  };
  return (
    <Button size="small" loading={isBusy} onClick={test}>
      {t('devices.test')}
    </Button>
  );
}

function PageActions(): ReactNode {
  const { data: devices } = useDevices();
  return (
    <span className="row-acts">
      {devices === undefined ? null : <OptionsButton devices={devices} />}
      <CsvImport kind="trunks" />
      <EditButton />
    </span>
  );
}

interface Shown {
  readonly nodeIds: readonly string[];
  readonly trunks: readonly SnapshotTrunk[];
  readonly tests: readonly SnapshotTest[];
}

/** Returns the part of the snapshot that the page shows. It is compared as text, so a heartbeat causes no render. */
function useShown(): Shown | undefined {
  const text = useLivePart(({ snapshot }) => {
    if (snapshot === undefined) return undefined;
    const nodeIds = snapshot.nodes.flatMap(({ nodeId, role }) => (role === 'full' ? nodeId : []));
    return JSON.stringify({ nodeIds, trunks: snapshot.trunks, tests: snapshot.tests });
  });
  return text === undefined ? undefined : (JSON.parse(text) as Shown);
}

export default function TrunksPage(): ReactNode {
  const t = useTexts();
  const { account, directory, settings } = useSite();
  const snapshot = useShown();
  const { data: status } = useDeviceStatus();
  if (snapshot === undefined) return <Skeleton active />;
  const mayChange = hasRole(account, ...OPERATOR_ROLES);
  const stateOf = (trunkId: string, node: string): SnapshotTrunk | undefined =>
    snapshot.trunks.find((one) => one.trunkId === trunkId && one.node === node);
  type Trunk = (typeof directory.trunks)[number];
  const columns = [
    {
      title: t('trunk.name'),
      key: 'id',
      render: (_: unknown, { id, isEmergencyTrunk, backupFor }: Trunk) => (
        <>
          <b>{id}</b> {isEmergencyTrunk ? <Tag color="red">{t('seat.emergencies')}</Tag> : null}
          {backupFor === undefined ? null : <Tag>{t('trunk.backupFor', { trunk: backupFor })}</Tag>}
        </>
      ),
    },
    ...snapshot.nodeIds.map((nodeId) => ({
      title: nodeId.toUpperCase(),
      key: nodeId,
      render: (_: unknown, { id }: Trunk) => {
        const seen = stateOf(id, nodeId);
        if (seen === undefined) return <Tag>{t('trunk.unknown')}</Tag>;
        const text = seen.isUp === null ? t('trunk.notAsked') : t(seen.isUp ? 'trunk.up' : 'trunk.down');
        return (
          <>
            <Tag color={seen.isUp === true ? 'green' : seen.isUp === false ? 'red' : 'default'}>{text}</Tag>
            {/* Each node has its own column, so stack the date above the time. */}
            {timeText(seen.sinceWallMs, settings.zone, true)
              .split(' ')
              .map((part) => (
                <div key={part} className="hint">
                  {part}
                </div>
              ))}
          </>
        );
      },
    })),
    {
      title: t('trunk.registration'),
      key: 'registration',
      render: (_: unknown, { id, kind }: Trunk) =>
        kind === 'registering' ? (
          <Registrations of={snapshot.trunks.filter(({ trunkId }) => trunkId === id)} />
        ) : (
          <span className="hint">{t('trunk.notNeeded')}</span>
        ),
    },
    {
      title: t('trunk.carrier'),
      key: 'host',
      render: (_: unknown, { host, port, transport }: Trunk) =>
        `${host}:${String(port)} ${transport.toUpperCase()}`,
    },
    {
      title: t(status === undefined ? 'trunk.lines' : 'trunk.linesInUse'),
      key: 'lines',
      render: (_: unknown, { id, callsMax }: Trunk) => {
        const inUse = status?.reduce((sum, { channels }) => sum + (channels[id] ?? 0), 0);
        return inUse === undefined ? callsMax : `${String(inUse)} / ${String(callsMax)}`;
      },
    },
    { title: t('trunk.callerId'), dataIndex: 'callerId', key: 'callerId' },
    {
      title: t('trunk.drWay'),
      key: 'dr',
      render: (_: unknown, { drWay }: Trunk) => codeText(t, 'drWay', drWay),
    },
    {
      title: '',
      key: 'actions',
      render: (_: unknown, { id }: Trunk) =>
        mayChange ? (
          <span className="row-acts">
            <EditButton trunkId={id} />
            <TestButton id={id} />
          </span>
        ) : null,
    },
  ];
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.trunks')}</h1>
        {mayChange ? <PageActions /> : null}
      </div>
      <Table<Trunk>
        size="small"
        rowKey="id"
        pagination={false}
        columns={columns}
        locale={{ emptyText: t('trunk.none') }}
        dataSource={[...directory.trunks]}
        scroll={{ x: 'max-content' }}
      />
      <TestCalls tests={snapshot.tests} />
    </>
  );
}
