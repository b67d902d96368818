/** The menu of jobs, and the tabs of the open one. Both are plain links, so that every page has its own URL. */
import { MenuOutlined } from '@ant-design/icons';
import { Button, Drawer } from 'antd';
import { useState, type ReactNode } from 'react';
import { ENTRIES } from './entries.ts';
import type { Page } from './feature.ts';
import { useI18n, useTexts } from './i18n.tsx';
import { useSite } from './site-context.ts';
import { listParts, useListedPages } from './use-pages.ts';

interface Props {
  readonly current: Page;
}

function Menu({ current, onChoose }: Props & { readonly onChoose?: () => void }): ReactNode {
  const t = useTexts();
  const listed = useListedPages();
  return (
    <nav className="menu" aria-label={t('nav.label')}>
      {ENTRIES.map(({ name, icon: Icon }) => {
        const pages = listed.filter(({ entry }) => entry === name);
        if (pages[0] === undefined) return null;
        return (
          <a
            key={name}
            href={`#/${pages[0].route}`}
            title={t(`menu.${name}`)}
            aria-current={name === current.entry}
            onClick={onChoose}
          >
            <Icon aria-hidden />
            <span className="menu-name">{t(`menu.${name}`)}</span>
            {pages.map(({ route, badge: Badge }) => Badge && <Badge key={route} route={current.route} />)}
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

export function PageTabs({ current }: Props): ReactNode {
  const t = useTexts();
  const pages = useListedPages().filter(({ entry }) => entry === current.entry);
  const tabs = pages.filter((page) => listParts(pages, page)[0] === page);
  if (tabs.length < 2) return null;
  return (
    <div className="page-tabs" role="navigation" aria-label={t('nav.tabs')}>
      {tabs.map((page) => {
        const parts = listParts(pages, page);
        const { title, tabTitle = title } = page;
        return (
          <a
            key={page.route}
            href={`#/${page.route}`}
            {...(parts.includes(current) && { 'aria-current': 'page', ref: reveal })}
          >
            {t(parts.length > 1 ? tabTitle : title)}
            {parts.map(({ route, badge: Badge }) => Badge && <Badge key={route} route={current.route} />)}
          </a>
        );
      })}
    </div>
  );
}
