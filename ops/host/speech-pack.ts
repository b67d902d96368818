/**
 * Points this node's speech settings at a pack that the panel has tested. Root makes only links, and opens no file of a
 * pack.
 */
import { lstat, readFile, readlink, rename, rm, symlink } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { packFiles, speechFiles } from '#firmware-config/paths/speech-files.js';
import { triageSettingFile } from '#firmware-config/paths/triage-files.js';
import { opsErrors } from '../errors.js';
import { removeOtherModels } from '../speech/model-folder.js';
import type { HostContext, HostHandlers } from './host-context.js';

const findLink = (path: string): Promise<string | undefined> => readlink(path).catch(() => undefined);

/** @returns Whether the link has changed. */
async function link(path: string, target: string): Promise<boolean> {
  if ((await findLink(path)) === target) return false;
  await rm(`${path}.link`, { force: true });
  await symlink(target, `${path}.link`);
  await rename(`${path}.link`, path);
  await syncPath(dirname(path));
  return true;
}

async function namesServer(setting: string): Promise<boolean> {
  const isFile = (await lstat(setting).catch(ifMissing))?.isFile() === true;
  return isFile && /"engine":\s*"funasr"/.test(await readFile(setting, 'utf8'));
}

export function speechPack({
  node,
  manager,
}: Pick<HostContext, 'node'> & {
  readonly manager: Pick<HostContext['manager'], 'control'>;
}): HostHandlers<'useSpeech'> {
  const { setting, packs } = speechFiles(node);
  const encoder = triageSettingFile(node);
  // Declining moves the setting aside, so that it can be undone for any kind of recogniser.
  const aside = `${setting}.declined`;
  const inTurn = createSerialQueue();
  let isRestartDue = false;

  async function usePack(packId: string, recogniser: string): Promise<void> {
    const files = packFiles(packs, packId);
    if (!(await namesServer(recogniser)) && (await link(recogniser, files.recogniser))) isRestartDue = true;
    // This link comes last, because it says which pack is in use.
    await link(encoder, files.encoder);
    for (const file of [setting, encoder]) await removeOtherModels(file);
  }

  return {
    useSpeech: ({ packId, isDeclined }) =>
      inTurn(async () => {
        if (packId !== undefined && !/^[\da-f]{64}$/.test(packId))
          throw opsErrors.HOST_BAD_COMMAND({ field: 'packId', problem: 'expected a SHA-256' });
        const [from, to] = isDeclined ? [setting, aside] : [aside, setting];
        await rename(from, to).then(() => (isRestartDue = true), ifMissing);
        if (packId !== undefined) await usePack(packId, to);
        if (isRestartDue) await manager.control('speech', isDeclined ? 'stop' : 'restart');
        isRestartDue = false;
        const target = await findLink(encoder);
        return { packId: target === undefined ? null : basename(target).slice(0, 64) };
      }),
  };
}
