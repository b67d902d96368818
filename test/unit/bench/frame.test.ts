/** Tests the bench framework: the context that a benchmark receives, its deadlines, and when a run counts as failed. */
import { BenchUsageError, parseBenchArguments } from '#test/bench/bench-arguments.js';
import {
  planBench,
  QUICK_MS,
  runBench,
  runValidTrials,
  type Bench,
  type BenchContext,
  type BenchPlan,
} from '#test/bench/frame.js';
import { jsonLine, tableLines } from '#test/bench/report.js';
import { assert, spec } from '#test/support/spec.js';

function benchWith(run: (context: BenchContext) => Promise<void>, changes: Partial<Bench> = {}): Bench {
  const metrics = { startMs: { unit: 'ms', help: 'from the command to ready' } };
  return { name: 'sample', metrics, run, ...changes };
}

const PLAN: BenchPlan = { trials: 3, quick: false, abortAtMs: 5_000, giveUpAtMs: 6_000 };

function surroundings(output: string[] = [], stop = new AbortController().signal) {
  const startMs = performance.now();
  return { nowMs: () => performance.now() - startMs, log: (line: string) => output.push(line), stop };
}

function untilAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const onAbort = (): void => {
      reject(signal.reason as Error);
    };
    signal.addEventListener('abort', onAbort);
    if (signal.aborted) onAbort();
  });
}

spec('benchmark arguments', (it) => {
  it('are parsed into a name and options', () => {
    const given = parseBenchArguments(['lab', '--trials', '7', '--quick', '--json']);
    assert.equal(given, { kind: 'bench', name: 'lab', trials: 7, quick: true, json: true });
    assert.is(parseBenchArguments(['--soak', 'lab']).kind, 'soak');
    assert.is(parseBenchArguments([]).name, undefined);
  });

  it('are rejected when invalid', () => {
    assert.throws(() => parseBenchArguments(['lab', '--trails', '7']), BenchUsageError);
    assert.throws(() => parseBenchArguments(['lab', '--trials', '0']), /--trials must be a positive integer/);
    assert.throws(() => parseBenchArguments(['lab', 'calls']), /expected one name, got 2/);
  });
});

spec('the trials of a comparison', (it) => {
  /** A trial that is NaN throws. */
  const runWith = (...samples: number[]) => {
    const bench = benchWith((context) =>
      runValidTrials(context, async () => {
        context.add('startMs', samples.shift()!);
      }),
    );
    return runBench(bench, PLAN, { ...surroundings(), nowMs: () => 0 });
  };

  it('are repeated if they were disturbed, but only twice', async () => {
    const { figures, problems } = await runWith(1, NaN, 2, NaN, 3, 4);
    assert.equal([figures['startMs']?.n, figures['startMs']?.max, problems], [3, 3, []]);
    assert.match((await runWith(1, NaN, NaN, NaN, 2, 3)).problems.join(), 'is NaN');
  });
});

spec('benchmark plan', (it) => {
  const bench = benchWith(async () => {}, { trials: { full: 50, quick: 4 } });

  it('takes the trial count from the argument, otherwise from the benchmark', () => {
    const request = { kind: 'bench', trials: undefined, quick: false } as const;
    assert.is(planBench(bench, request).trials, 50);
    assert.is(planBench(bench, { ...request, quick: true }).trials, 4);
    assert.is(planBench(bench, { ...request, trials: 9 }).trials, 9);
  });

  it("keeps to the --quick time limit regardless of the benchmark's deadline", () => {
    const long = benchWith(async () => {}, { deadlineMs: 9_000_000 });
    const plan = planBench(long, { kind: 'soak', trials: undefined, quick: true });
    assert.ok(plan.giveUpAtMs < QUICK_MS);
    assert.ok(plan.abortAtMs < plan.giveUpAtMs);
  });

  it('gives a soak test more time than a benchmark', () => {
    const request = { trials: undefined, quick: false } as const;
    const plain = benchWith(async () => {});
    assert.ok(
      planBench(plain, { ...request, kind: 'soak' }).abortAtMs >
        planBench(plain, { ...request, kind: 'bench' }).abortAtMs,
    );
  });
});

spec('benchmark run', (it) => {
  it('passes the trial count to the benchmark and reports its samples', async () => {
    const bench = benchWith(async ({ trials, add }) => {
      for (let trial = 1; trial <= trials; trial += 1) add('startMs', trial);
    });
    const end = await runBench(bench, PLAN, surroundings());
    assert.equal(end.problems, []);
    assert.equal([end.figures['startMs']?.n, end.figures['startMs']?.max], [3, 3]);
  });

  it('announces quick mode', async () => {
    const output: string[] = [];
    const bench = benchWith(async ({ add }) => {
      add('startMs', 1);
    });
    await runBench(bench, planBench(bench, { kind: 'bench', trials: 3, quick: true }), surroundings(output));
    assert.match(output.join(), /quick: 3 trials, ends within 480 s/);
  });

  it('fails when a declared metric has no sample', async () => {
    const end = await runBench(
      benchWith(async () => {}),
      PLAN,
      surroundings(),
    );
    assert.equal(end.problems, ['no sample for the declared metric "startMs"']);
  });

  it("fails with the benchmark's error and keeps the samples so far", async () => {
    const bench = benchWith(async ({ add }) => {
      add('startMs', 1);
      throw new Error('node b never came back');
    });
    const end = await runBench(bench, PLAN, surroundings());
    assert.match(end.problems.join(), 'node b never came back');
    assert.is(end.figures['startMs']?.n, 1);
  });

  it('aborts the signal at the deadline and accepts fewer trials', async () => {
    const output: string[] = [];
    const bench = benchWith(async ({ add, signal, remainingMs }) => {
      add('startMs', remainingMs());
      await untilAborted(signal);
    });
    const end = await runBench(bench, { ...PLAN, abortAtMs: 40 }, surroundings(output));
    assert.equal(end.problems, []);
    const remaining = end.figures['startMs']?.max ?? NaN;
    assert.ok(remaining > 0 && remaining <= 40);
    assert.match(output.join(), 'fewer trials');
  });

  it('abandons a benchmark that does not return', async () => {
    const bench = benchWith(async ({ add }) => {
      add('startMs', 1);
      await new Promise(() => {});
    });
    const end = await runBench(bench, { ...PLAN, abortAtMs: 20, giveUpAtMs: 40 }, surroundings());
    assert.match(end.problems.join(), 'did not return after its time limit');
  });

  it('fails when it is stopped', async () => {
    const stop = new AbortController();
    const bench = benchWith(async ({ add, signal }) => {
      add('startMs', 1);
      stop.abort(new Error('stopped by SIGINT'));
      await untilAborted(signal);
    });
    const end = await runBench(bench, PLAN, surroundings([], stop.signal));
    assert.equal(end.problems, ['it was stopped']);
  });
});

spec('stopped benchmark run', (it) => {
  it('is abandoned long before its deadline when the benchmark does not react', async () => {
    const stop = new AbortController();
    const bench = benchWith(async ({ add }) => {
      add('startMs', 1);
      stop.abort(new Error('stopped by SIGINT'));
      await new Promise(() => {});
    });
    const plan = { ...PLAN, abortAtMs: 60_000, giveUpAtMs: 60_050 };
    const end = await runBench(bench, plan, surroundings([], stop.signal));
    assert.match(end.problems.join(), /did not return[^]*it was stopped/);
  });
});

spec('benchmark report', (it) => {
  const figures = { startMs: { unit: 'ms', n: 2, min: 4, median: 4, p95: 900, p99: 900, max: 900 } };

  it('is one JSON object on one line', () => {
    const line = jsonLine('lab', true, figures);
    assert.not.match(line, '\n');
    assert.equal(JSON.parse(line), { name: 'lab', quick: true, figures });
  });

  it('is a table with a description of each metric', () => {
    const lines = tableLines(figures, { startMs: { unit: 'ms', help: 'from the command to ready' } });
    assert.equal(lines, [
      'metric   n  min  median  p95  p99  max  unit',
      'startMs  2    4       4  900  900  900  ms',
      '',
      '  startMs: from the command to ready',
    ]);
  });
});
