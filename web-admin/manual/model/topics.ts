/** Which part of the manual explains each page, alarm and role. Pure. */
import type { Role } from '#cluster/schema/roles.js';

/** A page's route, an alarm's code or a role. */
export type Topic = `${'page' | 'alarm' | 'role'}.${string}`;

/** A file below docs/ without its ending, and optionally the anchors of a section. */
type Guide = readonly [file: string] | readonly [file: string, en: string, zh: string];

const PAGES: Readonly<Record<string, Guide>> = {
  addresses: ['administrator/network', 'change-ip-addresses', '变更-ip-地址'],
  alerts: ['administrator/alerts'],
  approvals: ['administrator/two-people'],
  audit: ['administrator/audit'],
  backups: ['administrator/backup'],
  campuses: ['administrator/campuses'],
  certificates: ['administrator/panel', 'host-name-and-certificate', '主机名和证书'],
  calendar: ['administrator/calendar'],
  compliance: ['compliance/checks'],
  consents: ['compliance/consents'],
  'contact-limit': ['agent/campaigns', 'the-contact-limit', '联系频次'],
  contacts: ['agent/contacts'],
  'canned-replies': ['agent/conversations'],
  departments: ['administrator/departments'],
  'do-not-contact': ['agent/campaigns', 'quiet-hours-and-the-do-not-contact-list', '免打扰时段与免打扰名单'],
  emergencies: ['agent/emergencies'],
  flows: ['administrator/ivr'],
  forecast: ['agent/staffing', 'forecast', '话务预测'],
  'go-live': ['administrator/go-live'],
  hardware: ['administrator/hardware'],
  'his-link': ['administrator/his-link'],
  'hospital-login': ['administrator/panel', 'ldap-and-openid-connect', 'ldap-和-openid-connect'],
  insights: ['administrator/assistant', 'improving-the-assistant', '改进智能助手'],
  interfaces: ['administrator/his-interfaces'],
  keys: ['compliance/approval-keys'],
  knowledge: ['agent/knowledge-base'],
  login: ['administrator/two-people'],
  models: ['administrator/speech', 'the-hospitals-own-models', '医院自建模型'],
  'my-shifts': ['agent/staffing', 'my-shifts', '我的班表'],
  network: ['administrator/network'],
  nodes: ['administrator/nodes'],
  outcomes: ['agent/reports'],
  people: ['administrator/people'],
  'patient-reports': ['administrator/patient-reports'],
  'phone-book': ['administrator/phone-book'],
  phones: ['administrator/phones'],
  phrases: ['administrator/triage', 'phrases-and-intents', '关键词与意图'],
  programmes: ['agent/programmes'],
  prompts: ['administrator/prompts'],
  'public-address': ['administrator/web-chat', 'the-public-address', '公网地址'],
  'questionnaire-settings': ['agent/programmes', 'before-the-first-programme', '准备工作'],
  results: ['agent/programmes', 'results', '问卷结果'],
  qualifications: ['agent/qualifications'],
  quality: ['agent/quality'],
  recordings: ['compliance/recordings'],
  recovery: ['administrator/disaster-recovery'],
  reports: ['agent/reports'],
  retention: ['compliance/retention'],
  risk: ['administrator/risk'],
  roster: ['agent/staffing', 'roster', '排班'],
  routing: ['administrator/call-handling'],
  seat: ['agent/workspace'],
  'self-service-limits': ['administrator/self-service-limits'],
  settings: ['agent/navigation', 'settings', '设置'],
  'call-settings': ['administrator/call-handling'],
  'config-file': ['administrator/phones', 'versions-export-and-import', '版本导出与导入'],
  'my-account': ['administrator/panel', 'passwords-and-two-factor-authentication', '密码和双因素认证'],
  'system-info': ['administrator/reference/site'],
  sharing: ['compliance/sharing'],
  sms: ['administrator/sms'],
  specialties: ['administrator/assistant', 'specialty-guidance', '智能导诊'],
  speech: ['administrator/speech'],
  storage: ['administrator/storage'],
  supervisor: ['agent/supervisor'],
  surge: ['administrator/surge'],
  'syslog-snmp': ['administrator/alerts', 'syslog-and-snmp', 'syslog-与-snmp'],
  tasks: ['agent/tasks'],
  tickets: ['agent/tickets'],
  triage: ['administrator/triage'],
  trunks: ['administrator/trunks', 'add-a-trunk', '新增中继'],
  upgrade: ['administrator/upgrade'],
  'web-chat': ['administrator/web-chat'],
};

/** A key lists prefixes of alarm codes. The longest one that matches decides. */
const ALARMS: Readonly<Record<string, Guide>> = {
  'accounts approval consoleOverride setUpUnfinished': ['administrator/two-people'],
  'address heartbeatLost nodeOffline noRedundancy notHeld notReplicated takenOver': [
    'administrator/reference/failures',
    'a-node-fails',
    '节点故障',
  ],
  alert: ['administrator/alerts'],
  'archive diskFull storageLow recorder.': ['administrator/storage', 'alarms', '告警'],
  'attachmentsMissing tickets': ['agent/tickets'],
  'audioBlocked mediaNetworks mediaSource phoneMediaBlocked trunkMediaBlocked': [
    'administrator/phones',
    'phones-that-cannot-be-heard',
    '单通的话机',
  ],
  'audit vault.vaultAuditMismatch': ['administrator/audit', 'recovering', '故障恢复'],
  backup: ['administrator/backup', 'alarms', '告警'],
  recoveryKit: ['administrator/backup', 'the-recovery-kit', '恢复包'],
  breakGlass: ['compliance/recordings', 'break-glass', '紧急调阅'],
  'business.campaignNoticesWithheld': ['agent/campaigns', 'withheld-changes', '暂缓的变更通知'],
  'business.chatCode business.codeGuessing business.phoneCode': ['administrator/self-service-limits'],
  'business.clinicSessionStopped': ['agent/clinic-cancellations', 'if-the-his-stops-a-session', 'his-停诊时'],
  'business.consents': ['compliance/consents'],
  'business.hisBacklog business.hisDeadLetters': [
    'administrator/his-interfaces',
    'backlog-and-dead-letters',
    '积压与死信',
  ],
  'business.hisListIncomplete': ['administrator/his-interfaces', 'late-or-cut-off-lists', '列表延迟或不完整'],
  'business.hisReview business.hisMessagesRefused': [
    'administrator/his-interfaces',
    'review-list',
    '待核对消息',
  ],
  'business.hisUnindexed': [
    'administrator/his-interfaces',
    'messages-waiting-to-be-indexed',
    '待写入索引的消息',
  ],
  'business.his': ['administrator/his-interfaces', 'health', '运行状态'],
  'business.model': ['administrator/speech', 'the-hospitals-own-models', '医院自建模型'],
  'business.publicListener': ['administrator/web-chat'],
  'business.sms business.campaignSms smsCallback': ['administrator/sms', 'when-something-fails', '故障时'],
  'business.surge': ['administrator/surge'],
  'business.survey': ['administrator/survey-service', 'operate', '运维'],
  'calls.callbacks': ['administrator/call-handling', 'callbacks', '回拨'],
  'calls.devices': ['administrator/phones'],
  trunkChangeUndone: ['administrator/trunks'],
  'calls.ivr': ['administrator/reference/ivr-steps', 'failures', '故障'],
  'calls.mixer': ['agent/conferences', 'if-something-fails', '发生故障时'],
  'calls.notRecorded calls.notice calls.record': [
    'administrator/call-handling',
    'recording-and-consent',
    '录音与同意',
  ],
  'callsDown daemonDown engineDown hostServiceDown mediaDown panelUnreachable serviceFrozen': [
    'administrator/reference/failures',
    'a-service-fails',
    '服务故障',
  ],
  'certificate siteSettings': ['administrator/panel', 'host-name-and-certificate', '主机名和证书'],
  clock: ['administrator/reference/failures', 'clocks-differ', '时钟不一致'],
  'clusterCertificate calls.tieUnencrypted recorder.recordingCertificate': [
    'administrator/reference/manual-installation',
    'issue-the-cluster-certificates',
    '签发集群证书',
  ],
  dataKey: ['administrator/reference/command-line', 'site-data-key', '站点数据密钥'],
  'disk raid': ['administrator/hardware', 'disks-and-raid', '磁盘和-raid'],
  'draining rebootRequired restartDue': ['administrator/nodes', 'restart-and-reboot', '重启服务与重启主机'],
  drill: ['administrator/disaster-recovery', 'schedule-and-alarms', '演练计划与告警'],
  drOffline: ['administrator/reference/failures', 'the-dr-site', '灾备站点'],
  drServing: ['administrator/disaster-recovery', 'fail-back', '回切'],
  primarySiteDown: ['administrator/disaster-recovery', 'promote', '切换'],
  workHeld: ['administrator/disaster-recovery', 'held-work', '暂缓发送'],
  'emergency calls.emergency': ['agent/emergencies'],
  'calls.external calls.forwardLoops': [
    'administrator/trunks',
    'the-external-emergency-number',
    '外部急救号码',
  ],
  emergencyUnstaffed: ['administrator/call-handling', 'emergency-calls', '急救来电'],
  emergencyText: ['agent/conversations', 'emergencies', '急救'],
  'fenced isolated': [
    'administrator/reference/failures',
    'isolated-and-fenced-nodes',
    '孤岛运行和已隔离的节点',
  ],
  'firewall network': ['administrator/network'],
  keyPackets: ['compliance/approval-keys', 'the-keys-page', '密钥页'],
  'licence noQualifiedAgent': ['agent/qualifications'],
  line: ['administrator/trunks', 'if-something-fails', '发生故障时'],
  nodeStalling: ['administrator/reference/failures', 'a-node-stalls', '节点停顿'],
  'noQuorum storeUnavailable storeBehind witnessOffline business.businessNoStore': [
    'administrator/reference/failures',
    'the-store-has-no-quorum',
    '数据库失去多数派',
  ],
  'overloaded panelOverloaded': ['administrator/reference/failures', 'a-node-is-overloaded', '节点过载'],
  partnerApi: ['compliance/sharing', 'failures-and-limits', '故障与限制'],
  'calls.phonesCutOff phonesUnreachable': [
    'administrator/phones',
    'a-phone-that-does-not-register-or-ring',
    '话机无法注册或不振铃',
  ],
  'reencryption rotation': ['administrator/stolen-node', 'rotate-the-site-keys', '轮换站点密钥'],
  'replica store': ['administrator/database'],
  retention: ['compliance/retention'],
  risk: ['administrator/risk'],
  routing: ['administrator/call-handling', 'routing-rules', '路由规则'],
  runningOut: ['administrator/nodes', 'forecast', '容量预测'],
  seal: ['administrator/database', 'store-integrity', '数据完整性'],
  snapshot: ['administrator/database', 'a-damaged-snapshot', '快照损坏'],
  syslog: ['administrator/alerts', 'syslog-and-snmp', 'syslog-与-snmp'],
  speech: ['administrator/speech'],
  test: ['administrator/call-handling', 'test-calls', '拨测'],
  'trunk allTrunksDown callersCannotGetThrough': ['administrator/trunks', 'test-a-line', '测试线路'],
  trunkFull: ['administrator/deployment', 'agents-and-trunk-channels', '坐席和中继通道'],
  'start.': ['administrator/hardware', 'will-it-come-back-by-itself', '重启后能否自行恢复'],
  'start.tang': ['administrator/hardware', 'keep-a-stolen-server-closed', '让失窃的服务器无法解锁'],
  ups: ['administrator/hardware', 'the-ups', 'ups'],
  'vault. recorder.recordingKey recorder.recordingNoKey recorder.recordingSm2 recorder.recordingVault': [
    'administrator/key-vault',
  ],
  voicemail: ['agent/tasks', 'voicemail', '语音留言'],
};

const ROLES: Readonly<Record<Role, Guide>> = {
  agent: ['first-day/agent'],
  auditAdministrator: ['first-day/auditor'],
  auditor: ['first-day/auditor'],
  clinician: ['first-day/clinician'],
  complianceOfficer: ['first-day/compliance-officer'],
  dutyManager: ['first-day/duty-manager'],
  handler: ['first-day/handler'],
  integration: ['first-day/integrator'],
  operations: ['first-day/operations'],
  pharmacist: ['first-day/pharmacist'],
  securityAdministrator: ['first-day/security-administrator'],
  supervisor: ['first-day/supervisor'],
  systemAdministrator: ['first-day/operations'],
  wallBoard: ['first-day/wallboard'],
};

function findGuide(topic: string): Guide | undefined {
  const findIn = (kind: string, guides: Readonly<Record<string, Guide>>): Guide | undefined =>
    Object.entries(guides).find(([name]) => topic === `${kind}.${name}`)?.[1];
  const [alarm] = Object.entries(ALARMS)
    .flatMap(([prefixes, guide]) => prefixes.split(' ').map((prefix) => ({ prefix, guide })))
    .filter(({ prefix }) => topic.startsWith(`alarm.${prefix}`))
    .sort((a, b) => b.prefix.length - a.prefix.length);
  return alarm?.guide ?? findIn('page', PAGES) ?? findIn('role', ROLES);
}

/** Returns a path relative to the manual's root. The topic comes from a URL, so it may be any text. */
export function findTopicPath(topic: string, language: 'en' | 'zh'): string | undefined {
  const guide = findGuide(topic);
  if (guide === undefined) return undefined;
  const [file, en, zh] = guide;
  const [page, anchor] = language === 'zh' ? [`${file}.zh-CN.html`, zh] : [`${file}.html`, en];
  return anchor === undefined ? page : `${page}#${anchor}`;
}
