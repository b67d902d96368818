/** The part of `wardline apply` that puts the site's settings into effect. It is safe to repeat. */
import { chmod, mkdir, rename, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { findFileText } from '#cluster/base/durable-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { SavedSettings } from '#cluster/contracts/site-settings.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { Run, SettingFile, SettingKinds } from '../settings/setting-kind.js';
import { appliedFile, readApplied, stampOf } from './settings-files.js';

async function install({ path, content, group, isPublic }: SettingFile, run: Run): Promise<void> {
  const temporary = `${dirname(path)}/.${basename(path)}.new`;
  await mkdir(dirname(path), { recursive: true });
  await writeFile(temporary, content, { mode: 0o600, flush: true });
  if (group !== undefined) {
    await run('chgrp', group, temporary);
    await chmod(temporary, 0o640);
  }
  if (isPublic === true) await chmod(temporary, 0o644);
  await rename(temporary, path);
}

/** A setting that fails is noted for the panel, and does not hold up the others. */
export async function applySettings(
  settings: SavedSettings,
  kinds: SettingKinds,
  node: NodeConfig,
  run: Run,
): Promise<void> {
  const applied = { ...(await readApplied(node)) };
  for (const [name, { value }] of Object.entries(settings)) {
    // A setting of a later release has no kind here.
    const [kind, stamp, last] = [kinds.get(name), stampOf(settings, name), applied[name]];
    try {
      let isDue = last?.stamp !== stamp || last.problem !== undefined;
      for (const file of kind?.render?.(value, node) ?? []) {
        if ((await findFileText(file.path)) === file.content) continue;
        await install(file, run);
        isDue = true;
      }
      if (!isDue) continue;
      await kind?.activate?.(run, value);
      applied[name] = { stamp };
    } catch (error) {
      applied[name] = { stamp, problem: describeErrorChain(error) };
    }
    await appliedFile(node).write(applied);
  }
}
