/** Sends commands for the user's own seat. */
import { App } from 'antd';
import { useState } from 'react';
import type { Body } from '../../../http/contract.ts';
import { callApi } from '../../../ui/api.ts';
import { errorText } from '../../../ui/error-text.ts';
import { codeText, useTexts } from '../../../ui/i18n.tsx';

type Command = Body<'POST /api/seat'>;
export type Send = (command: Command) => void;

export const GOOD = new Set([
  'loginOk',
  'loggedOut',
  'readyOk',
  'notReadyOk',
  'dispositionOk',
  'emergencyRaised',
  'recordingRequested',
  'recordingOn',
  'recordingPaused',
]);

/** Sends seat commands and shows each outcome, as the phone would announce it. */
export function useSeatCommand(): readonly [isBusy: boolean, send: Send] {
  const t = useTexts();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const send = (command: Command): void => {
    setBusy(true);
    callApi('POST /api/seat', { body: command })
      .then(
        // Do not await the message: it resolves only when it disappears, and the next button pressed may be the
        // emergency one.
        ({ outcome }) =>
          void message[GOOD.has(outcome) ? 'success' : 'warning'](codeText(t, 'seatOutcome', outcome), 5),
        (error: unknown) => void message.error(errorText(t, error)),
      )
      .finally(() => {
        setBusy(false);
      });
  };
  return [isBusy, send];
}
