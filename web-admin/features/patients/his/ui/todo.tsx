import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { listSwitchedOff } from '#cluster/schema/his-keys.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { FilesTodo } from './files-todo.tsx';

export function InterfacesTodo(): ReactNode {
  const t = useTexts();
  const enabled = useHasRole(...OPERATOR_ROLES);
  const { data } = useApi('GET /api/his/interfaces', { enabled, refetchInterval: 10 * TODO_REFRESH_MS });
  const switchedOff = (data?.interfaces ?? []).flatMap(({ config }) =>
    config.isEnabled ? Object.values(listSwitchedOff(config)).flat() : [],
  );
  return (
    <>
      <FilesTodo />
      <Todo path="interfaces" tone="bad" text={t('hisKeys.todo')} count={enabled ? switchedOff.length : 0} />
    </>
  );
}
