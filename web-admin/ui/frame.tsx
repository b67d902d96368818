/** The application shell: navigation, site status and the logged-in user. */
import { LogoutOutlined, MoonOutlined, SunOutlined } from '@ant-design/icons';
import { Button, Layout, Spin, Tooltip } from 'antd';
import { Suspense, useEffect, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { isWallBoard } from '#appliance/business/base/model/roles.ts';
import { hasHome } from '../navigation/model/plan-menu.ts';
import { decideReadOnly } from '../site-state/model/decide-read-only.ts';
import { timeText, useTimeOfDay } from './clock.ts';
import { useTexts } from './i18n.tsx';
import { LanguageButton } from './language-button.tsx';
import { LinkStrip } from './link-strip.tsx';
import { useLive, useLivePart } from './live.ts';
import { HelpButton } from './manual/help-link.tsx';
import { PageGuard } from './page-guard.tsx';
import { SidePanel } from './side-panel.tsx';
import { useSite } from './site-context.ts';
import { SiteLight } from './site-light.tsx';
import { StaleOverlay } from './stale-overlay.tsx';
import type { Page, ThemeProps } from './feature.ts';
import { useTitle } from './use-title.ts';
import { useLogOut } from './use-log-out.ts';
import { useAccountName } from './use-person.ts';
import { getInstalled } from './installed-features.ts';
import { MenuButton, PageTabs, SideMenu } from './navigation.tsx';
import { useAllowedPages, useMenu, useMenuRefresh, useUrgentPage } from './use-pages.ts';
import { SearchButton } from './search/search-button.tsx';

/**
 * A wall board is unattended, so it reloads automatically after an error. The delay prevents flicker if the error
 * recurs.
 */
const WALL_RELOAD_MS = 30_000;

/** Warns in advance that changes cannot be saved, and why. */
function ReadOnlyStrip(): ReactNode {
  const t = useTexts();
  const { link, snapshot } = useLive();
  if (link === 'lost' || snapshot === undefined) return null;
  const unsaved = decideReadOnly(snapshot);
  if (unsaved === undefined) return null;
  return (
    <div className="strip strip-warn" role="status">
      {t(`unsaved.${unsaved.code}`, { nodes: unsaved.nodes.join(', ').toUpperCase() })}
    </div>
  );
}

/** Announces waiting emergencies to screen readers when their count changes, rather than every second. */
function EmergencyAnnouncer(): ReactNode {
  const t = useTexts();
  const waiting = useLive().snapshot?.emergencies.waiting ?? 0;
  return (
    <span className="only-heard" role="alert">
      {waiting > 0 ? t('emergency.heard', { count: waiting }) : ''}
    </span>
  );
}

function Clock(): ReactNode {
  const { settings } = useSite();
  const nowMs = useTimeOfDay();
  return (
    <time className="clock" title={settings.zone}>
      {timeText(nowMs, settings.zone)}
    </time>
  );
}

function UserControls({ isDark, setDark }: ThemeProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const logOut = useLogOut();
  const nameOf = useAccountName();
  return (
    <span className="user-controls">
      <LanguageButton />
      <Tooltip title={t(isDark ? 'head.light' : 'head.dark')}>
        <Button
          type="text"
          aria-label={t(isDark ? 'head.light' : 'head.dark')}
          icon={isDark ? <SunOutlined /> : <MoonOutlined />}
          onClick={() => setDark(!isDark)}
        />
      </Tooltip>
      <span className="who">{nameOf(account)}</span>
      <Tooltip title={t('head.logout')}>
        <Button type="text" aria-label={t('head.logout')} icon={<LogoutOutlined />} onClick={logOut} />
      </Tooltip>
    </span>
  );
}

function Header({ page, ...theme }: ThemeProps & { readonly page: Page }): ReactNode {
  const t = useTexts();
  const node = useLivePart(({ snapshot }) => snapshot?.node);
  return (
    <Layout.Header className="head">
      <MenuButton current={page}>
        <UserControls {...theme} />
      </MenuButton>
      <SiteLight />
      {page.route === 'seat' && <PageTabs current={page} />}
      <SearchButton />
      <HelpButton route={page.route} />
      <span className="head-rest">
        <span className="served">
          {node === undefined ? '' : t('head.servedBy', { node: node.toUpperCase() })}
        </span>
        <Clock />
        <UserControls {...theme} />
      </span>
    </Layout.Header>
  );
}

function Content({ page: { component: Component, isLive } }: { readonly page: Page }): ReactNode {
  return (
    <PageGuard>
      <Suspense fallback={<Spin />}>
        {isLive === true ? (
          <StaleOverlay>
            <Component />
          </StaleOverlay>
        ) : (
          <Component />
        )}
      </Suspense>
    </PageGuard>
  );
}

export function Frame({ isDark, setDark }: ThemeProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { strips, screens } = getInstalled();
  const [location, navigate] = useLocation();
  const [, name = '', detail] = location.split('/');
  const isOnWall = isWallBoard(account.roles);
  useEffect(() => {
    // Redirect wall board accounts to the wall page, which keeps its stream even while hidden.
    if (isOnWall && name !== 'wall') navigate('/wall');
  }, [isOnWall, name, navigate]);
  const { home, isKnown } = useMenu();
  if (home === undefined) throw new Error('no feature declares a page for every role');
  // A role that lives in no entry starts on the first one, which may belong to an optional feature.
  const landing =
    ['', 'overview'].includes(name) && !isOnWall && (isKnown || hasHome(account.roles))
      ? home.route
      : undefined;
  useEffect(() => {
    // The history entry may carry an action (page-action.tsx).
    if (landing !== undefined)
      navigate(`/${landing}`, { replace: true, state: window.history.state as unknown });
  }, [landing, navigate]);
  const route = landing ?? name;
  const pages = useAllowedPages();
  const page = pages.find((one) => one.route === route) ?? home;
  const main = (page.isSmall && pages.find((one) => one.route === 'settings')) ?? page;
  useMenuRefresh(page);
  useUrgentPage(page === home);
  // The workspace has no room to spare, and the address of one record shows that record alone.
  const hasAttention = (page.hasAttention ?? page === home) && page.route !== 'seat' && detail === undefined;
  const isWall = name === 'wall' || isOnWall;
  useTitle(t(isWall ? 'overview.wall' : page.title));
  if (isWall)
    return (
      <main className="wall">
        <EmergencyAnnouncer />
        <PageGuard reloadMs={WALL_RELOAD_MS}>
          <screens.wall />
        </PageGuard>
      </main>
    );
  return (
    <Layout hasSider className="frame">
      <SideMenu current={page} />
      <Layout>
        <Header page={page} isDark={isDark} setDark={setDark} />
        <EmergencyAnnouncer />
        <LinkStrip />
        <ReadOnlyStrip />
        {strips.map((Strip, index) => (
          <Strip key={index} route={page.route} />
        ))}
        {page.route !== 'seat' && <PageTabs current={main} />}
        <Layout.Content className="content" role="main">
          {hasAttention && (
            <PageGuard>
              <screens.attention />
            </PageGuard>
          )}
          <Content key={main.route} page={main} />
          {main !== page && (
            <SidePanel path={location.slice(1)} title={t(page.title)} over={main.route} width={720}>
              <div className="small-setting">
                <Content key={page.route} page={page} />
              </div>
            </SidePanel>
          )}
        </Layout.Content>
      </Layout>
    </Layout>
  );
}
