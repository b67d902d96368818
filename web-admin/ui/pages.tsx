/** The panel's pages, in menu order. */
import {
  AlertOutlined,
  ApartmentOutlined,
  ApiOutlined,
  AudioOutlined,
  AuditOutlined,
  BarChartOutlined,
  BellOutlined,
  BranchesOutlined,
  BulbOutlined,
  CalendarOutlined,
  CloudSyncOutlined,
  CloudUploadOutlined,
  ClusterOutlined,
  CommentOutlined,
  CustomerServiceOutlined,
  DashboardOutlined,
  ExperimentOutlined,
  FundOutlined,
  FundViewOutlined,
  HourglassOutlined,
  KeyOutlined,
  LockOutlined,
  DatabaseOutlined,
  EyeOutlined,
  FileDoneOutlined,
  FileProtectOutlined,
  IdcardOutlined,
  InboxOutlined,
  InteractionOutlined,
  MedicineBoxOutlined,
  MessageOutlined,
  MobileOutlined,
  NotificationOutlined,
  OrderedListOutlined,
  PhoneOutlined,
  PlayCircleOutlined,
  ProfileOutlined,
  ReadOutlined,
  RiseOutlined,
  RollbackOutlined,
  SaveOutlined,
  ScheduleOutlined,
  SecurityScanOutlined,
  SettingOutlined,
  ShareAltOutlined,
  SignatureOutlined,
  SmileOutlined,
  SoundOutlined,
  StarOutlined,
  SwapOutlined,
  SyncOutlined,
  TagsOutlined,
  TeamOutlined,
  WechatOutlined,
} from '@ant-design/icons';
import type { ComponentType, ReactNode } from 'react';
import { APPROVAL_READERS } from '../auth/model/approval-actions.ts';
import { AUDIT_READERS, OPERATOR_ROLES, AGENT_ROLES } from '../auth/model/roles.ts';
import { ROTATION_ROLES } from '../features/governance/key-rotation/model/roles.ts';
import { STORAGE_VIEWERS } from '../features/recording/recording-storage/model/roles.ts';
import { REQUESTER_ROLES } from '../features/recording/recordings/model/access-request.ts';
import { lazyPage } from './page-guard.tsx';
import type { TextKey } from './messages.ts';
import { OPERATION_READERS } from '../features/platform/operations/model/roles.ts';
import { DEVICE_READERS } from '../features/telephony/phones/model/roles.ts';
import { FLOW_READERS } from '../features/telephony/flows/model/roles.ts';
import { INTERFACE_VIEWERS } from '../features/patients/his/model/roles.ts';
import { CHAT_VIEWERS } from '../features/channels/chat/model/roles.ts';
import { CAMPAIGN_VIEWERS } from '../features/channels/campaigns/model/roles.ts';
import { SMS_VIEWERS } from '../features/channels/sms/model/roles.ts';
import { SHARING_READERS } from '../features/governance/sharing/model/roles.ts';
import { RISK_VIEWERS } from '../features/governance/risk/model/roles.ts';
import { SEAL_READERS } from '../features/platform/seals/model/roles.ts';
import { SURGE_MANAGERS } from '../features/channels/surge/model/roles.ts';
import { SURVEY_VIEWERS } from '../features/channels/surveys/model/roles.ts';
import { CONSENT_VIEWERS } from '../features/patients/consents/model/roles.ts';
import { KEY_READER_ROLES } from '../auth/model/key-roles.ts';
import { ARTICLE_READERS } from '../features/patients/knowledge/model/articles.ts';
import { REPORT_READERS } from '../features/workforce/reports/model/roles.ts';
import { COMPLIANCE_READERS } from '../features/governance/compliance/model/roles.ts';
import { RETENTION_READER_ROLES } from '../features/recording/retention/model/retention-rules.ts';
import { TICKET_READERS } from '../features/patients/tickets/model/ticket-rules.ts';
import { SPEECH_VIEWERS } from '../features/patients/speech/model/roles.ts';
import { PLANNERS } from '../features/workforce/staffing/model/roles.ts';
import { VOICEMAIL_VIEWERS } from '../features/patients/voicemail/model/roles.ts';
import { QUALIFICATION_READERS } from '../features/workforce/qualifications/model/roles.ts';
import { REVIEW_READERS } from '../features/workforce/quality/model/review-form.ts';
import { SUPERVISOR_ROLES } from '../auth/model/supervised.ts';
import { OverviewPage } from '../features/console/overview/ui/overview-page.tsx';

export const GROUPS = [
  'workspace',
  'supervision',
  'outreach',
  'reports',
  'configuration',
  'system',
  'compliance',
] as const;

export interface Page {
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

/** All pages except the first are loaded on demand. */
export const PAGES: readonly Page[] = [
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
    component: lazyPage(() => import('../features/workforce/supervision/ui/console-page.tsx')),
    roles: SUPERVISOR_ROLES,
    isLive: true,
  },
  {
    route: 'calls',
    group: 'supervision',
    title: 'nav.calls',
    icon: <PhoneOutlined />,
    component: lazyPage(() => import('../features/telephony/calls/ui/calls-page.tsx')),
    roles: CALL_ROLES,
    isLive: true,
  },
  {
    route: 'conversations',
    group: 'supervision',
    title: 'nav.conversations',
    icon: <InteractionOutlined />,
    component: lazyPage(() => import('../features/channels/inbox/ui/conversations-page.tsx')),
    roles: SUPERVISOR_ROLES,
  },
  {
    route: 'seat',
    group: 'workspace',
    title: 'nav.seat',
    icon: <AudioOutlined />,
    component: lazyPage(() => import('../features/telephony/agents/ui/seat-page.tsx')),
    roles: AGENT_ROLES,
    isLive: true,
  },
  {
    route: 'tickets',
    group: 'workspace',
    title: 'nav.tickets',
    icon: <ProfileOutlined />,
    component: lazyPage(() => import('../features/patients/tickets/ui/tickets-page.tsx')),
    roles: TICKET_READERS,
  },
  {
    route: 'voicemail',
    group: 'workspace',
    title: 'nav.voicemail',
    icon: <InboxOutlined />,
    component: lazyPage(() => import('../features/patients/voicemail/ui/voicemail-page.tsx')),
    roles: VOICEMAIL_VIEWERS,
  },
  {
    route: 'missed-calls',
    group: 'workspace',
    title: 'nav.missedCalls',
    icon: <RollbackOutlined />,
    component: lazyPage(() => import('../features/patients/voicemail/ui/missed-calls-page.tsx')),
    roles: VOICEMAIL_VIEWERS,
  },
  {
    route: 'call-lists',
    group: 'workspace',
    title: 'nav.callLists',
    icon: <OrderedListOutlined />,
    component: lazyPage(() => import('../features/channels/campaigns/ui/call-lists-page.tsx')),
    roles: AGENT_ROLES,
  },
  {
    route: 'reminders',
    group: 'outreach',
    title: 'nav.reminders',
    icon: <CalendarOutlined />,
    component: lazyPage(() => import('../features/channels/campaigns/ui/campaigns-page.tsx')),
    roles: CAMPAIGN_VIEWERS,
  },
  {
    route: 'broadcasts',
    group: 'outreach',
    title: 'nav.broadcasts',
    icon: <NotificationOutlined />,
    component: lazyPage(() => import('../features/channels/campaigns/ui/campaigns-page.tsx')),
    roles: CAMPAIGN_VIEWERS,
  },
  {
    route: 'knowledge',
    group: 'workspace',
    title: 'nav.knowledge',
    icon: <ReadOutlined />,
    component: lazyPage(() => import('../features/patients/knowledge/ui/knowledge-page.tsx')),
    roles: ARTICLE_READERS,
  },
  {
    route: 'my-shifts',
    group: 'workspace',
    title: 'nav.ownShifts',
    icon: <CalendarOutlined />,
    component: lazyPage(() => import('../features/workforce/staffing/ui/own-shifts-page.tsx')),
    roles: AGENT_ROLES,
  },
  {
    route: 'agents',
    group: 'supervision',
    menuRoles: CALL_MANAGERS,
    title: 'nav.staff',
    icon: <CustomerServiceOutlined />,
    component: lazyPage(() => import('../features/telephony/agents/ui/agents-page.tsx')),
    isLive: true,
  },
  {
    route: 'surge',
    group: 'supervision',
    title: 'nav.surge',
    icon: <RiseOutlined />,
    component: lazyPage(() => import('../features/channels/surge/ui/surge-page.tsx')),
    roles: SURGE_MANAGERS,
  },
  {
    route: 'roster',
    group: 'supervision',
    title: 'nav.roster',
    icon: <ScheduleOutlined />,
    component: lazyPage(() => import('../features/workforce/staffing/ui/roster-page.tsx')),
    roles: PLANNERS,
  },
  {
    route: 'qualifications',
    group: 'supervision',
    title: 'nav.qualifications',
    icon: <IdcardOutlined />,
    component: lazyPage(() => import('../features/workforce/qualifications/ui/qualifications-page.tsx')),
    roles: QUALIFICATION_READERS,
  },
  {
    route: 'quality',
    group: 'supervision',
    title: 'nav.quality',
    icon: <StarOutlined />,
    component: lazyPage(() => import('../features/workforce/quality/ui/quality-page.tsx')),
    roles: REVIEW_READERS,
  },
  {
    route: 'surveys',
    group: 'outreach',
    title: 'nav.surveys',
    icon: <SmileOutlined />,
    component: lazyPage(() => import('../features/channels/surveys/ui/surveys-page.tsx')),
    roles: SURVEY_VIEWERS,
  },
  {
    route: 'consents',
    group: 'compliance',
    title: 'nav.consents',
    icon: <SignatureOutlined />,
    component: lazyPage(() => import('../features/patients/consents/ui/consents-page.tsx')),
    roles: CONSENT_VIEWERS,
  },
  {
    route: 'approvals',
    group: 'compliance',
    title: 'nav.approvals',
    icon: <AuditOutlined />,
    component: lazyPage(() => import('../features/platform/accounts/ui/approvals-page.tsx')),
    roles: APPROVAL_READERS,
  },
  {
    route: 'reports',
    group: 'reports',
    title: 'nav.contactReports',
    icon: <BarChartOutlined />,
    component: lazyPage(() => import('../features/workforce/reports/ui/reports-page.tsx')),
    roles: REPORT_READERS,
  },
  {
    route: 'speech',
    group: 'reports',
    title: 'nav.speech',
    icon: <CommentOutlined />,
    component: lazyPage(() => import('../features/patients/speech/ui/speech-page.tsx')),
    roles: SPEECH_VIEWERS,
  },
  {
    route: 'forecast',
    group: 'reports',
    title: 'nav.forecast',
    icon: <FundOutlined />,
    component: lazyPage(() => import('../features/workforce/staffing/ui/forecast-page.tsx')),
    roles: PLANNERS,
  },
  {
    route: 'suggestions',
    group: 'reports',
    title: 'nav.suggestions',
    icon: <BulbOutlined />,
    component: lazyPage(() => import('../features/workforce/staffing/ui/suggestions-page.tsx')),
    roles: PLANNERS,
  },
  {
    route: 'routing',
    group: 'configuration',
    title: 'nav.routing',
    icon: <BranchesOutlined />,
    component: lazyPage(() => import('../features/telephony/routing/ui/routing-page.tsx')),
    roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
  },
  {
    route: 'phrases',
    group: 'configuration',
    title: 'nav.phrases',
    icon: <TagsOutlined />,
    component: lazyPage(() => import('../features/telephony/routing/ui/phrases-page.tsx')),
    roles: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
  },
  {
    route: 'flows',
    group: 'configuration',
    title: 'nav.flows',
    icon: <ApartmentOutlined />,
    component: lazyPage(() => import('../features/telephony/flows/ui/flows-page.tsx')),
    roles: FLOW_READERS,
  },
  {
    route: 'prompts',
    group: 'configuration',
    menuRoles: CALL_MANAGERS,
    title: 'nav.prompts',
    icon: <SoundOutlined />,
    component: lazyPage(() => import('../features/telephony/prompts/ui/prompts-page.tsx')),
  },
  {
    route: 'phones',
    group: 'configuration',
    title: 'nav.phones',
    icon: <MobileOutlined />,
    component: lazyPage(() => import('../features/telephony/phones/ui/phones-page.tsx')),
    roles: DEVICE_READERS,
  },
  {
    route: 'trunks',
    group: 'configuration',
    menuRoles: CALL_MANAGERS,
    title: 'nav.trunks',
    icon: <ApiOutlined />,
    component: lazyPage(() => import('../features/telephony/trunks/ui/trunks-page.tsx')),
    isLive: true,
  },
  {
    route: 'interfaces',
    group: 'configuration',
    title: 'nav.interfaces',
    icon: <MedicineBoxOutlined />,
    component: lazyPage(() => import('../features/patients/his/ui/interfaces-page.tsx')),
    roles: INTERFACE_VIEWERS,
  },
  {
    route: 'web-chat',
    group: 'configuration',
    title: 'nav.webChat',
    icon: <WechatOutlined />,
    component: lazyPage(() => import('../features/channels/chat/ui/chat-page.tsx')),
    roles: CHAT_VIEWERS,
  },
  {
    route: 'sms',
    group: 'configuration',
    title: 'nav.sms',
    icon: <MessageOutlined />,
    component: lazyPage(() => import('../features/channels/sms/ui/sms-page.tsx')),
    roles: SMS_VIEWERS,
  },
  {
    route: 'nodes',
    group: 'system',
    menuRoles: SITE_OPERATORS,
    title: 'nav.nodes',
    icon: <ClusterOutlined />,
    component: lazyPage(() => import('../features/site/nodes/ui/nodes-page.tsx')),
    isLive: true,
  },
  {
    route: 'alerts',
    group: 'system',
    menuRoles: SITE_STAFF,
    title: 'nav.alerts',
    icon: <BellOutlined />,
    component: lazyPage(() => import('../features/platform/alerts/ui/alerts-page.tsx')),
  },
  {
    route: 'drills',
    group: 'system',
    title: 'nav.drills',
    icon: <ExperimentOutlined />,
    component: lazyPage(() => import('../features/site/drills/ui/drills-page.tsx')),
    roles: OPERATION_READERS,
  },
  {
    route: 'dr-status',
    group: 'system',
    menuRoles: SITE_OPERATORS,
    title: 'nav.drStatus',
    icon: <CloudSyncOutlined />,
    component: lazyPage(() => import('../features/site/dr-status/ui/dr-status-page.tsx')),
  },
  {
    route: 'promotion',
    group: 'system',
    title: 'nav.promotion',
    icon: <SwapOutlined />,
    component: lazyPage(() => import('../features/site/promotion/ui/promotion-page.tsx')),
    roles: OPERATION_READERS,
  },
  {
    route: 'backups',
    group: 'system',
    title: 'nav.backups',
    icon: <SaveOutlined />,
    component: lazyPage(() => import('../features/site/backups/ui/backups-page.tsx')),
    roles: OPERATION_READERS,
  },
  {
    route: 'upgrade',
    group: 'system',
    title: 'nav.upgrade',
    icon: <CloudUploadOutlined />,
    component: lazyPage(() => import('../features/site/upgrade/ui/upgrade-page.tsx')),
    roles: OPERATOR_ROLES,
  },
  {
    route: 'recordings',
    group: 'compliance',
    title: 'nav.recordings',
    icon: <PlayCircleOutlined />,
    component: lazyPage(() => import('../features/recording/recordings/ui/recordings-page.tsx')),
    roles: REQUESTER_ROLES,
  },
  {
    route: 'audit',
    group: 'compliance',
    title: 'auditPage.title',
    icon: <FileProtectOutlined />,
    component: lazyPage(() => import('../features/platform/audit/ui/audit-page.tsx')),
    roles: AUDIT_READERS,
  },
  {
    route: 'access-report',
    group: 'compliance',
    title: 'accessReport.title',
    icon: <EyeOutlined />,
    component: lazyPage(() => import('../features/governance/access-report/ui/access-report-page.tsx')),
    roles: AUDIT_READERS,
  },
  {
    route: 'sharing',
    group: 'compliance',
    title: 'nav.sharing',
    icon: <ShareAltOutlined />,
    component: lazyPage(() => import('../features/governance/sharing/ui/sharing-page.tsx')),
    roles: SHARING_READERS,
  },
  {
    route: 'risk',
    group: 'compliance',
    title: 'nav.risk',
    icon: <AlertOutlined />,
    component: lazyPage(() => import('../features/governance/risk/ui/risk-page.tsx')),
    roles: RISK_VIEWERS,
  },
  {
    route: 'retention',
    group: 'compliance',
    title: 'nav.retention',
    icon: <HourglassOutlined />,
    component: lazyPage(() => import('../features/recording/retention/ui/retention-page.tsx')),
    roles: RETENTION_READER_ROLES,
  },
  {
    route: 'compliance',
    group: 'compliance',
    title: 'compliance.title',
    icon: <FileDoneOutlined />,
    component: lazyPage(() => import('../features/governance/compliance/ui/compliance-page.tsx')),
    roles: COMPLIANCE_READERS,
  },
  {
    route: 'integrity',
    group: 'compliance',
    title: 'nav.seals',
    icon: <SecurityScanOutlined />,
    component: lazyPage(() => import('../features/platform/seals/ui/seals-page.tsx')),
    roles: SEAL_READERS,
  },
  {
    route: 'keys',
    group: 'compliance',
    title: 'nav.keys',
    icon: <KeyOutlined />,
    component: lazyPage(() => import('../features/recording/keys/ui/keys-page.tsx')),
    roles: KEY_READER_ROLES,
  },
  {
    route: 'site-keys',
    group: 'compliance',
    title: 'nav.siteKeys',
    icon: <SyncOutlined />,
    component: lazyPage(() => import('../features/governance/key-rotation/ui/site-keys-page.tsx')),
    roles: ROTATION_ROLES,
  },
  {
    route: 'cryptography',
    group: 'compliance',
    title: 'nav.cryptoProfile',
    icon: <LockOutlined />,
    component: lazyPage(() => import('../features/governance/crypto-profile/ui/profile-page.tsx')),
    roles: KEY_READER_ROLES,
  },
  {
    route: 'recording-storage',
    group: 'compliance',
    title: 'nav.recordingStorage',
    icon: <DatabaseOutlined />,
    component: lazyPage(() => import('../features/recording/recording-storage/ui/storage-page.tsx')),
    roles: STORAGE_VIEWERS,
  },
  {
    route: 'accounts',
    group: 'system',
    title: 'nav.accounts',
    icon: <TeamOutlined />,
    component: lazyPage(() => import('../features/platform/accounts/ui/accounts-page.tsx')),
    roles: ['securityAdministrator', 'auditAdministrator', 'auditor'],
  },
  {
    route: 'settings',
    group: 'system',
    title: 'nav.settings',
    icon: <SettingOutlined />,
    component: lazyPage(() => import('../features/console/settings/ui/settings-page.tsx')),
  },
];
