/** Parses the command-line arguments of `npm run bench` and `npm run soak`. Pure. */
import { parseArgs } from 'node:util';

export interface BenchArguments {
  readonly kind: 'bench' | 'soak';
  /** Name of the benchmark to run. If undefined, the available benchmarks are listed. */
  readonly name: string | undefined;
  readonly trials: number | undefined;
  readonly quick: boolean;
  readonly json: boolean;
  /** For `speech`: the folder of the clips. For it, `voice` and `triage`: the model's name or folder. */
  readonly clips?: string;
  readonly model?: string;
  /** For `voice` and `assistant`: a file of scripted callers or chats, in place of the repository's. */
  readonly input?: string;
  /** For `hospital`: records as a new site does, instead of in G.711. */
  readonly usesDefaults?: true;
  /** For the soak test `lifecycle`: a past release to install, such as 1.3. */
  readonly release?: string;
}

export class BenchUsageError extends Error {}

export const BENCH_USAGE =
  'Usage: npm run bench -- <name> [--trials N] [--quick] [--json] [--clips FOLDER] [--model MODEL] [--input FILE] [--defaults]   (soak: likewise, and [--release VERSION])';

const OPTIONS = {
  soak: { type: 'boolean' },
  trials: { type: 'string' },
  quick: { type: 'boolean' },
  json: { type: 'boolean' },
  clips: { type: 'string' },
  model: { type: 'string' },
  input: { type: 'string' },
  release: { type: 'string' },
  defaults: { type: 'boolean' },
} as const;

function parsed(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new BenchUsageError(error instanceof Error ? error.message : String(error));
  }
}

/**
 * Parses the command line.
 * @throws BenchUsageError for an unknown option or an invalid value.
 */
export function parseBenchArguments(args: readonly string[]): BenchArguments {
  const { values, positionals } = parsed(args);
  if (positionals.length > 1)
    throw new BenchUsageError(`expected one name, got ${String(positionals.length)}`);
  if (values.trials !== undefined && !/^[1-9]\d{0,5}$/.test(values.trials)) {
    throw new BenchUsageError(`--trials must be a positive integer, got "${values.trials}"`);
  }
  return {
    kind: values.soak === true ? 'soak' : 'bench',
    name: positionals[0],
    trials: values.trials === undefined ? undefined : Number(values.trials),
    quick: values.quick === true,
    json: values.json === true,
    ...(values.clips === undefined ? {} : { clips: values.clips }),
    ...(values.model === undefined ? {} : { model: values.model }),
    ...(values.input === undefined ? {} : { input: values.input }),
    ...(values.release === undefined ? {} : { release: values.release }),
    ...(values.defaults === true ? { usesDefaults: true } : {}),
  };
}
