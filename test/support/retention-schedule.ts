/** Renders the manual's retention schedule from the catalogues of tables and data folders. */
import type { ManualText } from '#cluster/base/manual-text.js';
import { SERIES, type ArchiveRule } from '#cluster/store/archive/series.js';
import { honoursHolds, TABLES } from '#cluster/store/catalogue.js';
import type { ExpiryRule } from '#cluster/store/table-rules.js';
import { DATA_FOLDERS, type FolderRules } from '#firmware-config/paths/data-folders.js';

export type ManualLanguage = keyof ManualText;
type Table = (typeof TABLES)[number];

const en = {
  head: `# Retention schedule

English | [简体中文](retention-schedule.zh-CN.md)

This page lists every table of the store and every folder on a node's data disk. It is generated from the rules that the product applies.
[Retention and legal holds](retention.md) explains holds, and the periods of recordings. A hold applies to all archived records, and a
CDR is kept at least as long as its recording.`,
  archived: ['Archived, then deleted', 'Table', 'Moves to the archive after', 'Kept for', 'Notes'],
  expiring: ['Deleted after a period', 'Table', 'Kept for', 'A legal hold applies', 'Notes'],
  following: ['Deleted with other data', 'Table', 'Kept'],
  forever: ['Never deleted', 'Table', 'Reason'],
  folders: ['Files', 'Folder', 'Kept', 'Backup'],
  bounded: ['Settings and working data', 'These tables do not grow with the age of the site:'],
  days: (count: number) => `${String(count)} ${count === 1 ? 'day' : 'days'}`,
  years: (count: number) => `${String(count)} ${count === 1 ? 'year' : 'years'}`,
  erased: (period: string) => `${period} (personal data)`,
  with: (table: string) => `As \`${table}\`.`,
  site: 'The site’s CDR period',
  always: 'Always',
  seeNotes: 'See the notes',
  inStore: (period: string) => `In the store: ${period}. `,
  steady: 'Does not grow.',
  never: 'Always. ',
  yes: 'Yes',
  no: 'No',
  backup: {
    store: 'With the store.',
    files: 'Yes.',
    target: 'On the backup target.',
    kit: 'In the recovery kit.',
    none: 'None. ',
  },
};

const zh: typeof en = {
  head: `# 数据保存期限表

[English](retention-schedule.md) | 简体中文

本页列出数据库的每张表和节点数据盘上的每个目录，由产品实际执行的规则生成。法律保全和录音的期限见[保存期限与法律保全](retention.zh-CN.md)。所有归档记录均受法律保全，话单的保存时间不短于其录音。`,
  archived: ['先归档，到期删除', '表', '多久后归档', '保存期限', '说明'],
  expiring: ['到期删除', '表', '保存期限', '受法律保全', '说明'],
  following: ['随其他数据删除', '表', '保存期限'],
  forever: ['永久保存', '表', '原因'],
  folders: ['文件', '目录', '保存期限', '备份'],
  bounded: ['设置与工作数据', '以下各表不随站点运行时间增长：'],
  days: (count) => `${String(count)} 天`,
  years: (count) => `${String(count)} 年`,
  erased: (period) => `${period}（个人信息）`,
  with: (table) => `同 \`${table}\`。`,
  site: '站点的话单期限',
  always: '永久',
  seeNotes: '见说明',
  inStore: (period) => `数据库中：${period}。`,
  steady: '不增长。',
  never: '永久。',
  yes: '是',
  no: '否',
  backup: {
    store: '随数据库备份。',
    files: '有。',
    target: '在备份目标上。',
    kit: '在恢复包中。',
    none: '无。',
  },
};

type Words = typeof en;
type Cells = readonly string[];

function describePeriods(words: Words, rules: readonly ExpiryRule[]): string {
  const periods = rules.flatMap((rule) => {
    if (!('days' in rule) || typeof rule.days !== 'number' || rule.days === 0) return [];
    const years = Math.round(rule.days / 365.25);
    const isWholeYears = years > 0 && Math.abs(rule.days - years * 365.25) < 1;
    const period = isWholeYears ? words.years(years) : words.days(rule.days);
    return rule.erase === undefined ? period : words.erased(period);
  });
  return [...new Set(periods)].join(' / ') || words.seeNotes;
}

function describeSeries(words: Words, { series, isPermanent }: ArchiveRule): Cells {
  const { afterDays, expiry } = SERIES[series];
  return [words.days(afterDays), expiry === undefined || isPermanent === true ? words.always : words.site];
}

type Section = 'archived' | 'expiring' | 'following' | 'forever' | 'bounded';

function describeTable(language: ManualLanguage, words: Words, table: Table): readonly [Section, ...Cells] {
  const { retention } = table;
  if (retention === 'bounded') return ['bounded'];
  if ('forever' in retention) return ['forever', retention.forever[language]];
  if ('custom' in retention) return ['following', retention.custom[language]];
  if ('with' in retention) return ['following', words.with(retention.with)];
  const note = retention.note?.[language] ?? '';
  if (!('archive' in retention))
    return [
      'expiring',
      describePeriods(words, retention.expire),
      honoursHolds(table) ? words.yes : words.no,
      note,
    ];
  const inStore =
    retention.expire === undefined ? '' : words.inStore(describePeriods(words, retention.expire));
  return ['archived', ...describeSeries(words, retention.archive), `${inStore}${note}`.trim()];
}

function describeFolder(language: ManualLanguage, words: Words, { retention, backup }: FolderRules): Cells {
  const backedUp =
    typeof backup === 'string' ? words.backup[backup] : `${words.backup.none}${backup.none[language]}`;
  if (retention === 'bounded') return [words.steady, backedUp];
  return [
    'custom' in retention ? retention.custom[language] : `${words.never}${retention.forever[language]}`,
    backedUp,
  ];
}

/** The table is not aligned, so that a new rule changes one line. */
function renderSection([title = '', ...columns]: Cells, rows: readonly Cells[]): string {
  const lines = [columns, columns.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return `## ${title}\n\n<!-- prettier-ignore -->\n${lines.join('\n')}`;
}

export function renderRetentionSchedule(language: ManualLanguage): string {
  const words = { en, zh }[language];
  const tables = TABLES.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((table) => {
    const [section, ...cells] = describeTable(language, words, table);
    return { section, cells: [`\`${table.name}\``, ...cells] };
  });
  const rowsOf = (wanted: Section): readonly Cells[] =>
    tables.filter(({ section }) => section === wanted).map(({ cells }) => cells);
  const folders = Object.entries<FolderRules>(DATA_FOLDERS).map(([name, rules]) => [
    `\`${name}\``,
    ...describeFolder(language, words, rules),
  ]);
  const parts = [
    words.head,
    ...(['archived', 'expiring', 'following', 'forever'] as const).map((section) =>
      renderSection(words[section], rowsOf(section)),
    ),
    `## ${words.bounded.join('\n\n')}`,
    rowsOf('bounded').join(',\n'),
    renderSection(words.folders, folders),
  ];
  return `${parts.join('\n\n')}\n`;
}
