/**
 * Tests a speech pack, and points this node's speech settings at it. Root makes only links, and opens no file of a pack.
 */
import { lstat, readFile, readlink, rename, rm, symlink } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { waitAtMost } from '#cluster/base/clock.js';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { packFiles, speechFiles } from '#firmware-config/paths/speech-files.js';
import { triageSettingFile } from '#firmware-config/paths/triage-files.js';
import { sandboxLines } from '#firmware-config/render/systemd-sandbox.js';
import { planSpeech } from '#firmware-config/services/plan-speech.js';
import { opsErrors } from '../errors.js';
import { CHECK_DEADLINE_MS, checkModel } from '../speech/check-model.js';
import { removeOtherModels } from '../speech/model-folder.js';
import type { HostContext, HostHandlers } from './host-context.js';

/** The panel waits ten seconds for a response. */
const TEST_WAIT_MS = 5000;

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

function assertPackId(packId: string): void {
  if (!/^[\da-f]{64}$/.test(packId))
    throw opsErrors.HOST_BAD_COMMAND({ field: 'packId', problem: 'expected a SHA-256' });
}

/** Returns the command that runs its arguments like the speech process, but with no network and nothing to write to. */
export function planTestUnit(node: HostContext['node']): readonly string[] {
  const speech = planSpeech(node);
  const properties = [
    `User=${speech.user}`,
    `Group=${speech.group}`,
    `OOMScoreAdjust=${String(speech.outOfMemoryScore)}`,
    `RuntimeMaxSec=${String(CHECK_DEADLINE_MS / 1000)}`,
    ...sandboxLines({ ...speech, needs: [...speech.needs, 'privateNetwork'], writablePaths: [] }),
  ].flatMap((line) => (line.startsWith('#') ? [] : `--property=${line}`));
  return ['/usr/bin/systemd-run', '--quiet', '--collect', '--wait', '--pipe', ...properties];
}

/** @param isLab A lab machine has neither systemd nor a user for each service. */
export function speechPack(
  {
    node,
    manager,
    clock,
  }: Pick<HostContext, 'node' | 'clock'> & {
    readonly manager: Pick<HostContext['manager'], 'control'>;
  },
  isLab: boolean,
): HostHandlers<'testSpeechPack' | 'useSpeech'> {
  const { setting, packs } = speechFiles(node);
  const encoder = triageSettingFile(node);
  // Declining moves the setting aside, so that it can be undone for any kind of recogniser.
  const aside = `${setting}.declined`;
  const inTurn = createSerialQueue();
  let isRestartDue = false;
  /** By pack ID, until the panel has had the result. Each test needs a gigabyte of memory. */
  const tests = new Map<string, Promise<{ readonly problem?: string }>>();
  const testInTurn = createSerialQueue();

  async function testPack(packId: string): Promise<{ readonly problem?: string }> {
    const files = packFiles(packs, packId);
    const launcher = isLab ? [] : planTestUnit(node);
    try {
      await checkModel(node.paths.wardline, 'speech', files.recogniser, launcher);
      await checkModel(node.paths.wardline, 'triage-model', files.encoder, launcher);
      return {};
    } catch (error) {
      return { problem: describeErrorChain(error) };
    }
  }

  async function usePack(packId: string, recogniser: string): Promise<void> {
    const files = packFiles(packs, packId);
    if (!(await namesServer(recogniser)) && (await link(recogniser, files.recogniser))) isRestartDue = true;
    // This link comes last, because it says which pack is in use.
    await link(encoder, files.encoder);
    for (const file of [setting, encoder]) await removeOtherModels(file);
  }

  return {
    async testSpeechPack({ packId }) {
      assertPackId(packId);
      const test = tests.get(packId) ?? testInTurn(() => testPack(packId));
      tests.set(packId, test);
      const result = await waitAtMost(clock, TEST_WAIT_MS, test);
      if (result !== undefined) tests.delete(packId);
      return { isOver: result !== undefined, ...result };
    },
    useSpeech: ({ packId, isDeclined }) =>
      inTurn(async () => {
        if (packId !== undefined) assertPackId(packId);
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
