/**
 * Converts an uploaded file in a child process with limited memory and time, so that a ZIP bomb or a pathological
 * document cannot stop or stall the panel.
 */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { ArticleContent } from './schemas.js';
import { knowledgeHints } from './model/hints.js';

export interface Conversion {
  readonly articles: readonly ArticleContent[];
  readonly imagesRemoved: number;
  readonly problems: readonly { readonly path: string; readonly problem: string; readonly fix: string }[];
}

const PROGRAM = fileURLToPath(new URL('./convert-article-main.js', import.meta.url));
/** What a conversion may allocate, in KiB. V8's own limit covers only the heap, so the kernel limits all data. */
const DATA_KIB = 600_000;
/** V8 maps this much for compiled code at start-up. It stays almost untouched, but the kernel counts it as data. */
const CODE_RANGE_KIB = 512 * 1024;
const LAUNCHER = `ulimit -c 0 && ulimit -d ${String(DATA_KIB + CODE_RANGE_KIB)} && exec "$@"`;
const LIMITS = { timeout: 10_000, killSignal: 'SIGKILL', maxBuffer: 16 * 1024 * 1024 } as const;

/** @param name Empty if the content is the rows of a sheet: a JSON list of articles with Markdown as their `html`. */
export function convertFile(name: string, content: Buffer, category: string): Promise<Conversion> {
  const command = [process.execPath, '--max-old-space-size=256', PROGRAM, name, category];
  return new Promise<string>((resolve, reject) => {
    const child = execFile(
      '/bin/sh',
      ['-c', LAUNCHER, 'sh', ...command],
      { ...LIMITS, env: {} },
      (error: Error | null, output: string) => {
        if (error === null) resolve(output);
        else reject(error);
      },
    );
    // The child may end before it has read its input. Its exit status reports that.
    child.stdin?.on('error', () => undefined).end(content);
  })
    .then((output) => JSON.parse(output) as Conversion)
    .catch(() => {
      const problem = 'is damaged, too complex, or of another type';
      const fix = knowledgeHints.importFile.en;
      return { articles: [], imagesRemoved: 0, problems: [{ path: name, problem, fix }] };
    });
}
