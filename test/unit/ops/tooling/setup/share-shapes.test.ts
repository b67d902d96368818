import { execFileSync } from 'node:child_process';
import { transformSync } from 'rolldown/utils';
import { shareShapes } from '#ops/tooling/setup/share-shapes.mjs';
import { assert, spec } from '#test/support/spec.js';

/** Prints the code as the bundler does, and returns the result on one line. */
function shared(code: string): string {
  return shareShapes(transformSync('example.js', code).code).replaceAll(/\s+/g, ' ').trim();
}

spec('object literals that begin with a spread', (it) => {
  it('get a leading null spread, also when nested or after Chinese text', () => {
    assert.is(
      shared('f("胸痛😀", { ...{ ...a, b }, c });'),
      'f("胸痛😀", { ...null, ...{ ...null, ...a, b }, c });',
    );
  });

  it('are the only code changed, unlike plain copies, arrays, patterns and strings', () => {
    const code = 'const { a, ...b } = f({ ...c }, { d, ...e }, [...g, h], "{ ...i, j }", {});';
    assert.is(shared(code), code);
  });

  it('share one hidden class afterwards and keep their content', () => {
    const program = `${shared('const make = (some) => ({ ...some, b: 2 });')}
      const [one, other] = Array.from({ length: 100 }, () => make({ a: 1 })).slice(-2);
      JSON.stringify([%HaveSameMap(one, other), one])`;
    const output = execFileSync(process.execPath, ['--allow-natives-syntax', '--print', program]);
    assert.equal(JSON.parse(String(output)), [true, { a: 1, b: 2 }]);
  });
});
