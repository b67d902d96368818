/** What was fixed when the site was installed. */
import { Card } from 'antd';
import type { ReactNode } from 'react';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

export default function SystemPage(): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const details = [
    [t('settings.site'), settings.siteId],
    [t('settings.layout'), codeText(t, 'layout', settings.layout)],
    [t('settings.zone'), settings.zone],
    [t('settings.version'), settings.version],
    [t('settings.adverts'), `${String(settings.advertIntervalMs)} ms`],
    ...Object.entries(settings.ports).map(
      ([name, port]) =>
        [t('settings.portOf', { name: codeText(t, 'portName', name) }), String(port)] as const,
    ),
  ] as const;
  return (
    <Page title={t('settings.siteTitle')} help={t('settings.setUpHelp')}>
      <Card size="small">
        <dl className="details">
          {details.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      </Card>
    </Page>
  );
}
