/** What the hospital chooses, what belongs to the person who is logged in, and what the site was set up with. */
import { Card, Tabs } from 'antd';
import type { ReactNode } from 'react';
import { RUNS_SITE } from '../../../auth/model/roles.ts';
import { useTexts } from '../../../ui/i18n.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';
import { HospitalSettings } from './hospital-settings.tsx';
import { OwnAccount } from './own-account.tsx';

/** Who may read them (settings/api.ts). */
const READERS = [...RUNS_SITE, 'supervisor', 'auditor'];

function SetUp(): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const facts = [
    [t('settings.site'), settings.siteId],
    [t('settings.layout'), settings.layout],
    [t('settings.zone'), settings.zone],
    [t('settings.version'), settings.version],
    [t('settings.adverts'), `${String(settings.advertIntervalMs)} ms`],
    ...Object.entries(settings.ports).map(
      ([name, port]) => [`${t('settings.port')} ${name}`, String(port)] as const,
    ),
  ] as const;
  return (
    <Card size="small">
      <p className="hint">{t('settings.setUpHelp')}</p>
      <dl className="facts">
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}

export default function SettingsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const own = (
    <div className="nodes">
      <OwnAccount />
    </div>
  );
  const hospital = { key: 'hospital', label: t('settings.callers'), children: <HospitalSettings /> };
  return (
    <>
      <h1>{t('nav.settings')}</h1>
      <Tabs
        items={[
          ...(hasRole(account, ...READERS) ? [hospital] : []),
          { key: 'own', label: t('settings.own'), children: own },
          { key: 'setUp', label: t('settings.siteTitle'), children: <SetUp /> },
        ]}
      />
    </>
  );
}
