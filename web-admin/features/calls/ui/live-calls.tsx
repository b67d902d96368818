/** Every call that is up: where it is, since when, and why. */
import { Drawer, Empty, Skeleton, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { PictureCall } from '../../../site-state/site-snapshot.ts';
import { durationText, useNow } from '../../../ui/clock.ts';
import { useSpoken, useTexts, wordOf } from '../../../ui/i18n.tsx';
import { useLive } from '../../../ui/live.ts';
import { departmentName, hasRole, useSite } from '../../../ui/site-context.ts';
import { CallActs, CallbackActs, usePartyText, useReasonText } from './call-actions.tsx';

function StateTag({ call }: { readonly call: PictureCall }): ReactNode {
  const t = useTexts();
  const { callback, state, waitingSinceWallMs } = call;
  if (callback !== undefined)
    return <Tag color={callback === 'givenUp' ? 'red' : 'gold'}>{wordOf(t, 'callback', callback)}</Tag>;
  return waitingSinceWallMs === null ? (
    <Tag color={state === 'talking' ? 'green' : 'default'}>{wordOf(t, 'callState', state)}</Tag>
  ) : (
    <Tag color="gold">{t('callState.waiting')}</Tag>
  );
}

function CallDrawer({ call, close }: { readonly call: PictureCall; readonly close: () => void }): ReactNode {
  const { t, language } = useSpoken();
  const { directory, account } = useSite();
  const party = usePartyText();
  const reason = useReasonText();
  const nowMs = useNow();
  const place = useLive().picture?.addresses.find(({ home }) => home === call.home);
  const mayAct = hasRole(account, 'dutyManager', 'supervisor', 'callTaker');
  const Acts = call.callback === undefined ? CallActs : CallbackActs;
  const facts = [
    [t('calls.caller'), party(call.caller)],
    [t('calls.dialled'), call.dialled],
    [t('calls.department'), departmentName(directory, call.departmentId, language)],
    [t('calls.with'), party(call.other)],
    [t('calls.since'), durationText(nowMs - call.openedWallMs)],
    [t('calls.node'), call.node.toUpperCase()],
    [t('calls.address'), place?.address ?? ''],
    [t('address.generation'), String(place?.generation ?? '')],
    [t('calls.reason'), reason(call)],
  ] as const;
  return (
    <Drawer open onClose={close} title={t('calls.one')} size={420}>
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value === '' ? '—' : value}</dd>
          </div>
        ))}
      </dl>
      {mayAct ? <Acts call={call} /> : null}
    </Drawer>
  );
}

export function LiveCalls(): ReactNode {
  const { t, language } = useSpoken();
  const { picture } = useLive();
  const { directory } = useSite();
  const party = usePartyText();
  const nowMs = useNow();
  const [chosen, setChosen] = useState<string>();
  if (picture === undefined) return <Skeleton active />;
  const call = picture.calls.find(({ callId }) => callId === chosen);
  const columns = [
    {
      title: t('calls.state'),
      key: 'state',
      render: (_: unknown, one: PictureCall) => (
        <>
          {one.emergency === null ? null : <Tag color="red">{t('emergency.title')}</Tag>}
          <StateTag call={one} />
        </>
      ),
    },
    {
      title: t('calls.caller'),
      key: 'caller',
      render: (_: unknown, one: PictureCall) => (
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
    { title: t('calls.dialled'), dataIndex: 'dialled', key: 'dialled' },
    {
      title: t('calls.department'),
      key: 'department',
      render: (_: unknown, one: PictureCall) => departmentName(directory, one.departmentId, language),
    },
    {
      title: t('calls.place'),
      key: 'place',
      render: (_: unknown, one: PictureCall) =>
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
      render: (_: unknown, one: PictureCall) =>
        one.waitingSinceWallMs === null ? '' : durationText(nowMs - one.waitingSinceWallMs),
    },
    {
      title: t('calls.since'),
      key: 'since',
      render: (_: unknown, one: PictureCall) => durationText(nowMs - one.openedWallMs),
    },
    { title: t('calls.node'), key: 'node', render: (_: unknown, one: PictureCall) => one.node.toUpperCase() },
  ];
  return (
    <>
      <Table<PictureCall>
        size="small"
        rowKey="callId"
        columns={columns}
        dataSource={[...picture.calls]}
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
