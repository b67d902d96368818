/** Sends a command for a call and shows its error. The result appears in the site snapshot. */
import { App } from 'antd';
import { useState } from 'react';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';

/** The user is talking and needs time to read. */
const READ_SECONDS = 8;

export function useCommand(): readonly [isBusy: boolean, send: (work: () => Promise<unknown>) => void] {
  const t = useTexts();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const send = (work: () => Promise<unknown>): void => {
    setBusy(true);
    work()
      .catch((error: unknown) => void message.error(errorText(t, error), READ_SECONDS))
      .finally(() => {
        setBusy(false);
      });
  };
  return [isBusy, send];
}
