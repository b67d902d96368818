/** Standing notices about set-up mode and the user's own account. */
import { Button } from 'antd';
import { useState, type ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useHasSpeech } from '#web-admin/ui/use-has-speech.ts';

const SEEN_RESET = 'wardline.seenReset';

export function AccountStrips(): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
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
      {awaits === undefined || (awaits === 'transcripts' && !hasSpeech) ? null : (
        <div className="strip strip-warn" role="note">
          {t(`confirmation.own.${awaits}`, { roles })} {t('confirmation.ownCode', { code })}
        </div>
      )}
      {reset === undefined || reset.wallMs === seenReset ? null : (
        <div className="strip strip-warn" role="note">
          {t('confirmation.wasReset', {
            name: reset.byName,
            time: timeText(reset.wallMs, settings.zone, true),
          })}{' '}
          <Button
            size="small"
            onClick={() => {
              window.localStorage.setItem(SEEN_RESET, String(reset.wallMs));
              setSeenReset(reset.wallMs);
            }}
          >
            {t('confirmation.dismiss')}
          </Button>
        </div>
      )}
    </>
  );
}
