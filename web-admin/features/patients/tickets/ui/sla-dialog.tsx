import type { ReactNode } from 'react';
import type { SlaTarget } from '#cluster/schema/tickets.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { Field, IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useTicketSettings } from './ticket-parts.tsx';

/** Edits the response and resolution time of each priority. */
export function SlaDialog({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  return (
    <QueryResult query={useTicketSettings()}>
      {({ targets, revision: loaded }) => (
        <FormFrame<{ targets: SlaTarget[] }>
          title={t('tickets.sla')}
          initial={{ targets: [...targets] }}
          revision={loaded}
          send={(body, revision) => callApi('PUT /api/ticket-settings', { body, revision })}
          close={close}
        >
          <p className="hint">{t('tickets.slaHelp')}</p>
          {targets.map(({ priority }, index) => (
            <div key={priority} className="ticket-targets">
              <Field hidden name={['targets', index, 'priority']}>
                <input />
              </Field>
              {(['responseMinutes', 'resolutionMinutes'] as const).map((name) => (
                <IntegerField
                  key={name}
                  name={['targets', index, name]}
                  label={t(`tickets.${name}`, { priority: t(`ticketPriority.${priority}`) })}
                  min={1}
                />
              ))}
            </div>
          ))}
        </FormFrame>
      )}
    </QueryResult>
  );
}
