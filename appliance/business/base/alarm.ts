/**
 * An alarm raised by a panel feature. Its texts are `alarm.<code>` and `alarm.<code>.next`, which can use the
 * parameters. A parameter named `detail` is shown as it is, under Details. web-admin/site-state/model/alarm-audience.ts
 * decides who is shown the alarm, but every account can read it through the API.
 */
export interface FeatureAlarm {
  readonly code: string;
  readonly severity: 'critical' | 'warning';
  readonly params?: Readonly<Record<string, string>>;
  readonly sinceWallMs?: number;
}
