/** Standing notices about set-up mode and the user's own account. */
import { useState, type ReactNode } from 'react';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useHasSpeech } from '#web-admin/ui/use-has-speech.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const SEEN_RESET = 'wardline.seenReset';

export function AccountStrips(): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const { awaits, pendingRoles, checkCode: code = '', reset } = account;
  const isSettingUp = useLivePart(({ snapshot }) =>
    snapshot?.alarms.some((one) => one.code === 'setUpUnfinished'),
  );
  const hasSpeech = useHasSpeech();
  const [seenReset, setSeenReset] = useState(() => Number(window.localStorage.getItem(SEEN_RESET)));
  const roles = pendingRoles.map((role) => codeText(t, 'role', role)).join(', ');
  return (
    <>
      {isSettingUp === true && hasRole(account, 'securityAdministrator') ? (
        <div className="strip strip-warn" role="note">
          {t('confirmation.setUp')}
        </div>
      ) : null}
      {awaits === undefined || awaits === 'key' || (awaits === 'transcripts' && !hasSpeech) ? null : (
        <div className="strip strip-warn" role="note">
          {t(`confirmation.own.${awaits}`, { roles })} {t('confirmation.ownCode', { code })}
        </div>
      )}
      {reset === undefined || reset.wallMs === seenReset ? null : (
        <div className="strip strip-warn" role="note">
          {t('confirmation.wasReset', {
            name: reset.byName,
            time: dateTime(reset.wallMs),
          })}{' '}
          <SmallButton
            onClick={() => {
              window.localStorage.setItem(SEEN_RESET, String(reset.wallMs));
              setSeenReset(reset.wallMs);
            }}
          >
            {t('common.dismiss')}
          </SmallButton>
        </div>
      )}
    </>
  );
}
