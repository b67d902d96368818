/** What root must know about a setting that the panel makes for the whole site. kinds.ts lists them. */
import type { Clock } from '#cluster/base/clock.js';
import type { SavedSettings } from '#cluster/contracts/site-settings.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';

export type Run = (...command: [string, ...string[]]) => Promise<string>;

export interface SettingContext {
  readonly site: Site;
  readonly node: NodeConfig;
  readonly settings: SavedSettings;
  readonly clock: Clock;
}

export interface SettingFile {
  readonly path: string;
  readonly content: string;
  /** The group that may read it. Default: only root. */
  readonly group?: string;
  /** Lets every user read it. */
  readonly isPublic?: boolean;
}

export interface SettingKind<Value = unknown> {
  /** Default: only full nodes get it. A separate vault host takes no setting from a node. */
  readonly isForWitness?: true;
  /**
   * What a restore does if the site has this setting too. It never removes one.
   * - returns: it returns to the backup's.
   * - laterStays: a change since the backup stays. The earlier key may be revoked, or the earlier group may have lost its roles.
   */
  readonly restore: 'returns' | 'laterStays';
  /** Validates and tests what the panel has sent, which root does not trust. Returns the value to save. */
  accept(input: unknown, context: SettingContext): Value | Promise<Value>;
  /** Returns what the panel may read. */
  show(value: Value): unknown;
  /** Like `show`, for what is in effect until the setting is first made. */
  showDefault?(context: SettingContext): unknown;
  /** @param value Null if the setting was removed. */
  render?(value: Value | null, node: NodeConfig): readonly SettingFile[];
  /** Runs outside the sandbox after the value or a file has changed, and again each minute until it succeeds. */
  activate?(run: Run, value: Value | null): Promise<unknown>;
}

export type SettingKinds = ReadonlyMap<string, SettingKind>;

/** Resolves once the service is ready. */
export async function restartService(run: Run, service: string): Promise<void> {
  await run('systemctl', 'reset-failed', unitName(service));
  await run('systemctl', 'restart', unitName(service));
}
