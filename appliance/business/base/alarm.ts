/**
 * An alarm raised by a panel feature. Its texts are `alarm.<code>` and `alarm.<code>.next`, which can use the
 * parameters. A parameter named `detail` is shown below them as it is. Every user, including a wallboard, sees alarms.
 */
export interface FeatureAlarm {
  readonly code: string;
  readonly severity: 'critical' | 'warning';
  readonly params?: Readonly<Record<string, string>>;
  readonly sinceWallMs?: number;
}
