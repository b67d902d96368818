/** The menu of jobs, and the tabs of the open one. Both are plain links, so that every page has its own URL. */
import { LeftOutlined, MenuOutlined } from '@ant-design/icons';
import { Button, Drawer } from 'antd';
import { useState, type ReactNode } from 'react';
import { ENTRY_ICONS } from './entries.ts';
import type { Page } from './feature.ts';
import { useI18n, useTexts } from './i18n.tsx';
import { useSite } from './site-context.ts';
import { useMenu } from './use-pages.ts';

interface Props {
  readonly current: Page;
}

function Badges({ pages, current }: Props & { readonly pages: readonly Page[] }): ReactNode {
  return pages.map(({ route, badge: Badge }) => Badge && <Badge key={route} route={current.route} />);
}

function Menu({ current, onChoose }: Props & { readonly onChoose?: () => void }): ReactNode {
  const t = useTexts();
  const { entries, rows } = useMenu();
  const inSettings = rows.map(({ page }) => page);
  const open = inSettings.includes(current) ? 'settings' : current.entry;
  return (
    <nav className="menu" aria-label={t('nav.label')}>
      {entries.map(({ name, tabs }) => {
        const Icon = ENTRY_ICONS[name];
        return (
          <a
            key={name}
            href={`#/${tabs[0].route}`}
            title={t(`menu.${name}`)}
            aria-current={name === open}
            onClick={onChoose}
          >
            <Icon aria-hidden />
            <span className="menu-name">{t(`menu.${name}`)}</span>
            <Badges pages={name === 'settings' ? inSettings : tabs} current={current} />
          </a>
        );
      })}
    </nav>
  );
}

function useHospitalName(): string {
  const { language } = useI18n();
  return useSite().directory.hospital?.[language] ?? 'Wardline';
}

export function SideMenu({ current }: Props): ReactNode {
  const hospital = useHospitalName();
  return (
    <div className={current.route === 'seat' ? 'side side-narrow' : 'side'}>
      <div className="brand">
        <span className="brand-mark" aria-hidden="true" />
        <span className="brand-name" title={hospital}>
          {hospital}
        </span>
      </div>
      <Menu current={current} />
    </div>
  );
}

/** Replaces the side menu on a phone. */
export function MenuButton({ current, children }: Props & { readonly children: ReactNode }): ReactNode {
  const t = useTexts();
  const hospital = useHospitalName();
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <Button
        type="text"
        className="menu-button"
        aria-label={t('nav.open')}
        icon={<MenuOutlined />}
        onClick={() => setOpen(true)}
      />
      <Drawer
        destroyOnHidden
        open={isOpen}
        placement="left"
        size={300}
        className="menu-drawer"
        title={hospital}
        footer={children}
        onClose={close}
      >
        <Menu current={current} onChoose={close} />
      </Drawer>
    </>
  );
}

/** On a narrow screen the tabs scroll sideways. */
function reveal(tab: HTMLElement | null): void {
  tab?.parentElement?.scrollTo({ left: tab.offsetLeft - tab.offsetWidth });
}

/** The tabs of the open entry, or the way back from a row of Settings. */
export function PageTabs({ current }: Props): ReactNode {
  const t = useTexts();
  const { entries, rows } = useMenu();
  const isRow = current.group !== undefined || rows.some(({ page }) => page === current);
  const tabs: readonly Page[] = isRow
    ? [current]
    : (entries.find(({ name }) => name === current.entry)?.tabs ?? []);
  if (!isRow && tabs.length < 2) return null;
  return (
    <div className="page-tabs" role="navigation" aria-label={t('nav.tabs')}>
      {isRow && (
        <a href="#/settings">
          <LeftOutlined aria-hidden />
          {t('menu.settings')}
        </a>
      )}
      {tabs.map((page) => (
        <a
          key={page.route}
          href={`#/${page.route}`}
          {...(page === current && { 'aria-current': 'page', ref: reveal })}
        >
          {t(page.title)}
          <Badges pages={[page]} current={current} />
        </a>
      ))}
    </div>
  );
}
