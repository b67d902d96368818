/** The agent's seat page: the current caller and reason, and a button for each feature code. */
import { App, Button, Card, Dropdown, Form, Input, Popconfirm, Select, Tag } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { SnapshotCall, SnapshotSeat } from '../../../site-state/site-snapshot.ts';
import { isAtSeat } from '../../../site-state/model/own-seat.ts';
import { callApi } from '../../../ui/api.ts';
import { useSubmission } from '../../../ui/form-frame.tsx';
import { durationText, useNow } from '../../../ui/clock.ts';
import { useI18n, useTexts, codeText } from '../../../ui/i18n.tsx';
import type { TextKey } from '../../../ui/messages.ts';
import { useLive } from '../../../ui/live.ts';
import { agentName, departmentName, useSite } from '../../../ui/site-context.ts';
import { findExternalNumber } from '../../calls/model/mask-numbers.ts';
import { CallActions, usePartyText, useReasonText } from '../../calls/ui/call-actions.tsx';
import { RecordingTag } from '../../calls/ui/recording-tag.tsx';
import { RevealNumber } from '../../calls/ui/reveal-number.tsx';
import { useOwnSeat } from './use-contact.ts';
import { GOOD, useSeatCommand, type Send } from './use-seat-command.ts';

interface LoginValues {
  readonly seatId: string;
  readonly pin: string;
}

/** Login outcomes that concern the phone. All others concern the PIN. */
const ABOUT_PHONE: readonly string[] = ['inCall', 'seatTaken', 'notNow'];

export function Login(): ReactNode {
  const t = useTexts();
  const { snapshot } = useLive();
  const { directory } = useSite();
  const { message } = App.useApp();
  const [form] = Form.useForm<LoginValues>();
  const { isBusy, notice, send } = useSubmission(form);
  const logIn = (values: LoginValues): void => {
    send(
      () => callApi('POST /api/seat', { body: { kind: 'login', ...values } }),
      ({ outcome }) => {
        const text = codeText(t, 'seatOutcome', outcome);
        if (GOOD.has(outcome)) void message.success(text, 5);
        else form.setFields([{ name: ABOUT_PHONE.includes(outcome) ? 'seatId' : 'pin', errors: [text] }]);
      },
    );
  };
  const needed = { required: true, message: t('login.needed') };
  // Include phones where another agent is still logged in. As at the phone, a login replaces an agent who is not ready.
  const phones = (snapshot?.seats ?? []).map(({ seatId, extension, state, isReachable, agentId }) => ({
    value: seatId,
    label: [
      extension,
      ...(agentId === null
        ? []
        : [
            t(state === 'notReady' ? 'seatPage.stillIn' : 'seatPage.worksThere', {
              name: agentName(directory, agentId),
            }),
          ]),
      ...(isReachable ? [] : [t('seatState.unreachable')]),
    ].join(' · '),
  }));
  return (
    <Card className="seat-login" title={t('seatPage.where')}>
      <Form form={form} layout="vertical" requiredMark={false} onFinish={logIn}>
        <Form.Item name="seatId" label={t('staff.phone')} rules={[needed]}>
          <Select showSearch={{ optionFilterProp: 'label' }} options={phones} />
        </Form.Item>
        <Form.Item
          name="pin"
          label={t('staff.pin')}
          rules={[{ ...needed, pattern: /^\d{4,16}$/, message: t('staff.pin') }]}
        >
          <Input.Password maxLength={16} inputMode="numeric" autoComplete="off" />
        </Form.Item>
        {notice}
        <Button type="primary" htmlType="submit" size="large" block loading={isBusy}>
          {t('seatPage.login')}
        </Button>
      </Form>
    </Card>
  );
}

interface SeatProps {
  readonly seat: SnapshotSeat;
  readonly isBusy: boolean;
  readonly send: Send;
}

function State({ seat, isBusy, send }: SeatProps): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const { extension, state, isReachable, reason, departmentIds } = seat;
  const shown = isReachable ? state : 'unreachable';
  const why = directory.reasons.find(({ code }) => code === reason)?.names[language];
  const reasons = [
    { code: '', names: { zh: t('seatPage.noReason'), en: t('seatPage.noReason') } },
    ...directory.reasons,
  ];
  return (
    <section className={`my-seat seat-${shown}`} aria-label={t('nav.seat')}>
      <div>
        <div className="my-state">
          {codeText(t, 'seatState', shown)}
          {why === undefined || state !== 'notReady' ? '' : ` · ${why}`}
        </div>
        <div className="hint">
          {t('staff.phone')} {extension} ·{' '}
          {departmentIds.map((id) => departmentName(directory, id, language)).join(' · ')}
        </div>
      </div>
      <span className="row-acts">
        <Button
          size="large"
          type={state === 'ready' ? 'default' : 'primary'}
          disabled={isBusy || state === 'ready'}
          onClick={() => {
            send({ kind: 'ready' });
          }}
        >
          {t('seatPage.ready')}
        </Button>
        <Dropdown
          disabled={isBusy}
          trigger={['click']}
          menu={{
            items: reasons.map(({ code, names }) => ({ key: `reason ${code}`, label: names[language] })),
            onClick: ({ key }) => {
              send({ kind: 'notReady', reason: key.replace('reason ', '') });
            },
          }}
        >
          <Button size="large">{t('seatPage.notReady')}</Button>
        </Dropdown>
        <Button
          size="large"
          disabled={isBusy}
          onClick={() => {
            send({ kind: 'logout' });
          }}
        >
          {t('seatPage.logout')}
        </Button>
      </span>
    </section>
  );
}

function WrapUp({ seat, isBusy, send }: SeatProps): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  return (
    <Card
      title={t('seatPage.wrapUp')}
      extra={seat.state === 'wrapUp' ? <span className="hint">{t('seatPage.wrapUpHelp')}</span> : null}
    >
      <div className="choices">
        {directory.dispositions.map(({ code, names }) => (
          <Button
            key={code}
            size="large"
            disabled={isBusy}
            onClick={() => {
              send({ kind: 'disposition', code });
            }}
          >
            {names[language]}
          </Button>
        ))}
      </div>
    </Card>
  );
}

/** F2 has no browser shortcut and works while the agent is typing. */
const EMERGENCY_KEY = 'F2';

/** Escalates the call to an emergency. It takes two clicks or key presses, to guard against accidents. */
function EmergencyButton({ isBusy, send }: Omit<SeatProps, 'seat'>): ReactNode {
  const t = useTexts();
  const [isConfirming, setConfirming] = useState(false);
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      // Match the physical key (`code`), because Chinese input methods hide `key`.
      if (event.code !== EMERGENCY_KEY || event.repeat || isBusy) return;
      event.preventDefault();
      setConfirming(!isConfirming);
      if (isConfirming) send({ kind: 'emergency' });
    };
    window.addEventListener('keydown', press);
    return () => {
      window.removeEventListener('keydown', press);
    };
  }, [isConfirming, isBusy, send]);
  return (
    <Popconfirm
      placement="right"
      title={t('seatPage.emergency')}
      description={t('seatPage.emergencyHelp', { key: EMERGENCY_KEY })}
      open={isConfirming}
      onOpenChange={setConfirming}
      onConfirm={() => {
        send({ kind: 'emergency' });
      }}
    >
      <Button
        danger
        type="primary"
        size="large"
        className="gap-below"
        disabled={isBusy}
        aria-keyshortcuts={EMERGENCY_KEY}
      >
        {t('seatPage.emergency')} <kbd>{EMERGENCY_KEY}</kbd>
      </Button>
    </Popconfirm>
  );
}

/** The button that each recording status offers. */
const RECORDING_BUTTONS: Readonly<Record<string, readonly [TextKey, 'record' | 'pauseRecording']>> = {
  off: ['seatPage.startRecording', 'record'],
  declined: ['seatPage.askAgain', 'record'],
  recording: ['seatPage.pauseRecording', 'pauseRecording'],
  paused: ['seatPage.resumeRecording', 'record'],
  failed: ['seatPage.startRecording', 'record'],
};

function RecordingControl({
  call,
  isBusy,
  send,
}: Omit<SeatProps, 'seat'> & { readonly call: SnapshotCall }): ReactNode {
  const t = useTexts();
  const { recording, emergency } = call;
  if (recording === undefined) return null;
  // The recording of an emergency call cannot be changed.
  const button = emergency === null ? RECORDING_BUTTONS[recording] : undefined;
  return (
    <div className="gap-below">
      <span className="row-acts">
        <span role="status">
          <RecordingTag status={recording} />
        </span>
        {button === undefined ? null : (
          <Button
            disabled={isBusy}
            onClick={() => {
              send({ kind: button[1] });
            }}
          >
            {t(button[0])}
          </Button>
        )}
      </span>
    </div>
  );
}

function Caller({ call, seat, isBusy, send }: SeatProps & { readonly call: SnapshotCall }): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const party = usePartyText();
  const reason = useReasonText();
  const nowMs = useNow();
  const isRinging = call.ringingSeatIds.includes(seat.seatId);
  const isCallback = call.callback !== undefined;
  const { emergency, openedWallMs, waitingSinceWallMs, other, caller } = call;
  const details = [
    [t('calls.department'), departmentName(directory, call.departmentId, language)],
    [t('seatPage.dialled'), call.dialled],
    [t('calls.reason'), reason(call)],
    waitingSinceWallMs === null
      ? [t('calls.since'), durationText(nowMs - openedWallMs)]
      : [t('seatPage.waited'), durationText(nowMs - waitingSinceWallMs)],
  ] as const;
  return (
    <Card className={emergency === null ? 'my-call' : 'my-call my-emergency'}>
      <div className="my-caller">
        <span className="my-number">{party(caller.seatId === seat.seatId ? other : caller)}</span>
        {emergency === null ? null : <Tag color="red">{t('emergency.title')}</Tag>}
        <span className="hint">
          {t(isCallback ? 'seatPage.ringsBack' : isRinging ? 'seatPage.rings' : 'seatPage.talks')}
        </span>
        <RevealNumber callId={call.callId} number={findExternalNumber(call)} isLive />
      </div>
      <dl className="details">
        {details.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value === '' ? '—' : value}</dd>
          </div>
        ))}
      </dl>
      {call.other === null ? null : <RecordingControl call={call} isBusy={isBusy} send={send} />}
      {isRinging || emergency !== null ? null : <EmergencyButton isBusy={isBusy} send={send} />}
      {emergency === null || isRinging || waitingSinceWallMs === null ? null : (
        <p className="bad-text" role="status">
          {t('seatPage.emergencyRaised')}
        </p>
      )}
      {isCallback ? null : (
        <div>
          <CallActions call={call} />
        </div>
      )}
    </Card>
  );
}

export function PhoneBar(): ReactNode {
  const [isBusy, send] = useSeatCommand();
  const seat = useOwnSeat();
  return seat === undefined ? null : <State seat={seat} isBusy={isBusy} send={send} />;
}

export function CallPanel(): ReactNode {
  const [isBusy, send] = useSeatCommand();
  const seat = useOwnSeat();
  const call = useLive().snapshot?.calls.find((one) => isAtSeat(one, seat?.seatId));
  if (seat === undefined || call === undefined) return null;
  return <Caller key={call.callId} call={call} seat={seat} isBusy={isBusy} send={send} />;
}

export function WrapUpPanel(): ReactNode {
  const [isBusy, send] = useSeatCommand();
  const seat = useOwnSeat();
  if (seat === undefined || (seat.state !== 'wrapUp' && !seat.hasCallToNote)) return null;
  return <WrapUp seat={seat} isBusy={isBusy} send={send} />;
}
