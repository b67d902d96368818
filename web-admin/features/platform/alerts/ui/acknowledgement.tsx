/** Shows who has acknowledged the alerts of an incident, or offers to do so. */
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { alarmsFor } from '#web-admin/site-state/model/alarm-audience.ts';
import { groupAlarms, type AlarmGroup } from '#web-admin/site-state/model/group-alarms.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Alert } from '../schemas.ts';
import { conditionOf } from '../model/alerts.ts';
import { ALERT_ACKNOWLEDGERS } from '../model/roles.ts';
import { useAlarmWords } from './use-alarm-words.ts';

const REFRESH_MS = 3000;

export function Acknowledgement({ alerts }: { readonly alerts: readonly Alert[] }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const wordsOf = useAlarmWords();
  const queries = useQueryClient();
  const open = alerts.filter(({ acknowledgement }) => acknowledgement === null);
  const alert = open[0] ?? alerts[0];
  if (alert === undefined) return null;
  const { acknowledgement, clearedWallMs } = alert;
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
              Promise.all(
                open.map(({ alertId }) =>
                  callApi('POST /api/alerts/:alertId/acknowledgement', { params: { alertId }, body }),
                ),
              )
            }
            close={close}
          >
            {open.map((one) => (
              <p key={one.alertId}>{wordsOf(one).title}</p>
            ))}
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

export interface Incident extends AlarmGroup {
  /** An alarm has no alert until it has outlasted the debounce. */
  readonly alerts: readonly Alert[];
}

/** Returns the groups of the alarms that the user can act on. */
export function useIncidents(): readonly Incident[] {
  const alarms = useLivePart(({ snapshot }) => snapshot?.alarms) ?? [];
  const incident = useLivePart(({ snapshot }) => snapshot?.incident);
  const groups = groupAlarms(alarmsFor(useSite().account, alarms), incident);
  const { data: open = [] } = useApi('GET /api/alerts/open', {
    enabled: groups.length > 0,
    refetchInterval: REFRESH_MS,
  });
  return groups.map((group) => {
    const conditions = new Set([group.cause, ...group.related].map(conditionOf));
    return { ...group, alerts: open.filter((alert) => conditions.has(conditionOf(alert))) };
  });
}
