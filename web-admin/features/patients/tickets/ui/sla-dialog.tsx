import { Form, InputNumber } from 'antd';
import type { ReactNode } from 'react';
import type { SlaTarget } from '#firmware-config/schema/tickets.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useTicketSettings } from './ticket-parts.tsx';

/** Edits the response and resolution time of each priority. */
export function SlaDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  return (
    <QueryResult query={useTicketSettings()}>
      {({ targets }) => (
        <FormFrame<{ targets: SlaTarget[] }>
          title={t('tickets.sla')}
          initial={{ targets: [...targets] }}
          send={(body) => callApi('PUT /api/ticket-settings', { body })}
          close={close}
        >
          <p className="hint">{t('tickets.slaHelp')}</p>
          {targets.map(({ priority }, index) => (
            <div key={priority} className="ticket-targets">
              <Form.Item hidden name={['targets', index, 'priority']}>
                <input />
              </Form.Item>
              {(['responseMinutes', 'resolutionMinutes'] as const).map((name) => (
                <Form.Item
                  key={name}
                  name={['targets', index, name]}
                  label={t(`tickets.${name}`, { priority: t(`ticketPriority.${priority}`) })}
                >
                  <InputNumber min={1} precision={0} />
                </Form.Item>
              ))}
            </div>
          ))}
        </FormFrame>
      )}
    </QueryResult>
  );
}
