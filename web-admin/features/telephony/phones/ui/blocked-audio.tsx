/** The phones and trunks that cannot be heard, and the button that admits their audio. */
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { DEVICE_READERS } from '../model/roles.ts';
import { REFRESH_MS, useSaving } from './use-devices.ts';

function useAdmissions() {
  const enabled = useHasRole(...DEVICE_READERS);
  return useApi('GET /api/devices/blocked-audio', { refetchInterval: REFRESH_MS, enabled }).data ?? [];
}

function AdmitAudio(): ReactNode {
  const t = useTexts();
  const admissions = useAdmissions();
  const mayChange = useHasRole(...OPERATOR_ROLES);
  const saving = useSaving();
  const { isBusy, send } = useAction({ errorSeconds: 8 });
  if (admissions.length === 0) return null;
  const networks = [...new Set(admissions.map(({ network }) => network))];
  const admit = (): void =>
    send(() => saving(callApi('POST /api/devices/blocked-audio/admit', { body: { networks } })));
  return (
    <div>
      <ul>
        {admissions.map(({ setting, network, parties }) => (
          <li key={`${setting} ${network}`}>
            {t(`admission.${setting}`, { network, parties: parties.join(', ') })}
          </li>
        ))}
      </ul>
      {mayChange && (
        <Button type="primary" size="small" loading={isBusy} onClick={admit}>
          {t('admission.admit')}
        </Button>
      )}
    </div>
  );
}

export function BlockedAudioNotice(): ReactNode {
  const t = useTexts();
  if (useAdmissions().length === 0) return null;
  return (
    <Notice
      type="error"
      title={t('alarm.audioBlocked')}
      description={
        <>
          {t('alarm.audioBlocked.next')}
          <AdmitAudio />
        </>
      }
    />
  );
}
