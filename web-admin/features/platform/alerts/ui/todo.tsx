import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo } from '#web-admin/ui/todo.tsx';
import { ALERT_ACKNOWLEDGERS } from '../model/roles.ts';
import { useIncidents } from './acknowledgement.tsx';

export function AlarmTodos(): ReactNode {
  const t = useTexts();
  const open = useIncidents().filter(({ alerts }) => alerts.some((one) => one.acknowledgement === null));
  const tone = open.some(({ severity }) => severity === 'critical') ? 'bad' : 'warn';
  return (
    useHasRole(...ALERT_ACKNOWLEDGERS) && (
      <Todo path="alerts" text={t('todo.alarms')} count={open.length} tone={tone} />
    )
  );
}
