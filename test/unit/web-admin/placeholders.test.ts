/** A placeholder without a value renders as empty text, which no other test notices. */
import ts from 'typescript';
import type { TextKey } from '#web-admin/ui/messages.js';
import { readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { en } from '#test/support/panel/panel-texts.js';

interface TextCall {
  readonly key: TextKey;
  readonly params: readonly (string | undefined)[];
}

/** Finds the calls `t('key')` and `t('key', { ... })`. Calls with a computed key or parameter object are not checked. */
function findTextCalls(node: ts.Node): TextCall[] {
  const nested: TextCall[] = [];
  node.forEachChild((child) => void nested.push(...findTextCalls(child)));
  if (!ts.isCallExpression(node) || node.expression.getText() !== 't') return nested;
  const [key, params] = node.arguments;
  if (key === undefined || !ts.isStringLiteral(key)) return nested;
  if (params !== undefined && !ts.isObjectLiteralExpression(params)) return nested;
  const names = params?.properties.map(({ name }) => name?.getText()) ?? [];
  return [...nested, { key: key.text as TextKey, params: names }];
}

spec('placeholders in panel text', (it) => {
  it('get a value at every call with a literal key', () => {
    const calls = [...readProjectFiles()]
      .filter(([path]) => /^web-admin\/.*\.tsx$/.test(path))
      .flatMap(([path, text]) =>
        findTextCalls(ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true)),
      );
    const missing = calls.flatMap(({ key, params }) =>
      [...en[key].matchAll(/\{(\w+)\}/g)]
        .filter(([, name]) => !params.includes(name))
        .map(([placeholder]) => `${key}: ${placeholder}`),
    );
    assert.ok(calls.length > 100, `only ${String(calls.length)} calls were found`);
    assert.equal(missing, []);
  });
});
