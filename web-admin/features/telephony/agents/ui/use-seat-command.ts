/** Sends commands for the user's own seat and phone. */
import { App } from 'antd';
import { useState } from 'react';
import type { Body } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';

/** Successful outcomes that the page shows by itself. A notification would cover the call. */
const EVIDENT = new Set(['done', 'loginOk', 'loggedOut', 'recordingOn', 'recordingPaused']);
const GOOD = new Set(['readyOk', 'notReadyOk', 'dispositionOk', 'emergencyRaised', 'recordingRequested']);
const SUCCESS_SECONDS = 2;
const WARNING_SECONDS = 6;

/** `send` resolves to whether the command succeeded, and never rejects. */
function useCommand<Command>(
  request: (command: Command) => Promise<{ readonly outcome: string }>,
): readonly [isBusy: boolean, send: (command: Command) => Promise<boolean>] {
  const t = useTexts();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const send = async (command: Command): Promise<boolean> => {
    setBusy(true);
    // Do not await a message: it resolves only when it disappears.
    try {
      const { outcome } = await request(command);
      if (EVIDENT.has(outcome)) return true;
      const text = codeText(t, 'seatOutcome', outcome);
      if (GOOD.has(outcome)) void message.success(text, SUCCESS_SECONDS);
      else void message.warning(text, WARNING_SECONDS);
      return GOOD.has(outcome);
    } catch (error) {
      void message.error(errorText(t, error), WARNING_SECONDS);
      return false;
    } finally {
      setBusy(false);
    }
  };
  return [isBusy, send];
}

export function useSeatCommand(
  onSuccess?: () => void,
): readonly [isBusy: boolean, send: (command: Body<'POST /api/seat'>) => void] {
  const [isBusy, send] = useCommand((body: Body<'POST /api/seat'>) => callApi('POST /api/seat', { body }));
  return [isBusy, (command) => void send(command).then((isDone) => isDone && onSuccess?.())];
}

export function usePhoneCommand(): ReturnType<typeof useCommand<Body<'POST /api/seat/phone'>>> {
  return useCommand((body: Body<'POST /api/seat/phone'>) => callApi('POST /api/seat/phone', { body }));
}
