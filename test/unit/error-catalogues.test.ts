/** Checks all error catalogues together, and keeps docs/errors.md equal to them. After a change, run it and commit the page. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ErrorCatalogue, ErrorFactory } from '#cluster/base/errors.js';
import { renderErrorPage, type DefinedError } from '#test/support/error-page.js';
import { projectRoot, readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { isProductCode, select } from '#test/support/tidy/tidy-check.js';
import { ERRORS } from '#web-admin/manifests.js';

const PAGE = 'docs/errors.md';

async function importErrors([path, text]: [string, string]): Promise<DefinedError[]> {
  const errors: [string, ErrorFactory][] = [];
  for (const [, name = ''] of text.matchAll(/(\w+) = defineErrors\(/g)) {
    const exported = (await import(`#${path.replace(/\.ts$/, '.js')}`)) as Record<string, ErrorCatalogue>;
    assert.ok(name in exported, `${path} must export ${name}`);
    errors.push(...Object.entries(exported[name]!));
  }
  return errors.map(([code, { definition }]) => [code, definition]);
}

spec('the error catalogues', (it, before) => {
  const files = readProjectFiles();
  let errors: DefinedError[];

  before(async () => {
    errors = (await Promise.all(select(files, isProductCode).map(importErrors))).flat();
  });

  it('define each code once', () => {
    const codes = errors.map(([code]) => code);
    assert.equal(
      codes.filter((code, index) => codes.indexOf(code) !== index),
      [],
    );
  });

  it("are listed in a feature's manifest or in web-admin/error-catalogues.ts if the panel needs them", () => {
    const unlisted = errors.filter(
      ([code, { status, field, page }]) => (status ?? field ?? page) !== undefined && !ERRORS.has(code),
    );
    assert.equal(
      unlisted.map(([code]) => code),
      [],
    );
  });

  it(`are up to date in ${PAGE}`, () => {
    const expected = renderErrorPage(errors);
    const isCurrent = files.get(PAGE) === expected;
    if (!isCurrent) writeFileSync(join(projectRoot, PAGE), expected);
    assert.ok(isCurrent, `${PAGE} was out of date and has been rewritten: review and commit it`);
  });
});
