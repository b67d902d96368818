/** Page for live calls. */
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { LiveCalls } from './live-calls.tsx';

export default function CallsPage(): ReactNode {
  const t = useTexts();
  return (
    <Page title={t('nav.calls')}>
      <LiveCalls />
    </Page>
  );
}
