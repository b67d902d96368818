/** The table of the weekly rosters (web-admin/features/workforce/staffing). `draft` and `published` are JSON lists of shifts. */
export const ROSTER_TABLES = [
  `CREATE TABLE rosters (
  week TEXT NOT NULL,
  agent TEXT NOT NULL,
  revision INTEGER NOT NULL,
  draft TEXT NOT NULL,
  published TEXT NOT NULL,
  published_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (week, agent)
)`,
];
