/** Checks the metrics, the alert rules and the dashboard's queries with Prometheus's promtool. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROMTOOL } from '#test/support/interop/tools.js';
import { scrapeExample } from '#test/support/panel/scrape-example.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const RULES = join(projectRoot, 'ops/monitoring/alert-rules.yml');

function promtool(args: readonly string[], input = ''): void {
  const { status, stdout, stderr } = spawnSync(PROMTOOL, args, { input, encoding: 'utf8' });
  assert.is(status, 0, stdout + stderr);
}

/** JSON is valid YAML. */
function writeYaml(t: TestContext, content: object): string {
  const path = join(makeFolder(t), 'input.yml');
  writeFileSync(path, JSON.stringify(content));
  return path;
}

spec('monitoring with Prometheus', { deadlineMs: 60_000 }, (it) => {
  it('accepts the metrics', async () => {
    promtool(['check', 'metrics'], await scrapeExample());
  });

  it("parses the dashboard's queries", (t) => {
    const text = readFileSync(join(projectRoot, 'ops/monitoring/grafana-dashboard.json'), 'utf8');
    const { panels } = JSON.parse(text) as { panels: { targets: { expr: string }[] }[] };
    const rules = panels
      .flatMap(({ targets }) => targets)
      .map(({ expr }, index) => ({ record: `query${String(index)}`, expr }));
    promtool(['check', 'rules', writeYaml(t, { groups: [{ name: 'dashboard', rules }] })]);
  });

  it('fires one alert for what several nodes report, and none for a healthy node', (t) => {
    const seriesOf = (instance: string, leader: number) =>
      Object.entries({
        'up{': 1,
        'wardline_node_info{': 1,
        'wardline_raft_leader{': leader,
        'wardline_service_up{service="calls",': 1,
        'wardline_alarms{code="allTrunksDown",severity="critical",': 1,
        'wardline_rpo_seconds{data="store",': 45,
        'wardline_rpo_seconds{data="recordings",': 2,
      }).map(([start, value]) => ({
        series: `${start}job="wardline",instance="${instance}"}`,
        values: `${String(value)}+0x20`,
      }));
    const firing = ['WardlineCriticalAlarm', 'WardlineStoreRpoHigh'];
    const test = {
      interval: '1m',
      input_series: [...seriesOf('a', 1), ...seriesOf('b', 0)],
      promql_expr_test: [
        {
          expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
          eval_time: '15m',
          exp_samples: firing.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
        },
      ],
    };
    promtool(['check', 'rules', RULES]);
    promtool(['test', 'rules', writeYaml(t, { rule_files: [RULES], tests: [test] })]);
  });
});
