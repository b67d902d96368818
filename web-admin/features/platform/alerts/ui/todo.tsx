import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo } from '#web-admin/ui/todo.tsx';
import { ALERT_ACKNOWLEDGERS } from '../model/roles.ts';
import { useOpenAlerts } from './acknowledgement.tsx';

export function AlarmTodos(): ReactNode {
  const t = useTexts();
  const alarms = useLivePart(({ snapshot }) => snapshot?.alarms) ?? [];
  const alertOf = useOpenAlerts(alarms);
  const open = alarms.filter((alarm) => alertOf(alarm)?.acknowledgement === null);
  const tone = open.some(({ severity }) => severity === 'critical') ? 'bad' : 'warn';
  return (
    useHasRole(...ALERT_ACKNOWLEDGERS) && (
      <Todo path="alerts" text={t('todo.alarms')} count={open.length} tone={tone} />
    )
  );
}
