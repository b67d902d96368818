/** Lists all active calls with their state, duration and emergency reason. */
import { Drawer, Empty, Skeleton, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useI18n, useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { departmentName, hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { CallActions, CallbackActions, usePartyText, useReasonText } from './call-actions.tsx';
import { DialledNumber } from './dialled-number.tsx';
import { RecordingTag } from './recording-tag.tsx';
import { RevealNumber } from './reveal-number.tsx';

function StateTag({ call }: { readonly call: SnapshotCall }): ReactNode {
  const t = useTexts();
  const { application, callback, state, waitingSinceWallMs } = call;
  if (application !== undefined) return <Tag color="blue">{codeText(t, 'callState', application)}</Tag>;
  if (callback !== undefined)
    return <Tag color={callback === 'givenUp' ? 'red' : 'gold'}>{codeText(t, 'callback', callback)}</Tag>;
  return waitingSinceWallMs === null ? (
    <Tag color={state === 'talking' ? 'green' : 'default'}>{codeText(t, 'callState', state)}</Tag>
  ) : (
    <Tag color="gold">{t('callState.queued')}</Tag>
  );
}

function CallDrawer({ call, close }: { readonly call: SnapshotCall; readonly close: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { directory, account } = useSite();
  const party = usePartyText();
  const reason = useReasonText();
  const nowMs = useNow();
  const serviceAddress = useLive().snapshot?.addresses.find(
    ({ homeNodeId }) => homeNodeId === call.homeNodeId,
  );
  const mayAct = hasRole(account, 'dutyManager', 'supervisor', 'agent');
  const Actions = call.callback === undefined ? CallActions : CallbackActions;
  const details = [
    [t('calls.caller'), party(call.caller)],
    [t('calls.dialled'), call.dialled],
    [t('calls.department'), departmentName(directory, call.departmentId, language)],
    [t('calls.with'), party(call.other)],
    [t('calls.since'), durationText(nowMs - call.openedWallMs)],
    [t('calls.node'), call.node.toUpperCase()],
    [t('calls.address'), serviceAddress?.address ?? ''],
    [t('address.generation'), String(serviceAddress?.generation ?? '')],
    [t('calls.reason'), reason(call)],
  ] as const;
  return (
    <Drawer open onClose={close} title={t('calls.one')} size={420}>
      <dl className="details">
        {details.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value === '' ? '—' : value}</dd>
          </div>
        ))}
      </dl>
      <p>
        <RevealNumber callId={call.callId} number={findExternalNumber(call)} isLive />
      </p>
      {mayAct ? <Actions call={call} /> : null}
    </Drawer>
  );
}

export function LiveCalls(): ReactNode {
  const { t, language } = useI18n();
  const { snapshot } = useLive();
  const { directory } = useSite();
  const party = usePartyText();
  const nowMs = useNow();
  const [chosen, setChosen] = useState<string>();
  if (snapshot === undefined) return <Skeleton active />;
  const call = snapshot.calls.find(({ callId }) => callId === chosen);
  const columns = [
    {
      title: t('calls.state'),
      key: 'state',
      render: (_: unknown, one: SnapshotCall) => (
        <>
          {one.emergency === null ? null : <Tag color="red">{t('emergency.title')}</Tag>}
          <StateTag call={one} />
          {one.recording === undefined || ['off', 'never'].includes(one.recording) ? null : (
            <RecordingTag status={one.recording} />
          )}
        </>
      ),
    },
    {
      title: t('calls.caller'),
      key: 'caller',
      render: (_: unknown, one: SnapshotCall) => (
        <button
          type="button"
          className="plain-link"
          onClick={() => {
            setChosen(one.callId);
          }}
        >
          {party(one.caller)}
        </button>
      ),
    },
    {
      title: t('calls.dialled'),
      key: 'dialled',
      render: (_: unknown, call: SnapshotCall) => <DialledNumber call={call} />,
    },
    {
      title: t('calls.department'),
      key: 'department',
      render: (_: unknown, one: SnapshotCall) => departmentName(directory, one.departmentId, language),
    },
    {
      title: t('calls.queuePosition'),
      key: 'queuePosition',
      render: (_: unknown, one: SnapshotCall) =>
        one.ringingSeatIds.length > 0
          ? t('calls.rings', {
              seats: one.ringingSeatIds
                .map((seatId) => party({ kind: 'seat', seatId, number: '', trunkId: '' }))
                .join(', '),
            })
          : one.position === null
            ? party(one.other)
            : t('calls.position', { position: one.position }),
    },
    {
      title: t('calls.waited'),
      key: 'waited',
      render: (_: unknown, one: SnapshotCall) =>
        one.waitingSinceWallMs === null ? '' : durationText(nowMs - one.waitingSinceWallMs),
    },
    {
      title: t('calls.since'),
      key: 'since',
      render: (_: unknown, one: SnapshotCall) => durationText(nowMs - one.openedWallMs),
    },
    {
      title: t('calls.node'),
      key: 'node',
      render: (_: unknown, one: SnapshotCall) => one.node.toUpperCase(),
    },
  ];
  return (
    <>
      <Table<SnapshotCall>
        size="small"
        rowKey="callId"
        columns={columns}
        dataSource={[...snapshot.calls]}
        pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
        locale={{ emptyText: <Empty description={t('calls.none')} /> }}
        scroll={{ x: 'max-content' }}
      />
      {call === undefined ? null : (
        <CallDrawer
          key={call.callId}
          call={call}
          close={() => {
            setChosen(undefined);
          }}
        />
      )}
    </>
  );
}
