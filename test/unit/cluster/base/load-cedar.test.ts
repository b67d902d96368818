import { execFileSync } from 'node:child_process';
import { assert, spec } from '#test/support/spec.js';

/** Forces what otherwise happens by chance in a busy panel. Cedar calls `toJSON` from its WebAssembly. */
const SCRIPT = `
  import { loadCedar } from ${JSON.stringify(import.meta.resolve('#cluster/base/load-cedar.js'))};
  const { checkParsePolicySet: check } = await loadCedar();
  const policies = { toJSON() { %DeoptimizeFunction(check); return {}; } };
  %PrepareFunctionForOptimization(check);
  check({});
  check({});
  %OptimizeFunctionOnNextCall(check);
  check({});
  console.log(check(policies).type);`;

spec('loadCedar', { deadlineMs: 30_000 }, (it) => {
  it('returns an engine that survives being deoptimised during a call', () => {
    const args = ['--allow-natives-syntax', '--input-type=module', '--eval', SCRIPT];
    assert.is(execFileSync(process.execPath, args, { encoding: 'utf8' }), 'success\n');
  });
});
