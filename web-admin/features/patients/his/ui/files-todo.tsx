import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { Todo, TODO_REFRESH_MS } from '#web-admin/ui/todo.tsx';
import { FILE_APPROVERS } from '../model/roles.ts';

export function FilesTodo(): ReactNode {
  const t = useTexts();
  const enabled = useHasRole(...FILE_APPROVERS);
  const { data = [] } = useApi('GET /api/his/files', { enabled, refetchInterval: TODO_REFRESH_MS });
  return (
    <Todo path="interfaces/bulk" text={t('files.todo')} count={data.filter((one) => one.mayApprove).length} />
  );
}
