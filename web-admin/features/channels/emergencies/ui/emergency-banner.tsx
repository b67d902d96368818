/** The open emergencies of the user's departments whose patients are not with a person. Shown above every page, and in the workspace's strip. */
import { Alert, Button } from 'antd';
import type { ReactNode } from 'react';
import { AGENT_ROLES, callerScopeOf, isInScope } from '#appliance/business/base/model/roles.ts';
import { sum } from '#cluster/base/lists.ts';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import type { FrameProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

export function EmergencyBanner({ route }: FrameProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const scope = callerScopeOf(account);
  const ownOf = (snapshot: SiteSnapshot | undefined) =>
    snapshot?.emergencies.unattended?.filter(({ departmentId }) => isInScope(scope, departmentId)) ?? [];
  const count = useLivePart(({ snapshot }) => sum(ownOf(snapshot).map((one) => one.count)));
  const oldestWallMs = useLivePart(({ snapshot }) =>
    Math.min(...ownOf(snapshot).map((one) => one.oldestWallMs)),
  );
  if (count === 0 || ['emergencies', 'seat'].includes(route) || !hasRole(account, ...AGENT_ROLES))
    return null;
  return (
    <Alert
      banner
      type="error"
      title={
        <>
          {t('emergencies.banner', { count })} <Elapsed sinceWallMs={oldestWallMs} />
        </>
      }
      action={
        <Button size="small" href="#/emergencies">
          {t('emergencies.show')}
        </Button>
      }
    />
  );
}
