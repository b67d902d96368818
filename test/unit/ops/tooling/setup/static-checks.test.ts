import { runChecks } from '#ops/tooling/setup/static-checks.mjs';
import { assert, spec } from '#test/support/spec.js';

/** Runs checks that each take 1.5 s and exit with the given code. */
async function run(codes: Readonly<Record<string, number>>): Promise<{ code: number; lines: string[] }> {
  let nowMs = 0;
  const lines: string[] = [];
  const checks = Object.entries(codes).map(([name, code]) => {
    const check = async () => {
      nowMs += 1500;
      return { code, output: `output of ${name}` };
    };
    return [name, check] as const;
  });
  const terminal = { nowMs: () => nowMs, print: (line: string) => lines.push(line.trim()) };
  return { code: await runChecks(Object.fromEntries(checks), terminal), lines };
}

spec('static checks', (it) => {
  it('pass when every tool does', async () => {
    assert.equal(await run({ lint: 0 }), {
      code: 0,
      lines: ['1.5 s  lint: clean', '1.5 s  static checks passed'],
    });
  });

  it('continue after a failure, and report each failure with its output', async () => {
    assert.equal(await run({ format: 1, types: 0, lint: 127 }), {
      code: 1,
      lines: [
        '1.5 s  format: FAILED\noutput of format',
        '1.5 s  types: clean',
        '1.5 s  lint: FAILED\noutput of lint',
        '4.5 s  static checks failed: format, lint',
      ],
    });
  });
});
