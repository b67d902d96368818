/** Counts the active alarms. */
import { Badge } from 'antd';
import type { ReactNode } from 'react';
import { useLivePart } from '#web-admin/ui/live.ts';
import { SITE_STAFF } from '#web-admin/ui/feature.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';

export function OverviewBadge(): ReactNode {
  const count = useLivePart(({ snapshot }) => snapshot?.alarms.length ?? 0);
  return useHasRole(...SITE_STAFF) && <Badge count={count} size="small" />;
}
