/** Runs Schemathesis against the panel's OpenAPI document, with a real store and business process behind the routes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { ROLES } from '#cluster/schema/roles.js';
import { LEFT_OUT } from '#test/support/fuzz/requests.js';
import { HOST, tally } from '#test/support/fuzz/send.js';
import { isFault, openWholePanel } from '#test/support/fuzz/whole-panel.js';
import { SCHEMATHESIS } from '#test/support/interop/tools.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const EXAMPLES = process.env['WARDLINE_OPENAPI_EXAMPLES'] ?? '10';
/** 503 is correct, because call control does not run. The other server errors are found by `isFault`. */
const CHECKS = [
  'status_code_conformance',
  'content_type_conformance',
  'response_schema_conformance',
  'negative_data_rejection',
];

spec('the OpenAPI document', { deadlineMs: 280_000 }, (it) => {
  it('describes every response to the requests that Schemathesis generates, and none is an internal error', async (t) => {
    const panel = await openWholePanel(t, (await startRqlited(t)).client);
    const roles = ROLES.filter((role) => role !== 'wallBoard');
    let cookie = await panel.logIn(roles, ['reception']);
    const statuses: number[] = [];
    const faults = new Map<string, string>();
    panel.server.server.prependListener('request', ({ headers }) => (headers.cookie = cookie));
    panel.server.addHook('onSend', async ({ method, url, routeOptions, body }, { statusCode }, payload) => {
      statuses.push(statusCode);
      // Schemathesis learns the account's ID from a response, and may then revoke its sessions.
      if (url.startsWith('/api/accounts/')) cookie = await panel.logIn(roles, ['reception']);
      const cause = statusCode === 500 ? panel.logged.at(-1) : String(payload);
      if (isFault(statusCode, typeof payload === 'string' ? payload : ''))
        faults.set(
          `${method} ${String(routeOptions.url)}`,
          `${method} ${url} ${JSON.stringify(body ?? null).slice(0, 400)} ${String(cause?.slice(0, 500))}`,
        );
      return payload;
    });
    const url = await panel.server.listen({ host: HOST, port: 0 });
    t.defer(() => panel.server.close());
    const cwd = makeFolder(t);
    writeFileSync(`${cwd}/openapi.json`, JSON.stringify(panel.server.swagger()));
    // The default list of rejections lacks 413, which the panel sends for a body that is too large.
    writeFileSync(
      `${cwd}/schemathesis.toml`,
      'checks.negative_data_rejection.expected-statuses = ["4xx", "5xx"]',
    );
    const options = {
      url,
      header: 'x-wardline:1',
      checks: CHECKS.join(),
      phases: 'fuzzing',
      'max-examples': EXAMPLES,
      // Checking a PDF starts a signer process, which can outlast the default of 10 s on a busy machine.
      'request-timeout': 60,
      seed: t.rng.integer(0, 1e9),
      // Schemathesis cannot generate audio.
      'exclude-name-regex': `${LEFT_OUT}|^POST /api/prompts/`,
      'suppress-health-check': 'all',
      'generation-with-security-parameters': false,
      'generation-database': 'none',
      warnings: 'off',
    };
    const args = Object.entries(options).map(([name, value]) => `--${name}=${String(value)}`);
    const child = spawn(SCHEMATHESIS, ['run', 'openapi.json', '--no-shrink', '--no-color', ...args], {
      cwd,
      stdio: 'inherit',
    });
    t.defer(() => void child.kill());
    const [code] = (await once(child, 'exit')) as [number];
    const counts = tally(statuses);
    process.stdout.write(`  ${JSON.stringify(counts)}\n`);
    assert.is([...faults.values()].join('\n\n'), '');
    assert.ok((counts[401] ?? 0) < statuses.length / 10, 'the session has lasted');
    assert.is(code, 0, 'Schemathesis has reported failures');
    assert.ok((counts[200] ?? 0) > 100 && (counts[400] ?? 0) > 100);
  });
});
