/** Lists all active calls with their state, duration and emergency reason. */
import { Drawer, Empty, Skeleton, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ContactLink } from './contact-link.tsx';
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
  const { t, department, phone } = useTranslator();
  const party = usePartyText();
  const reason = useReasonText();
  const nowMs = useNow();
  const serviceAddress = useLive().snapshot?.addresses.find(
    ({ homeNodeId }) => homeNodeId === call.homeNodeId,
  );
  const mayAct = useHasRole('dutyManager', 'supervisor', 'agent');
  const Actions = call.callback === undefined ? CallActions : CallbackActions;
  const details = [
    [t('calls.caller'), party(call.caller)],
    [t('calls.dialled'), phone(call.dialled)],
    [t('calls.department'), department(call.departmentId)],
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
      <p>
        <ContactLink contactId={call.callId}>{t('calls.openContact')}</ContactLink>
      </p>
      {mayAct ? <Actions call={call} /> : null}
    </Drawer>
  );
}

/** Such calls come first, because a flood can leave pages of older callbacks. */
function isLiveEmergency({ emergency, callback }: SnapshotCall): boolean {
  return emergency !== null && callback === undefined;
}

export function LiveCalls(): ReactNode {
  const { t, department } = useTranslator();
  const { snapshot } = useLive();
  const party = usePartyText();
  const nowMs = useNow();
  const [chosen, setChosen] = useState<string>();
  if (snapshot === undefined) return <Skeleton active />;
  const call = snapshot.calls.find(({ callId }) => callId === chosen);
  const columns: Column<SnapshotCall>[] = [
    column(t('calls.state'), (one) => (
      <>
        {one.emergency === null ? null : <Tag color="red">{t('common.emergency')}</Tag>}
        <StateTag call={one} />
        {one.recording === undefined || ['off', 'never'].includes(one.recording) ? null : (
          <RecordingTag status={one.recording} />
        )}
      </>
    )),
    column(t('calls.caller'), (one) => (
      <button
        type="button"
        className="plain-link"
        onClick={() => {
          setChosen(one.callId);
        }}
      >
        {party(one.caller)}
      </button>
    )),
    column(t('calls.dialled'), (call) => <DialledNumber call={call} />),
    column(t('calls.department'), (one) => department(one.departmentId)),
    column(t('calls.queuePosition'), (one) =>
      one.ringingSeatIds.length > 0
        ? t('calls.rings', {
            seats: one.ringingSeatIds
              .map((seatId) => party({ kind: 'seat', seatId, number: '', trunkId: '' }))
              .join(', '),
          })
        : one.position === null
          ? party(one.other)
          : t('calls.position', { position: one.position }),
    ),
    column(t('calls.waited'), (one) =>
      one.waitingSinceWallMs === null ? '' : durationText(nowMs - one.waitingSinceWallMs),
    ),
    column(t('calls.since'), (one) => durationText(nowMs - one.openedWallMs)),
    column(t('calls.node'), (one) => one.node.toUpperCase()),
  ];
  return (
    <>
      <DataTable
        rowKey="callId"
        columns={columns}
        rows={snapshot.calls.toSorted((a, b) => Number(isLiveEmergency(b)) - Number(isLiveEmergency(a)))}
        pageSize={50}
        emptyText={<Empty description={t('calls.none')} />}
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
