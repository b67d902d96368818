import { readdirSync, readFileSync } from 'node:fs';
import { parseSync, Visitor } from 'rolldown/utils';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const PROGRAMS = `${projectRoot}/artefacts/programs`;
const NULL_SPREAD = '...null, ';

spec('the bundled programs', { deadlineMs: 60_000 }, (it) => {
  it('have a null spread in each object literal that began with a spread, and nowhere else', () => {
    const names = readdirSync(PROGRAMS).filter((name) => name.endsWith('.js') && name !== 'chat-widget.js');
    assert.ok(names.includes('calls.js'));
    for (const name of names) {
      const code = readFileSync(`${PROGRAMS}/${name}`, 'utf8');
      const beginnings: string[] = [];
      new Visitor({
        ObjectExpression({ properties: [first, second] }) {
          if (first?.type === 'SpreadElement' && second !== undefined)
            beginnings.push(code.slice(first.start, first.start + 80));
        },
      }).visit(parseSync(name, code).program);
      assert.equal(
        beginnings.filter((text) => !text.startsWith(NULL_SPREAD)),
        [],
        name,
      );
      assert.is(code.split(NULL_SPREAD).length - 1, beginnings.length, name);
    }
  });

  it("prepare no fetch adapter for the store's client at the start", () => {
    const code = readFileSync(`${PROGRAMS}/calls.js`, 'utf8');
    assert.ok(
      code.includes('const getFetch ='),
      'axios has changed: review lazyFetch in rolldown.config.mjs',
    );
    assert.not.ok(/^\s*getFetch\(\);$/m.test(code));
  });
});
