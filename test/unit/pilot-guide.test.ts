/** test/interop/pbx.test.ts runs the files in docs/administrator/pilot. This checks that the guide shows the same text. */
import { readdirSync, readFileSync } from 'node:fs';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const FOLDER = `${projectRoot}/docs/administrator`;
const read = (name: string): string => readFileSync(`${FOLDER}/${name}`, 'utf8');

spec('the pilot guide', (it) => {
  for (const page of ['pilot.md', 'pilot.zh-CN.md'])
    it(`shows exactly the tested files in ${page}`, () => {
      const shown = [...read(page).matchAll(/^```(?:ini|csv)\n(.*?)^```/gms)].map(([, text]) => text);
      const files = readdirSync(`${FOLDER}/pilot`).map((name) => read(`pilot/${name}`));
      assert.equal(shown.toSorted(), files.toSorted());
    });
});
