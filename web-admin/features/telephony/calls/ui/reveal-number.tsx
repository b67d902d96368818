import { useState, type ReactNode } from 'react';
import { isMasked } from '#cluster/base/masks.ts';
import { mayRevealPastCalls, REVEALER_ROLES } from '#web-admin/auth/model/mask-numbers.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

interface RevealNumberProps {
  readonly callId: string;
  /** The number of the call's external party, as the server sent it. */
  readonly number: string | undefined;
  readonly isLive: boolean;
}

/** A button that shows the full number of one call. It renders nothing if the user may not, or need not, use it. */
export function RevealNumber({ callId, number = '', isLive }: RevealNumberProps): ReactNode {
  const { t, phone } = useTranslator();
  const { account } = useSite();
  const { send } = useAction();
  const [full, setFull] = useState<string>();
  const mayReveal = isLive ? hasRole(account, ...REVEALER_ROLES) : mayRevealPastCalls(account.roles);
  if (!mayReveal || !isMasked(number)) return null;
  if (full !== undefined) return <b className="revealed-number">{phone(full)}</b>;
  return (
    <SmallButton
      title={t('calls.revealHelp')}
      onClick={() =>
        send(
          () => callApi('POST /api/calls/:callId/number', { params: { callId } }),
          (answer) => setFull(answer.number),
        )
      }
    >
      {t('calls.reveal')}
    </SmallButton>
  );
}
