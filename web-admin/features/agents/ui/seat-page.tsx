/** Beside the phone of a call-taker: who calls and why, and everything that he would dial, as buttons. */
import { App, Button, Card, Dropdown, Empty, Form, Input, Popconfirm, Select, Skeleton, Tag } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import type { Body } from '../../../http/contract.ts';
import type { PictureCall, PictureSeat } from '../../../site-state/site-snapshot.ts';
import { findCallTaker, findOwnSeat, isAtSeat } from '../../../site-state/model/own-seat.ts';
import { ask } from '../../../ui/api.ts';
import { errorText } from '../../../ui/error-text.ts';
import { useSending } from '../../../ui/form-frame.tsx';
import { durationText, useNow } from '../../../ui/clock.ts';
import { useSpoken, useTexts, wordOf } from '../../../ui/i18n.tsx';
import { useLive } from '../../../ui/live.ts';
import { callTakerName, departmentName, useSite } from '../../../ui/site-context.ts';
import { CallActs, usePartyText, useReasonText } from '../../calls/ui/call-actions.tsx';

type Command = Body<'POST /api/seat'>;
type Send = (command: Command) => void;

const RENEW_MS = 60_000;

const GOOD = new Set(['loginOk', 'loggedOut', 'readyOk', 'notReadyOk', 'dispositionOk', 'emergencyRaised']);

/** As at the phone: each command is answered by what came of it. */
function useCommands(): readonly [isBusy: boolean, send: Send] {
  const t = useTexts();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const send = (command: Command): void => {
    setBusy(true);
    ask('POST /api/seat', { body: command })
      .then(
        // Not waited for: it is over when the message has gone, and the next button may be the one for emergencies.
        ({ outcome }) =>
          void message[GOOD.has(outcome) ? 'success' : 'warning'](wordOf(t, 'seatOutcome', outcome), 5),
        (error: unknown) => void message.error(errorText(t, error)),
      )
      .finally(() => {
        setBusy(false);
      });
  };
  return [isBusy, send];
}

interface LoginValues {
  readonly seatId: string;
  readonly pin: string;
}

/** The rest is about the PIN. */
const ABOUT_PHONE: readonly string[] = ['inCall', 'seatTaken', 'notNow'];

function Login(): ReactNode {
  const t = useTexts();
  const { picture } = useLive();
  const { directory } = useSite();
  const { message } = App.useApp();
  const [form] = Form.useForm<LoginValues>();
  const { isBusy, notice, send } = useSending(form);
  const logIn = (values: LoginValues): void => {
    send(
      () => ask('POST /api/seat', { body: { kind: 'login', ...values } }),
      ({ outcome }) => {
        const text = wordOf(t, 'seatOutcome', outcome);
        if (GOOD.has(outcome)) void message.success(text, 5);
        else form.setFields([{ name: ABOUT_PHONE.includes(outcome) ? 'seatId' : 'pin', errors: [text] }]);
      },
    );
  };
  const needed = { required: true, message: t('login.needed') };
  // Also where the last one has not logged out: as at the phone, whoever comes takes the place of who is not ready.
  const phones = (picture?.seats ?? []).map(({ seatId, extension, state, isReachable, callTakerId }) => ({
    value: seatId,
    label: [
      extension,
      ...(callTakerId === null
        ? []
        : [
            t(state === 'notReady' ? 'seatPage.stillIn' : 'seatPage.worksThere', {
              name: callTakerName(directory, callTakerId),
            }),
          ]),
      ...(isReachable ? [] : [t('seatState.unreachable')]),
    ].join(' · '),
  }));
  return (
    <Card className="seat-login" title={t('seatPage.where')}>
      <Form form={form} layout="vertical" requiredMark={false} onFinish={logIn}>
        <Form.Item name="seatId" label={t('people.phone')} rules={[needed]}>
          <Select showSearch={{ optionFilterProp: 'label' }} options={phones} />
        </Form.Item>
        <Form.Item
          name="pin"
          label={t('people.pin')}
          rules={[{ ...needed, pattern: /^\d{4,16}$/, message: t('people.pin') }]}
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
  readonly seat: PictureSeat;
  readonly isBusy: boolean;
  readonly send: Send;
}

function State({ seat, isBusy, send }: SeatProps): ReactNode {
  const { t, language } = useSpoken();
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
          {wordOf(t, 'seatState', shown)}
          {why === undefined || state !== 'notReady' ? '' : ` · ${why}`}
        </div>
        <div className="hint">
          {t('people.phone')} {extension} ·{' '}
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
  const { t, language } = useSpoken();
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

/** Means nothing to browsers, and works while somebody types. */
const EMERGENCY_KEY = 'F2';

/** Clicked twice, or its key pressed twice: once may be a mistake. */
function EmergencyButton({ isBusy, send }: Omit<SeatProps, 'seat'>): ReactNode {
  const t = useTexts();
  const [isAsked, setAsked] = useState(false);
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      // By its place: an input method for Chinese keeps the names of keys to itself.
      if (event.code !== EMERGENCY_KEY || event.repeat || isBusy) return;
      event.preventDefault();
      setAsked(!isAsked);
      if (isAsked) send({ kind: 'emergency' });
    };
    window.addEventListener('keydown', press);
    return () => {
      window.removeEventListener('keydown', press);
    };
  }, [isAsked, isBusy, send]);
  return (
    <Popconfirm
      placement="right"
      title={t('seatPage.emergency')}
      description={t('seatPage.emergencyHelp', { key: EMERGENCY_KEY })}
      open={isAsked}
      onOpenChange={setAsked}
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

function Caller({ call, seat, isBusy, send }: SeatProps & { readonly call: PictureCall }): ReactNode {
  const { t, language } = useSpoken();
  const { directory } = useSite();
  const party = usePartyText();
  const reason = useReasonText();
  const nowMs = useNow();
  const isRinging = call.ringingSeatIds.includes(seat.seatId);
  const isCallback = call.callback !== undefined;
  const { emergency, openedWallMs, waitingSinceWallMs, other, caller } = call;
  const facts = [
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
      </div>
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value === '' ? '—' : value}</dd>
          </div>
        ))}
      </dl>
      {isRinging || emergency !== null ? null : <EmergencyButton isBusy={isBusy} send={send} />}
      {emergency === null || isRinging || waitingSinceWallMs === null ? null : (
        <p className="bad-text" role="status">
          {t('seatPage.emergencyRaised')}
        </p>
      )}
      {isCallback ? null : (
        <div>
          <CallActs call={call} />
        </div>
      )}
    </Card>
  );
}

function Now(props: SeatProps & { readonly call: PictureCall | undefined }): ReactNode {
  const t = useTexts();
  const { directory } = useSite();
  const { call, seat } = props;
  if (call !== undefined) return <Caller key={call.callId} {...props} call={call} />;
  // Whoever needed longer, or rang the ward about the patient first, notes it later.
  if (seat.state === 'wrapUp' || (seat.hasCallToNote && directory.dispositions.length > 0))
    return <WrapUp {...props} />;
  return (
    <Card>
      <Empty
        description={
          <>
            <b>{t('seatPage.quiet')}</b>
            <p className="hint">{t('seatPage.quietHelp')}</p>
          </>
        }
      />
    </Card>
  );
}

/** In a quiet night nobody touches this page, and the next call may be an emergency: its session must not end as idle. */
function useStay(isAtPhone: boolean): void {
  useEffect(() => {
    if (!isAtPhone) return undefined;
    const timer = window.setInterval(() => {
      // Who has no session any more learns it from the stream.
      ask('POST /api/session/renew').catch(() => undefined);
    }, RENEW_MS);
    return () => {
      window.clearInterval(timer);
    };
  }, [isAtPhone]);
}

export default function SeatPage(): ReactNode {
  const t = useTexts();
  const { account, directory } = useSite();
  const { picture, link } = useLive();
  const [isBusy, send] = useCommands();
  const own = findCallTaker(directory, account.name);
  const seat = picture && findOwnSeat(directory, picture, account.name);
  useStay(link === 'open' && seat !== undefined);
  if (picture === undefined) return <Skeleton active />;
  return (
    <>
      <h1>
        {t('nav.seat')} {own === undefined ? null : <span className="hint">{`${own.name} ${own.id}`}</span>}
      </h1>
      {own === undefined ? (
        <Empty description={t('seatPage.noCallTaker')} />
      ) : seat === undefined ? (
        <Login />
      ) : (
        <>
          <State seat={seat} isBusy={isBusy} send={send} />
          <Now
            call={picture.calls.find((one) => isAtSeat(one, seat.seatId))}
            seat={seat}
            isBusy={isBusy}
            send={send}
          />
        </>
      )}
    </>
  );
}
