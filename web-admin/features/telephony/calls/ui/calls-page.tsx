/** Page for live calls and CDRs. */
import { Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { LiveCalls } from './live-calls.tsx';
import { CdrWriter } from './cdr-list.tsx';

export default function CallsPage(): ReactNode {
  const t = useTexts();
  return (
    <Page title={t('nav.calls')}>
      <Tabs
        items={[
          { key: 'live', label: t('calls.live'), children: <LiveCalls /> },
          { key: 'records', label: t('calls.records'), children: <CdrWriter /> },
        ]}
      />
    </Page>
  );
}
