/**
 * The workspace's one place for emergencies. It has the same height when there are none, so that an emergency moves nothing
 * that the agent is using. On this page it replaces the frame's banners and the red site light.
 */
import type { ReactNode } from 'react';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { EmergencyBanner } from '../../../channels/emergencies/ui/emergency-banner.tsx';
import { EmergencyAlerts } from '../../../workforce/supervision/ui/emergency-alerts.tsx';

function Waiting({ count }: { readonly count: number }): ReactNode {
  const t = useTexts();
  const nowMs = useNow();
  const sinceWallMs = useLivePart(({ snapshot }) => snapshot?.emergencies.oldestWallMs) ?? nowMs;
  return (
    <b className="emergency-waiting">
      {t('light.emergency', { count, time: durationText(nowMs - sinceWallMs) })}
    </b>
  );
}

export function EmergencyStrip({ children }: { readonly children?: ReactNode }): ReactNode {
  const t = useTexts();
  const waiting = useLivePart(({ snapshot }) => snapshot?.emergencies.waiting ?? 0);
  return (
    <section className="emergency-strip" aria-label={t('nav.emergencies')}>
      {children}
      <EmergencyAlerts route="" />
      {waiting > 0 && <Waiting count={waiting} />}
      <EmergencyBanner route="" />
      <span className="hint emergency-none">{t('emergencies.calm')}</span>
    </section>
  );
}
