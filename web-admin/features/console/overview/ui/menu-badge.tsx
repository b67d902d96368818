/** Counts the active alarms. */
import { Badge } from 'antd';
import type { ReactNode } from 'react';
import { useLivePart } from '#web-admin/ui/live.ts';

export function OverviewBadge(): ReactNode {
  const count = useLivePart(({ snapshot }) => snapshot?.alarms.length ?? 0);
  return <Badge count={count} size="small" />;
}
