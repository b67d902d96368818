import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { scrapeExample } from '#test/support/panel/scrape-example.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const namesIn = (path: string): readonly string[] => [
  ...new Set(readFileSync(join(projectRoot, path), 'utf8').match(/\bwardline_\w+/g)),
];

spec('the metrics', (it) => {
  it('omit what is unknown, and match the dashboard, the rules and the documentation', async () => {
    const text = await scrapeExample();
    assert.match(text, /^wardline_calls_active 0$/m);
    assert.match(text, /^wardline_service_up\{service="calls"\} 1$/m);
    assert.not.match(text, /^wardline_(disk_free_bytes|raft_leader|rpo_seconds)/m);
    const served = [...text.matchAll(/^# TYPE (\w+)/gm)].map(([, name = '']) => name);
    const used = ['grafana-dashboard.json', 'alert-rules.yml'].flatMap((file) =>
      namesIn(`ops/monitoring/${file}`),
    );
    assert.ok(used.length > 20);
    assert.equal(
      used.filter((name) => !served.includes(name)),
      [],
    );
    assert.equal(namesIn('docs/integrator/monitoring.md').toSorted(), served.toSorted());
  });
});
