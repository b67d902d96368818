/** The application shell: navigation, site status and the logged-in user. */
import {
  ApartmentOutlined,
  ApiOutlined,
  AudioOutlined,
  AuditOutlined,
  BarChartOutlined,
  BellOutlined,
  BranchesOutlined,
  CalendarOutlined,
  CloudSyncOutlined,
  CloudUploadOutlined,
  ClusterOutlined,
  CommentOutlined,
  CustomerServiceOutlined,
  DashboardOutlined,
  ExperimentOutlined,
  FundViewOutlined,
  HourglassOutlined,
  KeyOutlined,
  DatabaseOutlined,
  FileProtectOutlined,
  IdcardOutlined,
  InboxOutlined,
  InteractionOutlined,
  LogoutOutlined,
  MedicineBoxOutlined,
  MessageOutlined,
  MobileOutlined,
  MoonOutlined,
  NotificationOutlined,
  OrderedListOutlined,
  PhoneOutlined,
  PlayCircleOutlined,
  ProfileOutlined,
  ReadOutlined,
  RiseOutlined,
  RollbackOutlined,
  SaveOutlined,
  SettingOutlined,
  SmileOutlined,
  SoundOutlined,
  StarOutlined,
  SunOutlined,
  SwapOutlined,
  TagsOutlined,
  TeamOutlined,
  WechatOutlined,
} from '@ant-design/icons';
import { Badge, Button, Layout, Menu, Spin, Tooltip } from 'antd';
import { Suspense, useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { APPROVAL_READERS, mayDecide } from '../auth/model/approval-actions.ts';
import { AUDIT_READERS, isWallBoard, OPERATOR_ROLES, AGENT_ROLES } from '../auth/model/roles.ts';
import { decideLight } from '../site-state/model/decide-light.ts';
import { decideReadOnly } from '../site-state/model/decide-read-only.ts';
import { findAgent } from '../site-state/model/own-seat.ts';
import { useOutcomes } from '../features/accounts/ui/use-outcomes.ts';
import { STORAGE_VIEWERS } from '../features/recording-storage/model/roles.ts';
import { APPROVER_ROLES, KINDS, REQUESTER_ROLES } from '../features/recordings/model/access-request.ts';
import { durationText, timeText, useNow, useTimeOfDay } from './clock.ts';
import { useI18n, useTexts } from './i18n.tsx';
import { LanguageButton } from './language-button.tsx';
import { LinkStrip } from './link-strip.tsx';
import { useLive, useLivePart } from './live.ts';
import { lazyPage, PageGuard } from './page-guard.tsx';
import { hasRole, useSite } from './site-context.ts';
import { StaleOverlay } from './stale-overlay.tsx';
import type { TextKey } from './messages.ts';
import { useTitle } from './use-title.ts';
import type { GateProps } from './gate.tsx';
import { KeywordAlerts } from '../features/routing/ui/keyword-alerts.tsx';
import { OPERATION_READERS } from '../features/operations/model/roles.ts';
import { DEVICE_READERS } from '../features/phones/model/roles.ts';
import { FLOW_READERS } from '../features/flows/model/roles.ts';
import { INTERFACE_VIEWERS } from '../features/his/model/roles.ts';
import { CHAT_VIEWERS } from '../features/chat/model/roles.ts';
import { CAMPAIGN_VIEWERS } from '../features/campaigns/model/roles.ts';
import { SMS_VIEWERS } from '../features/sms/model/roles.ts';
import { SURGE_MANAGERS } from '../features/surge/model/roles.ts';
import { SURVEY_VIEWERS } from '../features/surveys/model/roles.ts';
import { KEY_READER_ROLES } from '../features/keys/model/key-roles.ts';
import { ARTICLE_READERS } from '../features/knowledge/model/articles.ts';
import { REPORT_READERS } from '../features/reports/model/roles.ts';
import { RETENTION_READER_ROLES } from '../features/retention/model/retention-rules.ts';
import { TICKET_READERS } from '../features/tickets/model/ticket-rules.ts';
import { SPEECH_VIEWERS } from '../features/speech/model/roles.ts';
import { VOICEMAIL_VIEWERS } from '../features/voicemail/model/roles.ts';
import { QUALIFICATION_READERS } from '../features/qualifications/model/roles.ts';
import { QualificationStrip } from '../features/qualifications/ui/notices.tsx';
import { REVIEW_READERS } from '../features/quality/model/review-form.ts';
import { SUPERVISOR_ROLES } from '../features/supervision/model/supervised.ts';
import { HelpStrip } from '../features/supervision/ui/help.tsx';
import { useLogOut } from '../features/login/ui/use-log-out.ts';
import { OverviewPage } from '../features/overview/ui/overview-page.tsx';
import { WallPage } from '../features/overview/ui/wall-page.tsx';

const GROUPS = [
  'workspace',
  'supervision',
  'outreach',
  'reports',
  'configuration',
  'system',
  'compliance',
] as const;

interface Page {
  readonly route: string;
  readonly title: TextKey;
  readonly icon: ReactNode;
  readonly component: ComponentType;
  /** Roles that may open the page; undefined for all roles. */
  readonly roles?: readonly string[];
  /** The page shows live site state. */
  readonly isLive?: true;
  /** Roles whose menu lists the page. Other roles can still follow a link to it, for example from an alarm. */
  readonly menuRoles?: readonly string[];
  readonly group: (typeof GROUPS)[number];
}

const CALL_ROLES = ['operations', 'dutyManager', 'supervisor', 'complianceOfficer', 'agent'];
const SITE_OPERATORS = [...OPERATOR_ROLES, 'auditor'];
const CALL_MANAGERS = [...SITE_OPERATORS, 'supervisor'];
const SITE_STAFF = [...CALL_MANAGERS, 'complianceOfficer', 'securityAdministrator', 'auditAdministrator'];

/**
 * A wall board is unattended, so it reloads automatically after an error. The delay prevents flicker if the error
 * recurs.
 */
const WALL_RELOAD_MS = 30_000;

/** All pages except the first are loaded on demand. */
const PAGES: readonly Page[] = [
  {
    route: 'overview',
    group: 'supervision',
    menuRoles: SITE_STAFF,
    title: 'nav.overview',
    icon: <DashboardOutlined />,
    component: OverviewPage,
    isLive: true,
  },
  {
    route: 'supervisor',
    group: 'supervision',
    title: 'nav.supervisor',
    icon: <FundViewOutlined />,
    component: lazyPage(() => import('../features/supervision/ui/console-page.tsx')),
    roles: SUPERVISOR_ROLES,
    isLive: true,
  },
  {
    route: 'calls',
    group: 'supervision',
    title: 'nav.calls',
    icon: <PhoneOutlined />,
    component: lazyPage(() => import('../features/calls/ui/calls-page.tsx')),
    roles: CALL_ROLES,
    isLive: true,
  },
  {
    route: 'conversations',
    group: 'supervision',
    title: 'nav.conversations',
    icon: <InteractionOutlined />,
    component: lazyPage(() => import('../features/inbox/ui/conversations-page.tsx')),
    roles: SUPERVISOR_ROLES,
  },
  {
    route: 'seat',
    group: 'workspace',
    title: 'nav.seat',
    icon: <AudioOutlined />,
    component: lazyPage(() => import('../features/agents/ui/seat-page.tsx')),
    roles: AGENT_ROLES,
    isLive: true,
  },
  {
    route: 'tickets',
    group: 'workspace',
    title: 'nav.tickets',
    icon: <ProfileOutlined />,
    component: lazyPage(() => import('../features/tickets/ui/tickets-page.tsx')),
    roles: TICKET_READERS,
  },
  {
    route: 'voicemail',
    group: 'workspace',
    title: 'nav.voicemail',
    icon: <InboxOutlined />,
    component: lazyPage(() => import('../features/voicemail/ui/voicemail-page.tsx')),
    roles: VOICEMAIL_VIEWERS,
  },
  {
    route: 'missed-calls',
    group: 'workspace',
    title: 'nav.missedCalls',
    icon: <RollbackOutlined />,
    component: lazyPage(() => import('../features/voicemail/ui/missed-calls-page.tsx')),
    roles: VOICEMAIL_VIEWERS,
  },
  {
    route: 'call-lists',
    group: 'workspace',
    title: 'nav.callLists',
    icon: <OrderedListOutlined />,
    component: lazyPage(() => import('../features/campaigns/ui/call-lists-page.tsx')),
    roles: AGENT_ROLES,
  },
  {
    route: 'reminders',
    group: 'outreach',
    title: 'nav.reminders',
    icon: <CalendarOutlined />,
    component: lazyPage(() => import('../features/campaigns/ui/campaigns-page.tsx')),
    roles: CAMPAIGN_VIEWERS,
  },
  {
    route: 'broadcasts',
    group: 'outreach',
    title: 'nav.broadcasts',
    icon: <NotificationOutlined />,
    component: lazyPage(() => import('../features/campaigns/ui/campaigns-page.tsx')),
    roles: CAMPAIGN_VIEWERS,
  },
  {
    route: 'knowledge',
    group: 'workspace',
    title: 'nav.knowledge',
    icon: <ReadOutlined />,
    component: lazyPage(() => import('../features/knowledge/ui/knowledge-page.tsx')),
    roles: ARTICLE_READERS,
  },
  {
    route: 'agents',
    group: 'supervision',
    menuRoles: CALL_MANAGERS,
    title: 'nav.staff',
    icon: <CustomerServiceOutlined />,
    component: lazyPage(() => import('../features/agents/ui/agents-page.tsx')),
    isLive: true,
  },
  {
    route: 'surge',
    group: 'supervision',
    title: 'nav.surge',
    icon: <RiseOutlined />,
    component: lazyPage(() => import('../features/surge/ui/surge-page.tsx')),
    roles: SURGE_MANAGERS,
  },
  {
    route: 'qualifications',
    group: 'supervision',
    title: 'nav.qualifications',
    icon: <IdcardOutlined />,
    component: lazyPage(() => import('../features/qualifications/ui/qualifications-page.tsx')),
    roles: QUALIFICATION_READERS,
  },
  {
    route: 'quality',
    group: 'supervision',
    title: 'nav.quality',
    icon: <StarOutlined />,
    component: lazyPage(() => import('../features/quality/ui/quality-page.tsx')),
    roles: REVIEW_READERS,
  },
  {
    route: 'surveys',
    group: 'outreach',
    title: 'nav.surveys',
    icon: <SmileOutlined />,
    component: lazyPage(() => import('../features/surveys/ui/surveys-page.tsx')),
    roles: SURVEY_VIEWERS,
  },
  {
    route: 'approvals',
    group: 'compliance',
    title: 'nav.approvals',
    icon: <AuditOutlined />,
    component: lazyPage(() => import('../features/accounts/ui/approvals-page.tsx')),
    roles: APPROVAL_READERS,
  },
  {
    route: 'reports',
    group: 'reports',
    title: 'nav.contactReports',
    icon: <BarChartOutlined />,
    component: lazyPage(() => import('../features/reports/ui/reports-page.tsx')),
    roles: REPORT_READERS,
  },
  {
    route: 'speech',
    group: 'reports',
    title: 'nav.speech',
    icon: <CommentOutlined />,
    component: lazyPage(() => import('../features/speech/ui/speech-page.tsx')),
    roles: SPEECH_VIEWERS,
  },
  {
    route: 'routing',
    group: 'configuration',
    title: 'nav.routing',
    icon: <BranchesOutlined />,
    component: lazyPage(() => import('../features/routing/ui/routing-page.tsx')),
    roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
  },
  {
    route: 'phrases',
    group: 'configuration',
    title: 'nav.phrases',
    icon: <TagsOutlined />,
    component: lazyPage(() => import('../features/routing/ui/phrases-page.tsx')),
    roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
  },
  {
    route: 'flows',
    group: 'configuration',
    title: 'nav.flows',
    icon: <ApartmentOutlined />,
    component: lazyPage(() => import('../features/flows/ui/flows-page.tsx')),
    roles: FLOW_READERS,
  },
  {
    route: 'prompts',
    group: 'configuration',
    menuRoles: CALL_MANAGERS,
    title: 'nav.prompts',
    icon: <SoundOutlined />,
    component: lazyPage(() => import('../features/prompts/ui/prompts-page.tsx')),
  },
  {
    route: 'phones',
    group: 'configuration',
    title: 'nav.phones',
    icon: <MobileOutlined />,
    component: lazyPage(() => import('../features/phones/ui/phones-page.tsx')),
    roles: DEVICE_READERS,
  },
  {
    route: 'trunks',
    group: 'configuration',
    menuRoles: CALL_MANAGERS,
    title: 'nav.trunks',
    icon: <ApiOutlined />,
    component: lazyPage(() => import('../features/trunks/ui/trunks-page.tsx')),
    isLive: true,
  },
  {
    route: 'interfaces',
    group: 'configuration',
    title: 'nav.interfaces',
    icon: <MedicineBoxOutlined />,
    component: lazyPage(() => import('../features/his/ui/interfaces-page.tsx')),
    roles: INTERFACE_VIEWERS,
  },
  {
    route: 'web-chat',
    group: 'configuration',
    title: 'nav.webChat',
    icon: <WechatOutlined />,
    component: lazyPage(() => import('../features/chat/ui/chat-page.tsx')),
    roles: CHAT_VIEWERS,
  },
  {
    route: 'sms',
    group: 'configuration',
    title: 'nav.sms',
    icon: <MessageOutlined />,
    component: lazyPage(() => import('../features/sms/ui/sms-page.tsx')),
    roles: SMS_VIEWERS,
  },
  {
    route: 'nodes',
    group: 'system',
    menuRoles: SITE_OPERATORS,
    title: 'nav.nodes',
    icon: <ClusterOutlined />,
    component: lazyPage(() => import('../features/nodes/ui/nodes-page.tsx')),
    isLive: true,
  },
  {
    route: 'alerts',
    group: 'system',
    menuRoles: SITE_STAFF,
    title: 'nav.alerts',
    icon: <BellOutlined />,
    component: lazyPage(() => import('../features/alerts/ui/alerts-page.tsx')),
  },
  {
    route: 'drills',
    group: 'system',
    title: 'nav.drills',
    icon: <ExperimentOutlined />,
    component: lazyPage(() => import('../features/drills/ui/drills-page.tsx')),
    roles: OPERATION_READERS,
  },
  {
    route: 'dr-status',
    group: 'system',
    menuRoles: SITE_OPERATORS,
    title: 'nav.drStatus',
    icon: <CloudSyncOutlined />,
    component: lazyPage(() => import('../features/dr-status/ui/dr-status-page.tsx')),
  },
  {
    route: 'promotion',
    group: 'system',
    title: 'nav.promotion',
    icon: <SwapOutlined />,
    component: lazyPage(() => import('../features/promotion/ui/promotion-page.tsx')),
    roles: OPERATION_READERS,
  },
  {
    route: 'backups',
    group: 'system',
    title: 'nav.backups',
    icon: <SaveOutlined />,
    component: lazyPage(() => import('../features/backups/ui/backups-page.tsx')),
    roles: OPERATION_READERS,
  },
  {
    route: 'upgrade',
    group: 'system',
    title: 'nav.upgrade',
    icon: <CloudUploadOutlined />,
    component: lazyPage(() => import('../features/upgrade/ui/upgrade-page.tsx')),
    roles: OPERATOR_ROLES,
  },
  {
    route: 'recordings',
    group: 'compliance',
    title: 'nav.recordings',
    icon: <PlayCircleOutlined />,
    component: lazyPage(() => import('../features/recordings/ui/recordings-page.tsx')),
    roles: REQUESTER_ROLES,
  },
  {
    route: 'audit',
    group: 'compliance',
    title: 'auditPage.title',
    icon: <FileProtectOutlined />,
    component: lazyPage(() => import('../features/audit/ui/audit-page.tsx')),
    roles: AUDIT_READERS,
  },
  {
    route: 'retention',
    group: 'compliance',
    title: 'nav.retention',
    icon: <HourglassOutlined />,
    component: lazyPage(() => import('../features/retention/ui/retention-page.tsx')),
    roles: RETENTION_READER_ROLES,
  },
  {
    route: 'keys',
    group: 'compliance',
    title: 'nav.keys',
    icon: <KeyOutlined />,
    component: lazyPage(() => import('../features/keys/ui/keys-page.tsx')),
    roles: KEY_READER_ROLES,
  },
  {
    route: 'recording-storage',
    group: 'compliance',
    title: 'nav.recordingStorage',
    icon: <DatabaseOutlined />,
    component: lazyPage(() => import('../features/recording-storage/ui/storage-page.tsx')),
    roles: STORAGE_VIEWERS,
  },
  {
    route: 'accounts',
    group: 'system',
    title: 'nav.accounts',
    icon: <TeamOutlined />,
    component: lazyPage(() => import('../features/accounts/ui/accounts-page.tsx')),
    roles: ['securityAdministrator', 'auditAdministrator', 'auditor'],
  },
  {
    route: 'settings',
    group: 'system',
    title: 'nav.settings',
    icon: <SettingOutlined />,
    component: lazyPage(() => import('../features/settings/ui/settings-page.tsx')),
  },
];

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

/** The status light on every page, which shows the site's most severe condition. */
function SiteLight(): ReactNode {
  const t = useTexts();
  const { snapshot, link } = useLive();
  const nowMs = useNow();
  const [, navigate] = useLocation();
  const light = decideLight(link === 'open' ? snapshot : undefined);
  const { severity } = light;
  const count = 'count' in light ? light.count : 0;
  const time = light.severity === 'emergency' ? durationText(nowMs - light.sinceWallMs) : '';
  return (
    <button
      type="button"
      className={`site-light site-light-${severity}`}
      onClick={() => {
        navigate('/overview');
      }}
    >
      <span className={`dot dot-${severity}`} aria-hidden="true" />
      {t(`light.${severity}`, { count, time })}
    </button>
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

function Header({ isDark, setDark }: GateProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const node = useLivePart(({ snapshot }) => snapshot?.node);
  const logOut = useLogOut();
  return (
    <Layout.Header className="head">
      <SiteLight />
      <span className="head-rest">
        <span className="served">
          {node === undefined ? '' : t('head.servedBy', { node: node.toUpperCase() })}
        </span>
        <Clock />
        <LanguageButton />
        <Tooltip title={t(isDark ? 'head.light' : 'head.dark')}>
          <Button
            type="text"
            aria-label={t(isDark ? 'head.light' : 'head.dark')}
            icon={isDark ? <SunOutlined /> : <MoonOutlined />}
            onClick={() => {
              setDark(!isDark);
            }}
          />
        </Tooltip>
        <span className="who">{account.displayName}</span>
        <Tooltip title={t('head.logout')}>
          <Button type="text" aria-label={t('head.logout')} icon={<LogoutOutlined />} onClick={logOut} />
        </Tooltip>
      </span>
    </Layout.Header>
  );
}

interface NavigationProps {
  readonly pages: readonly Page[];
  /** The route of the current page. */
  readonly route: string;
  readonly isDark: boolean;
}

function Navigation({ pages, route, isDark }: NavigationProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const approvals = useLivePart(({ snapshot }) => snapshot?.approvals);
  const alarmCount = useLivePart(({ snapshot }) => snapshot?.alarms.length ?? 0);
  const breakGlassCount = useLivePart(({ snapshot }) =>
    Number(snapshot?.alarms.find(({ code }) => code === 'breakGlass')?.params['count'] ?? 0),
  );
  const outcomes = useOutcomes('approvals', route);
  const recordingOutcomes = useOutcomes('recordings', route);
  // Users cannot approve their own requests.
  const waiting = (approvals ?? []).filter(
    ({ kind, requestedBy }) =>
      requestedBy !== account.accountId &&
      (kind === KINDS.request ? hasRole(account, ...APPROVER_ROLES) : mayDecide(kind, account.roles)),
  );
  const reviews = hasRole(account, 'securityAdministrator') ? breakGlassCount : 0;
  const counts: Readonly<Record<string, number>> = {
    overview: alarmCount,
    approvals: outcomes + waiting.length + reviews,
    recordings: recordingOutcomes,
  };
  const itemOf = ({ route: key, title, icon }: Page) => ({
    key,
    icon,
    label: (
      <a href={`#/${key}`}>
        {t(title)} <Badge count={counts[key] ?? 0} size="small" />
      </a>
    ),
  });
  const listed = pages.filter(({ menuRoles }) => menuRoles === undefined || hasRole(account, ...menuRoles));
  const groups = GROUPS.map((group) => ({
    type: 'group' as const,
    key: group,
    label: t(`nav.${group}`),
    children: listed.filter((page) => page.group === group).map(itemOf),
  }));
  const items = groups.filter(({ children }) => children.length > 0);
  return (
    <nav aria-label={t('nav.label')}>
      <Menu mode="inline" theme={isDark ? 'dark' : 'light'} selectedKeys={[route]} items={items} />
    </nav>
  );
}

export function Frame({ isDark, setDark }: GateProps): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const hospital = directory.hospital?.[language];
  const [location, navigate] = useLocation();
  const [, name = ''] = location.split('/');
  const isOnWall = isWallBoard(account.roles);
  useEffect(() => {
    // Redirect wall board accounts to the wall page, which keeps its stream even while hidden.
    if (isOnWall && name !== 'wall') navigate('/wall');
  }, [isOnWall, name, navigate]);
  const isLanding = name === '' && hasRole(account, 'agent');
  useEffect(() => {
    if (isLanding) navigate('/seat', { replace: true });
  }, [isLanding, navigate]);
  const [isNarrow, setNarrow] = useState(false);
  const isAtSeat = hasRole(account, 'agent') || findAgent(directory, account.name) !== undefined;
  const allowed = PAGES.filter(
    ({ route: key, roles }) =>
      (roles === undefined || hasRole(account, ...roles)) && (key !== 'seat' || isAtSeat),
  );
  const page = allowed.find((one) => one.route === (isLanding ? 'seat' : name)) ?? allowed[0];
  const isWall = name === 'wall' || isOnWall;
  useTitle(t(isWall ? 'overview.wall' : (page?.title ?? 'nav.overview')));
  if (isWall)
    return (
      <main className="wall">
        <EmergencyAnnouncer />
        <PageGuard reloadMs={WALL_RELOAD_MS}>
          <WallPage />
        </PageGuard>
      </main>
    );
  const CurrentPage = page?.component ?? OverviewPage;
  return (
    <Layout className="frame">
      <Layout.Sider
        theme={isDark ? 'dark' : 'light'}
        width={208}
        breakpoint="lg"
        onBreakpoint={setNarrow}
        collapsed={isNarrow || page?.route === 'seat'}
        collapsedWidth={56}
        className="side"
      >
        <div className="brand">
          <span className="brand-mark" aria-hidden="true" />{' '}
          <span className="brand-name" title={hospital}>
            {hospital ?? 'Wardline'}
          </span>
        </div>
        <Navigation pages={allowed} route={page?.route ?? ''} isDark={isDark} />
      </Layout.Sider>
      <Layout>
        <Header isDark={isDark} setDark={setDark} />
        <EmergencyAnnouncer />
        <LinkStrip />
        <ReadOnlyStrip />
        <QualificationStrip />
        {page?.route === 'supervisor' ? null : <HelpStrip />}
        {hasRole(account, ...SUPERVISOR_ROLES) ? <KeywordAlerts /> : null}
        <Layout.Content className="content" role="main">
          <PageGuard key={page?.route}>
            <Suspense fallback={<Spin />}>
              {page?.isLive === true ? (
                <StaleOverlay>
                  <CurrentPage />
                </StaleOverlay>
              ) : (
                <CurrentPage />
              )}
            </Suspense>
          </PageGuard>
        </Layout.Content>
      </Layout>
    </Layout>
  );
}
