/** A strip that is there only when something is wrong with the way to the site, or was a moment ago. */
import type { ReactNode } from 'react';
import { timeText } from './clock.ts';
import { useTexts } from './i18n.tsx';
import { useLive } from './live.ts';
import { useSite } from './site-context.ts';

export function LinkStrip(): ReactNode {
  const t = useTexts();
  const { link, picture, servedBefore, heardAtWallMs } = useLive();
  const { settings } = useSite();
  if (link === 'lost')
    return (
      <div className="strip strip-bad" role="status">
        {t(picture === undefined ? 'link.nothing' : 'link.lost', {
          time: timeText(heardAtWallMs, settings.zone, true),
        })}
      </div>
    );
  if (picture === undefined) return null;
  const isHouseSilent = picture.alarms.some(({ code }) => code === 'houseSilent');
  // The first is so as long as it lasts, the second is news for some minutes.
  if (!isHouseSilent && servedBefore === undefined) return null;
  return (
    <div className="strip strip-warn" role="status">
      {t(isHouseSilent ? 'link.movedToDr' : 'link.moved', {
        before: servedBefore?.toUpperCase() ?? '',
        now: picture.node.toUpperCase(),
      })}
    </div>
  );
}
