/** Shows and changes the time after which a healthy node takes its service address back. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Button, Form, InputNumber } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

export function FailbackSetting(): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const [isOpen, setOpen] = useState(false);
  const client = useQueryClient();
  const { data } = useQuery({
    queryKey: ['failback'],
    queryFn: () => callApi('GET /api/failback'),
    enabled: settings.layout !== 'single' && hasRole(account, ...OPERATOR_ROLES),
  });
  if (data === undefined) return null;
  return (
    <p>
      {data.afterMinutes === 0 ? t('autoFailback.off') : t('autoFailback.on', { count: data.afterMinutes })}{' '}
      <Button
        size="small"
        onClick={() => {
          setOpen(true);
        }}
      >
        {t('autoFailback.edit')}
      </Button>
      {isOpen ? (
        <FormFrame<{ afterMinutes: number }>
          title={t('autoFailback.edit')}
          initial={data}
          send={(body) =>
            callApi('PUT /api/failback', { body }).then(() => client.setQueryData(['failback'], body))
          }
          close={() => {
            setOpen(false);
          }}
        >
          <Form.Item name="afterMinutes" label={t('autoFailback.minutes')} extra={t('autoFailback.help')}>
            <InputNumber min={0} max={1440} precision={0} />
          </Form.Item>
        </FormFrame>
      ) : null}
    </p>
  );
}
