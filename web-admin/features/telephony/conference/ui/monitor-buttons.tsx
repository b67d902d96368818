/** Listen, whisper and barge for one agent's call, from the supervisor's desk phone. */
import { Alert, Button, Modal, Select, Space, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { MonitorMode } from '#cluster/contracts/call-control-conference.ts';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.ts';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { findMonitor, isConnectedAt, isOwnDepartment, MONITOR_MODES } from '../model/conference-rules.ts';
import './conference.css';

const PHONE_KEY = 'wardline.monitorPhone';

interface PhoneDialogProps {
  readonly mode: MonitorMode;
  readonly isBusy: boolean;
  readonly onStart: (seatId: string) => void;
  readonly onCancel: () => void;
}

/** Asks a supervisor who is not logged in at a phone which one should ring, and suggests the last one. */
function PhoneDialog({ mode, isBusy, onStart, onCancel }: PhoneDialogProps): ReactNode {
  const { t, seat } = useTranslator();
  const free = useLivePart(({ snapshot }) =>
    (snapshot?.seats ?? [])
      .filter(({ isReachable, state }) => isReachable && (state === 'loggedOut' || state === 'notReady'))
      .map(({ seatId }) => seatId)
      .join(' '),
  )
    .split(' ')
    .filter(Boolean);
  const [chosen, setChosen] = useState(() => localStorage.getItem(PHONE_KEY));
  const seatId = free.find((id) => id === chosen);
  return (
    <Modal
      open
      width={440}
      title={`${t(`monitorMode.${mode}`)} · ${t(`monitorHelp.${mode}`)}`}
      okText={t('monitor.start')}
      okButtonProps={{ disabled: seatId === undefined, loading: isBusy }}
      onCancel={onCancel}
      onOk={() => {
        if (seatId === undefined) return;
        localStorage.setItem(PHONE_KEY, seatId);
        onStart(seatId);
      }}
    >
      {free.length === 0 ? (
        <Alert showIcon type="warning" title={t('monitor.noPhones')} />
      ) : (
        <Space>
          <label htmlFor="monitor-phone">{t('monitor.phone')}</label>
          <Select
            id="monitor-phone"
            style={{ width: 160 }}
            showSearch={{ optionFilterProp: 'label' }}
            value={seatId ?? null}
            options={free.map((id) => ({ value: id, label: seat(id) }))}
            onChange={setChosen}
          />
        </Space>
      )}
      <p className="hint">{t('monitor.phoneHelp')}</p>
    </Modal>
  );
}

function SessionState({ call }: { readonly call: SnapshotCall }): ReactNode {
  const { t, seat } = useTranslator();
  const session = findMonitor(call, useSite().account.accountId);
  if (call.conference?.isMixerDown === true)
    return <Tag className="guest-failed">{t('monitor.mixerDown')}</Tag>;
  if (session?.isAnswered !== false) return null;
  return (
    <Tag className="guest-ringing">{t('monitor.pickUp', { extension: seat(session.party.seatId) })}</Tag>
  );
}

interface MonitorButtonsProps {
  readonly call: SnapshotCall;
  /** The seat of the agent to monitor. */
  readonly seatId: string;
}

/** Renders nothing unless the user may monitor this agent in this call. */
export function MonitorButtons({ call, seatId }: MonitorButtonsProps): ReactNode {
  const t = useTexts();
  const { account, directory } = useSite();
  const { isBusy, send } = useAction({ errorSeconds: 8 });
  const [asked, setAsked] = useState<MonitorMode>();
  const ownSeatId = useLivePart(
    ({ snapshot }) => snapshot && findOwnSeat(directory, snapshot, account.name)?.seatId,
  );
  const isOwn = useLivePart(({ snapshot }) =>
    isOwnDepartment(
      account,
      call,
      snapshot?.seats.find((one) => one.seatId === seatId),
    ),
  );
  if (!isOwn || !isConnectedAt(call, seatId) || seatId === ownSeatId) return null;

  const params = { callId: call.callId };
  const session = findMonitor(call, account.accountId);
  const monitor = (mode: MonitorMode, phone: { readonly seatId?: string } = {}): void => {
    send(async () => {
      await callApi('PUT /api/calls/:callId/monitor', {
        params,
        body: { agentSeatId: seatId, mode, ...phone },
      });
      setAsked(undefined);
    });
  };
  const extension = directory.seats.find(({ id }) => id === seatId)?.extension ?? seatId;
  return (
    <Space size={4} wrap>
      <Space.Compact size="small" role="group" aria-label={t('monitor.title', { extension })}>
        {MONITOR_MODES.map((mode) => (
          <Button
            key={mode}
            type={session?.role === mode ? 'primary' : 'default'}
            aria-pressed={session?.role === mode}
            title={t(`monitorHelp.${mode}`)}
            onClick={() => {
              if (session === undefined && ownSeatId === undefined) setAsked(mode);
              else if (session?.role !== mode) monitor(mode);
            }}
          >
            {t(`monitorMode.${mode}`)}
          </Button>
        ))}
        {session === undefined ? null : (
          <Button
            onClick={() => {
              send(() => callApi('DELETE /api/calls/:callId/monitor', { params }));
            }}
          >
            {t('monitor.stop')}
          </Button>
        )}
      </Space.Compact>
      {session === undefined ? null : <SessionState call={call} />}
      {asked === undefined ? null : (
        <PhoneDialog
          mode={asked}
          isBusy={isBusy}
          onStart={(phone) => {
            monitor(asked, { seatId: phone });
          }}
          onCancel={() => {
            setAsked(undefined);
          }}
        />
      )}
    </Space>
  );
}
