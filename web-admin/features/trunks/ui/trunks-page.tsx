/** The trunks page: each trunk's reachability from each node, its registrations, and test calls. */
import { App, Button, Skeleton, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '../../../auth/model/roles.ts';
import { callApi, toApiError, type ApiError } from '../../../ui/api.ts';
import { timeText } from '../../../ui/clock.ts';
import { useTexts, codeText } from '../../../ui/i18n.tsx';
import { useLive } from '../../../ui/live.ts';
import { ErrorNotice } from '../../../ui/notice.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';
import type { SnapshotTest, SnapshotTrunk } from '../../../site-state/site-snapshot.ts';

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

export default function TrunksPage(): ReactNode {
  const t = useTexts();
  const { directory, settings } = useSite();
  const { snapshot } = useLive();
  if (snapshot === undefined) return <Skeleton active />;
  const nodes = snapshot.nodes.filter(({ role }) => role === 'full');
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
    ...nodes.map(({ nodeId }) => ({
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
    { title: t('trunk.lines'), dataIndex: 'callsMax', key: 'lines' },
    { title: t('trunk.callerId'), dataIndex: 'callerId', key: 'callerId' },
    {
      title: t('trunk.drWay'),
      key: 'dr',
      render: (_: unknown, { drWay }: Trunk) => codeText(t, 'drWay', drWay),
    },
  ];
  return (
    <>
      <h1>{t('nav.trunks')}</h1>
      <Table<Trunk>
        size="small"
        rowKey="id"
        pagination={false}
        columns={columns}
        dataSource={[...directory.trunks]}
        scroll={{ x: 'max-content' }}
      />
      <TestCalls tests={snapshot.tests} />
    </>
  );
}
