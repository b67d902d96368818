/** Shows who has acknowledged an alert, or offers to do so. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Button, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Alarm } from '#web-admin/site-state/site-snapshot.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { Alert } from '../api.ts';
import { conditionOf } from '../model/alerts.ts';
import { ALERT_ACKNOWLEDGERS } from '../model/roles.ts';
import { useAlarmWords } from './use-alarm-words.ts';

const REFRESH_MS = 3000;

export function Acknowledgement({ alert }: { readonly alert: Alert | undefined }): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const wordsOf = useAlarmWords();
  const queries = useQueryClient();
  const [isAsking, setAsking] = useState(false);
  if (alert === undefined) return null;
  const { alertId, acknowledgement, clearedWallMs } = alert;
  if (acknowledgement !== null) {
    const { by, wallMs, note } = acknowledgement;
    return (
      <div className="wrap-anywhere">
        {t('alerts.acknowledged', { by, time: timeText(wallMs, settings.zone, true) })}
        {note === '' ? null : <div>“{note}”</div>}
      </div>
    );
  }
  if (clearedWallMs !== null || !hasRole(account, ...ALERT_ACKNOWLEDGERS)) return null;
  return (
    <div>
      <Button size="small" onClick={() => setAsking(true)}>
        {t('alerts.acknowledge')}
      </Button>
      {isAsking ? (
        <FormFrame<{ note: string }>
          title={t('alerts.acknowledge')}
          saveText={t('alerts.acknowledge')}
          initial={{ note: '' }}
          send={(body) => callApi('POST /api/alerts/:alertId/acknowledgement', { params: { alertId }, body })}
          close={() => {
            setAsking(false);
            void queries.invalidateQueries({ queryKey: ['alerts'] });
          }}
        >
          <p>{wordsOf(alert).title}</p>
          <Form.Item name="note" label={t('alerts.note')} extra={t('alerts.noteHelp')}>
            <Input.TextArea rows={2} maxLength={200} />
          </Form.Item>
        </FormFrame>
      ) : null}
    </div>
  );
}

/** Returns a function that finds the open alert of an alarm. An alarm has none until it has outlasted the debounce. */
export function useOpenAlerts(alarms: readonly Alarm[]): (alarm: Alarm) => Alert | undefined {
  const { data: open = [] } = useQuery({
    queryKey: ['alerts', 'open'],
    queryFn: () => callApi('GET /api/alerts/open'),
    enabled: alarms.length > 0,
    refetchInterval: REFRESH_MS,
  });
  return (alarm) => open.find((alert) => conditionOf(alert) === conditionOf(alarm));
}
