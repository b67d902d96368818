/** A banner shown while the connection to the site is lost, after it has recently failed over, or while the node is busy. */
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { useIsNodeBusy } from './busy-requests.ts';
import { timeText } from './clock.ts';
import { useTexts } from './i18n.tsx';
import { useLive } from './live.ts';
import { hasRole, useSite } from './site-context.ts';

function ConnectionStrip(): ReactNode {
  const t = useTexts();
  const { link, snapshot, servedBefore, heardAtWallMs } = useLive();
  const { settings, account } = useSite();
  if (link === 'lost')
    return (
      <div className="strip strip-bad" role="status">
        {t(snapshot === undefined ? 'link.nothing' : 'link.lost', {
          time: timeText(heardAtWallMs, settings.zone, true),
        })}
      </div>
    );
  if (snapshot === undefined) return null;
  const drLink = hasRole(account, ...OPERATOR_ROLES) ? (
    <a href="#/recovery/promotion">{t('promotion.open')}</a>
  ) : null;
  if (snapshot.nodes.some(({ isDrServing }) => isDrServing))
    return (
      <div className="strip strip-warn" role="status">
        {t('link.drServing')} {drLink}
      </div>
    );
  const isPrimarySiteDown = snapshot.alarms.some(({ code }) => code === 'primarySiteDown');
  // A primary site outage is shown for as long as it lasts, and a change of node for a few minutes.
  if (!isPrimarySiteDown && servedBefore === undefined) return null;
  return (
    <div className="strip strip-warn" role="status">
      {t(isPrimarySiteDown ? 'link.movedToDr' : 'link.moved', {
        before: servedBefore?.toUpperCase() ?? '',
        now: snapshot.node.toUpperCase(),
      })}{' '}
      {isPrimarySiteDown ? drLink : null}
    </div>
  );
}

export function LinkStrip(): ReactNode {
  const t = useTexts();
  const isBusy = useIsNodeBusy();
  return (
    <>
      <ConnectionStrip />
      {isBusy && (
        <div className="strip strip-warn" role="status">
          {t('link.busy')}
        </div>
      )}
    </>
  );
}
