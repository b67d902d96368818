/** The alert for an emergency keyword in a conversation, for the agent and the supervisor. */
import { WarningFilled } from '@ant-design/icons';
import { useMutation } from '@tanstack/react-query';
import { App, Button } from 'antd';
import type { ReactNode } from 'react';
import { isAtSeat } from '#web-admin/site-state/model/own-seat.ts';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useSeatPart } from '../../../telephony/agents/ui/use-seat.ts';
import './speech.css';

type Choice = 'escalate' | 'handled' | 'falseAlarm';

const KEYS: Readonly<Record<Choice, string>> = { escalate: 'Alt+E', handled: 'Alt+W', falseAlarm: 'Alt+I' };
const MESSAGE_SECONDS = 6;

interface KeywordAlertProps {
  readonly call: Pick<SnapshotCall, 'callId' | 'keywordAlert'> | undefined;
  /** Only for a page that shows one alert at most. */
  readonly hasShortcuts?: boolean;
}

/** @returns False if the call no longer allows it. */
async function send(callId: string, choice: Choice): Promise<boolean> {
  const params = { callId };
  if (choice === 'escalate') {
    const { outcome } = await callApi('POST /api/calls/:callId/emergency', { params });
    return outcome === 'done' || outcome === 'already';
  }
  const body = { isFalseAlarm: choice === 'falseAlarm' };
  return (await callApi('POST /api/calls/:callId/keyword-alert/dismiss', { params, body })).isDismissed;
}

/** Renders nothing while the call has no alert. */
export function KeywordAlert({ call, hasShortcuts = false }: KeywordAlertProps): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { message } = App.useApp();
  const { mutate, isPending, variables } = useMutation({
    networkMode: 'always',
    mutationFn: (choice: Choice) => send(call?.callId ?? '', choice),
    // Do not return the message: the mutation would stay pending until it disappears.
    onSuccess: (isDone, choice) =>
      void (isDone
        ? message.success(t(`keywordAlert.${choice}Done`), MESSAGE_SECONDS)
        : message.warning(
            t(choice === 'escalate' ? 'keywordAlert.cannotEscalate' : 'keywordAlert.gone'),
            MESSAGE_SECONDS,
          )),
    onError: (error) => void message.error(errorText(t, error)),
  });
  const alert = call?.keywordAlert;
  const isEnabled = alert !== undefined && !isPending;
  const keysOf = (choice: Choice): string | undefined => (hasShortcuts ? KEYS[choice] : undefined);
  useShortcut(keysOf('escalate'), t('keywordAlert.escalateKey'), () => mutate('escalate'), isEnabled);
  useShortcut(keysOf('handled'), t('keywordAlert.handledKey'), () => mutate('handled'), isEnabled);
  useShortcut(keysOf('falseAlarm'), t('keywordAlert.falseAlarmKey'), () => mutate('falseAlarm'), isEnabled);
  if (alert === undefined) return null;
  return (
    <div className="keyword-alert">
      <WarningFilled aria-hidden="true" />
      <span className="keyword-alert-text" role="alert">
        <b>
          {t(alert.isUnsure === true ? 'keywordAlert.unsure' : 'keywordAlert.heard', {
            phrase: codeText(t, 'triageCategory', alert.phrase),
          })}
        </b>{' '}
        {timeText(alert.sinceWallMs, settings.zone)}
      </span>
      {(['escalate', 'handled', 'falseAlarm'] as const).map((choice) => (
        <Button
          key={choice}
          type={choice === 'escalate' ? 'primary' : 'default'}
          aria-keyshortcuts={keysOf(choice)}
          danger={choice === 'escalate'}
          loading={isPending && variables === choice}
          onClick={() => mutate(choice)}
        >
          <span>{t(`keywordAlert.${choice}`)}</span>
          {hasShortcuts ? <kbd aria-hidden="true">{KEYS[choice]}</kbd> : null}
        </Button>
      ))}
    </div>
  );
}

/** The alert of the call that is connected to the user's seat. */
export function OwnKeywordAlert(): ReactNode {
  const call = useSeatPart(({ seatId }, { calls }) =>
    calls.find(
      (one) =>
        one.keywordAlert !== undefined && isAtSeat(one, seatId) && !one.ringingSeatIds.includes(seatId),
    ),
  );
  return <KeywordAlert call={call} hasShortcuts />;
}
