import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo } from '#web-admin/ui/todo.tsx';

export function DrillTodos(): ReactNode {
  const t = useTexts();
  const alarms = useLivePart(({ snapshot }) => snapshot?.alarms) ?? [];
  const mayStart = useHasRole(...OPERATOR_ROLES);
  return alarms
    .filter(({ code }) => mayStart && code === 'drillOverdue')
    .map(({ alarmId, params: { drill = '' } }) => (
      <Todo
        key={alarmId}
        path="recovery"
        action={`drill.${drill}`}
        text={t('todo.drill', { drill: codeText(t, 'drill', drill) })}
      />
    ));
}
