/** The state and the details of a call in progress. */
import { Drawer, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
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

export function CallState({ call }: { readonly call: SnapshotCall }): ReactNode {
  const { recording = 'off' } = call;
  return (
    <>
      <StateTag call={call} />
      {!['off', 'never'].includes(recording) && <RecordingTag status={recording} />}
    </>
  );
}

export function CallDrawer({
  call,
  close,
}: {
  readonly call: SnapshotCall;
  readonly close: () => void;
}): ReactNode {
  const { t, department } = useTranslator();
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
    [t('calls.dialled'), <DialledNumber key="dialled" call={call} />],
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
