/** Shows who has acknowledged an alert, or offers to do so. */
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Alarm } from '#web-admin/site-state/site-snapshot.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Alert } from '../schemas.ts';
import { conditionOf } from '../model/alerts.ts';
import { ALERT_ACKNOWLEDGERS } from '../model/roles.ts';
import { useAlarmWords } from './use-alarm-words.ts';

const REFRESH_MS = 3000;

export function Acknowledgement({ alert }: { readonly alert: Alert | undefined }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const wordsOf = useAlarmWords();
  const queries = useQueryClient();
  if (alert === undefined) return null;
  const { alertId, acknowledgement, clearedWallMs } = alert;
  if (acknowledgement !== null) {
    const { by, wallMs, note } = acknowledgement;
    return (
      <div className="wrap-anywhere">
        {t('alerts.acknowledged', { by, time: dateTime(wallMs) })}
        {note === '' ? null : <div>“{note}”</div>}
      </div>
    );
  }
  if (clearedWallMs !== null || !hasRole(account, ...ALERT_ACKNOWLEDGERS)) return null;
  return (
    <div>
      <DialogButton
        size="small"
        label={t('alerts.acknowledge')}
        onClosed={() => void queries.invalidateQueries({ queryKey: ['alerts'] })}
      >
        {(close) => (
          <FormFrame<{ note: string }>
            title={t('alerts.acknowledge')}
            saveText={t('alerts.acknowledge')}
            initial={{ note: '' }}
            send={(body) =>
              callApi('POST /api/alerts/:alertId/acknowledgement', { params: { alertId }, body })
            }
            close={close}
          >
            <p>{wordsOf(alert).title}</p>
            <TextAreaField
              name="note"
              label={t('alerts.note')}
              extra={t('alerts.noteHelp')}
              rows={2}
              maxLength={200}
            />
          </FormFrame>
        )}
      </DialogButton>
    </div>
  );
}

/** Returns a function that finds the open alert of an alarm. An alarm has none until it has outlasted the debounce. */
export function useOpenAlerts(alarms: readonly Alarm[]): (alarm: Alarm) => Alert | undefined {
  const { data: open = [] } = useApi('GET /api/alerts/open', {
    enabled: alarms.length > 0,
    refetchInterval: REFRESH_MS,
  });
  return (alarm) => open.find((alert) => conditionOf(alert) === conditionOf(alarm));
}
