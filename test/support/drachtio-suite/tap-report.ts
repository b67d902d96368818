/** Parses the Test Anything Protocol output of one suite file. Pure. */

export interface TapReport {
  readonly passed: number;
  /** The name and diagnostics of each failed assertion. */
  readonly failures: readonly string[];
  /** Whether the plan was printed, which means that every test finished. */
  readonly isComplete: boolean;
}

/** Returns the diagnostic lines that follow a result. */
function reasonAfter(lines: readonly string[], index: number): string {
  const rest = lines.slice(index + 1);
  const end = rest.findIndex((line) => !line.startsWith('  '));
  return rest.slice(0, end < 0 ? rest.length : end).join('\n');
}

export function parseTap(output: string): TapReport {
  const lines = output.split('\n');
  const failures = lines.flatMap((line, index) => {
    const name = /^not ok \d+ (.*)$/.exec(line)?.[1];
    return name === undefined ? [] : [`${name}\n${reasonAfter(lines, index)}`.trimEnd()];
  });
  const passed = lines.filter((line) => /^ok \d+ /.test(line)).length;
  const plan = lines.map((line) => /^1\.\.(\d+)$/.exec(line)?.[1]).find((count) => count !== undefined);
  return { passed, failures, isComplete: Number(plan ?? NaN) === passed + failures.length };
}
