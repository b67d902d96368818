import { execFile } from 'node:child_process';

export const CHECK_DEADLINE_MS = 180_000;
const REASON_LENGTH_MAX = 400;

/**
 * Has a model's own program test it on known input, because the runtime ends its process on some damaged models.
 * @param wardline The folder that contains `artefacts`.
 * @param launcher A command that runs its arguments with other rights than the caller's.
 * @returns What the program has printed.
 * @throws Error with the reason.
 */
export function checkModel(
  wardline: string,
  program: 'speech' | 'triage-model',
  settingFile: string,
  launcher: readonly string[] = [],
): Promise<string> {
  const [file, ...args] = [
    ...launcher,
    process.execPath,
    `${wardline}/artefacts/programs/${program}.js`,
    '--check',
    settingFile,
    `${wardline}/artefacts/prompts`,
  ];
  return new Promise((resolve, reject) => {
    execFile(file, args, { timeout: CHECK_DEADLINE_MS, env: {} }, (error, stdout, stderr) => {
      const reason = stderr.trim().split('\n').at(-1)?.trim().slice(0, REASON_LENGTH_MAX) ?? '';
      if (error === null) resolve(stdout);
      else
        reject(
          new Error(reason === '' ? `the test ended with ${String(error.signal ?? error.code)}` : reason),
        );
    });
  });
}
