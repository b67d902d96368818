/** Every setting that the panel can have root apply. None may name a program, a module or a path. */
import type { SettingKind, SettingKinds } from './setting-kind.js';

export const SETTING_KINDS: SettingKinds = new Map(
  Object.entries<SettingKind>({
    // The names are stored, so they must not change.
  }),
);
