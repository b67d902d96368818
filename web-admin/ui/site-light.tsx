/** The status light, which shows the most severe condition. */
import { Drawer } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Viewer } from '../site-state/model/alarm-audience.ts';
import { decideLight } from '../site-state/model/decide-light.ts';
import { durationText, useNow } from './clock.ts';
import { useTexts } from './i18n.tsx';
import { getInstalled } from './installed-features.ts';
import { useLive } from './live.ts';
import { useSite } from './site-context.ts';

export function SiteLamp({ viewer }: { readonly viewer?: Viewer }): ReactNode {
  const t = useTexts();
  const { snapshot, link } = useLive();
  const nowMs = useNow();
  const light = decideLight(link === 'open' ? snapshot : undefined, viewer);
  const { severity } = light;
  const count = 'count' in light ? light.count : 0;
  const time = light.severity === 'emergency' ? durationText(nowMs - light.sinceWallMs) : '';
  return (
    <span className={`site-lamp site-light-${severity}`}>
      <span className={`dot dot-${severity}`} aria-hidden="true" />
      {t(`light.${severity}`, { count, time })}
    </span>
  );
}

/** Opens the user's alarms and to-dos beside the page, so that an agent does not have to leave a call's workspace. */
export function SiteLight(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { attention: Attention } = getInstalled().screens;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="site-light" onClick={() => setOpen(true)}>
        <SiteLamp viewer={account} />
      </button>
      {isOpen && (
        <Drawer open size="min(640px, 100vw)" title={t('light.title')} onClose={() => setOpen(false)}>
          <div
            role="presentation"
            onClick={({ target }) => setOpen((target as Element).closest('a') === null)}
          >
            <Attention />
          </div>
        </Drawer>
      )}
    </>
  );
}
