/** Settings: one searchable list of the pages that are no tab of the user's menu. */
import { RightOutlined, SearchOutlined } from '@ant-design/icons';
import { Empty, Input, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { GROUP_NAMES } from '#web-admin/navigation/model/plan-menu.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { usePageSearch } from '#web-admin/ui/search/use-page-search.ts';
import { useMenu } from '#web-admin/ui/use-pages.ts';
import './settings.css';

export default function SettingsPage(): ReactNode {
  const t = useTexts();
  const [, navigate] = useLocation();
  const [typed, setTyped] = useState('');
  const { rows } = useMenu();
  const { matches } = usePageSearch(
    rows.map(({ page }) => page),
    typed,
  );
  const groups = GROUP_NAMES.map((name) => ({
    name,
    found: rows.flatMap((row) => {
      const match = matches.find(({ page }) => page === row.page);
      return row.group === name && match !== undefined ? [{ ...row, label: match.label }] : [];
    }),
  })).filter(({ found }) => found.length > 0);
  return (
    <div className="settings">
      <PageHead title={t('menu.settings')}>
        <Input
          allowClear
          type="search"
          prefix={<SearchOutlined aria-hidden />}
          aria-label={t('settings.search')}
          placeholder={t('settings.search')}
          maxLength={60}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          onPressEnter={({ nativeEvent }) => {
            if (typed !== '' && !nativeEvent.isComposing && matches[0]) navigate(`/${matches[0].page.route}`);
          }}
        />
      </PageHead>
      {groups.length === 0 && <Empty description={t('selection.noMatch')} />}
      {groups.map(({ name, found }) => (
        <section key={name} aria-label={t(`settingsGroup.${name}`)}>
          <h2>{t(`settingsGroup.${name}`)}</h2>
          <div className="settings-rows">
            {found.map(({ page: { route, title, about, badge: Badge }, isUnused, label }) => (
              <a key={route} href={`#/${route}`}>
                <span>
                  <b>{t(title)}</b> {Badge && <Badge route="settings" />}
                  {isUnused && <Tag>{t('settings.unused')}</Tag>}
                  <span className="hint">{t(label ?? about ?? title)}</span>
                </span>
                <RightOutlined aria-hidden />
              </a>
            ))}
          </div>
        </section>
      ))}
    </div>
  );
}
