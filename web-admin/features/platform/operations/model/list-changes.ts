/** Names the settings and records that a restore or a merge has listed by their IDs in the store. Pure. */

export interface Change {
  readonly text: string;
  /** The page on which to review it. */
  readonly route: string | undefined;
  /** The keys of the first rows, for support. */
  readonly keys?: string;
}

interface Rows {
  readonly table: string;
  readonly count: number;
  readonly keys: readonly string[];
}

type FindText = (key: string, params?: Readonly<Record<string, string>>) => string | undefined;

/** The kinds of configuration and the tables, by the page that shows them. */
const PAGES: Readonly<Record<string, string>> = {
  alerts: 'alerts alert_channels',
  approvals: 'phone_approvals',
  audit: 'panel_audit',
  backups: 'site-settings backup_keys backup_schedule backup_settings backup_target',
  'call-settings': 'settings',
  campuses: 'campuses',
  consents: 'consents',
  'contact-limit': 'contact-limit',
  departments: 'department_settings',
  'departments/his/clinics': 'clinic-map',
  flows: 'flows flow_drafts',
  'go-live': 'theft-risk',
  'his-link': 'his-link',
  interfaces: 'interfaces',
  keys: 'approval_key_endorsements rewrapped_calls',
  models: 'models',
  nodes: 'failback_setting',
  'patient-reports': 'report-release',
  people: 'staff accounts',
  'phone-book': 'phone-book',
  phones: 'devices phone_checks provisioning_requests',
  prompts: 'prompts',
  qualifications: 'qualification_settings',
  'questionnaire-settings': 'follow-up surveys',
  recovery: 'recovery-targets drill_marker drill_schedules operations operation_reports',
  reports: 'report_schedules',
  retention: 'legal_holds retention_changes',
  routing: 'routing',
  'self-service-limits': 'self-service-limits',
  sms: 'sms',
  specialties: 'specialties',
  speech: 'speech',
  surge: 'surge',
  tickets: 'ticket-forms ticket_targets',
  'web-chat': 'chat chat-keys',
};

/** A later release may list an ID that this one does not know, which is then shown as it is. */
function describe(id: string, find: FindText): Change {
  return {
    text: find(`stored.${id}`) ?? find(`sealedTable.${id}`) ?? id,
    route: Object.keys(PAGES).find((route) => PAGES[route]?.split(' ').includes(id)),
  };
}

/** A version of a configuration has the key `routing/7`, and is named by its kind. */
export function listUnmerged(tables: readonly Rows[], find: FindText): readonly Change[] {
  return tables.flatMap(({ table, count, keys }): readonly Change[] => {
    const counted = (id: string, rows: number): Change => {
      const { text, route } = describe(id, find);
      const params = { name: text, count: String(rows) };
      return { text: find('stored.counted', params) ?? text, route, keys: keys.join(', ') };
    };
    if (table !== 'config_versions') return [counted(table, count)];
    const kinds = [...new Set(keys.map((key) => key.replace(/\/.*/, '')))];
    const rest = count > keys.length ? [counted(table, count - keys.length)] : [];
    return [...kinds.map((kind) => describe(kind, find)), ...rest];
  });
}

/** Returns the items of a step's finding, or undefined if the finding is no such list. */
export function findChanges(name: string, value: string, find: FindText): readonly Change[] | undefined {
  if (name.endsWith('Configs'))
    return value
      .split(', ')
      .filter(Boolean)
      .map((kind) => describe(kind, find));
  if (name !== 'unmergedRows') return undefined;
  // A failback stores `a: alerts 8 (key, key); b: accounts 1 (key)`.
  return [...value.matchAll(/(\w+): (\w+) (\d+) \((.*?)\)(?:; |$)/g)].flatMap(
    ([, node = '', table = '', count, keys = '']) =>
      listUnmerged([{ table, count: Number(count), keys: keys.split(', ') }], find).map((change) => ({
        ...change,
        text: find('stored.onNode', { node: node.toUpperCase(), name: change.text }) ?? change.text,
      })),
  );
}
