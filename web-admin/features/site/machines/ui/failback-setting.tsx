/** Shows and changes the time after which a healthy node takes its service address back. */
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

export function FailbackSetting(): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const { data, refetch } = useApi('GET /api/failback', {
    enabled: settings.layout !== 'single' && hasRole(account, ...OPERATOR_ROLES),
  });
  if (data === undefined) return null;
  return (
    <p>
      {data.afterMinutes === 0 ? t('autoFailback.off') : t('autoFailback.on', { count: data.afterMinutes })}{' '}
      <DialogButton size="small" label={t('autoFailback.edit')}>
        {(close) => (
          <FormFrame<{ afterMinutes: number }>
            title={t('autoFailback.edit')}
            initial={data}
            revision={data.revision}
            send={(body, revision) => callApi('PUT /api/failback', { body, revision }).finally(refetch)}
            close={close}
          >
            <IntegerField
              name="afterMinutes"
              label={t('autoFailback.minutes')}
              extra={t('autoFailback.help')}
              min={0}
              max={1440}
            />
          </FormFrame>
        )}
      </DialogButton>
    </p>
  );
}
