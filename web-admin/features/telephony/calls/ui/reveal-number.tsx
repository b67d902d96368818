import { App, Button } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { isMasked, mayRevealPastCalls, REVEALER_ROLES } from '#web-admin/auth/model/mask-numbers.ts';

interface RevealNumberProps {
  readonly callId: string;
  /** The number of the call's external party, as the server sent it. */
  readonly number: string | undefined;
  readonly isLive: boolean;
}

/** A button that shows the full number of one call. It renders nothing if the user may not, or need not, use it. */
export function RevealNumber({ callId, number = '', isLive }: RevealNumberProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { message } = App.useApp();
  const [full, setFull] = useState<string>();
  const mayReveal = isLive ? hasRole(account, ...REVEALER_ROLES) : mayRevealPastCalls(account.roles);
  if (!mayReveal || !isMasked(number)) return null;
  if (full !== undefined) return <b className="revealed-number">{full}</b>;
  return (
    <Button
      size="small"
      title={t('calls.revealHelp')}
      onClick={() => {
        callApi('POST /api/calls/:callId/number', { params: { callId } }).then(
          (answer) => {
            setFull(answer.number);
          },
          (error: unknown) => void message.error(errorText(t, error)),
        );
      }}
    >
      {t('calls.reveal')}
    </Button>
  );
}
