/** Checks, for every form in the API contract, that invalid input gets an error that names the field and the fix. */
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { ROLES } from '#cluster/schema/roles.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { CONTRACT } from '#test/support/panel/contract.js';

interface Schema {
  readonly properties?: Readonly<Record<string, object>>;
  readonly required?: readonly string[];
}

interface Answered {
  readonly error?: { readonly fields?: readonly { readonly path: string; readonly fix: string }[] };
}

const endpointOf = (key: ContractKey): Endpoint => CONTRACT[key];
/** Excludes node-to-node endpoints and file uploads, which have no form fields. */
const isForm = (key: ContractKey): boolean => {
  const { body, access, consumes } = endpointOf(key);
  return body !== undefined && consumes === undefined && access !== 'peer';
};

/** Returns a cookie that may call the endpoint: a password-only login or a full session, as required. */
async function logInFor(panel: OpenedPanel, key: ContractKey): Promise<string> {
  const session = await panel.logIn(ROLES);
  if (endpointOf(key).access !== 'twoFactor') return session;
  const payload = { name: 'someone-0', password: 'a long password' };
  const { cookies } = await panel.server.inject({
    method: 'POST',
    url: '/api/session',
    headers: panel.headers(),
    payload,
  });
  const second = cookies.find(({ value }) => value !== '');
  return `${second?.name ?? ''}=${second?.value ?? ''}`;
}

spec('request field validation', { deadlineMs: 60_000 }, (it, before) => {
  /** Invalid input changes nothing, so the forms share one panel. */
  let shared: OpenedPanel;
  before(async () => {
    shared = await openPanel();
  });

  for (const key of (Object.keys(CONTRACT) as ContractKey[]).filter(isForm))
    it(`${key}: names each invalid field and its fix`, async () => {
      const cookie = await logInFor(shared, key);
      const { properties = {}, required = [] } = endpointOf(key).body as Schema;
      const [method = '', path = ''] = key.split(' ');
      const fieldsOf = async (payload: object) => {
        const answer = await shared.server.inject({
          method: method as 'POST',
          url: path.replaceAll(/:\w+/g, '1'),
          payload,
          headers: shared.headers(cookie),
        });
        assert.is(answer.statusCode, 400, answer.body);
        return new Map(answer.json<Answered>().error?.fields?.map((one) => [one.path, one.fix]));
      };
      // Returns a value of the wrong type for the field.
      const wrongOf = (schema: object): unknown =>
        'type' in schema && schema.type === 'object' ? 'text' : {};
      const wrong = await fieldsOf(
        Object.fromEntries(Object.entries(properties).map(([name, schema]) => [name, wrongOf(schema)])),
      );
      const missing = await fieldsOf({
        unknown: 1,
        ...Object.fromEntries(required.map((name) => [name, null])),
      });
      const isHelpful = (fix = 'as described in the API reference'): boolean =>
        !fix.includes('as described in the API reference');
      for (const name of Object.keys(properties)) assert.ok(isHelpful(wrong.get(name)), `${name} is wrong`);
      for (const name of required)
        if (!('default' in (properties[name] ?? {})))
          assert.ok(isHelpful(missing.get(name)), `${name} is missing`);
      assert.is(missing.get('unknown'), 'Remove it.');
    });

  it('does not coerce body fields between strings, numbers, booleans and null', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['operations']));
    const pathsOf = async (url: string, payload: object): Promise<readonly string[]> => {
      const answer = await panel.server.inject({ method: 'POST', url, headers, payload });
      return answer.json<Answered>().error?.fields?.map(({ path }) => path) ?? [];
    };
    const search = { from: '0', to: 9, limit: '5', open: 'true', number: 139, department: null };
    assert.equal(await pathsOf('/api/calls/search', search), [
      'from',
      'number',
      'department',
      'open',
      'limit',
    ]);
    assert.equal(await pathsOf('/api/nodes/a/drain', { isDraining: 1 }), ['isDraining']);
  });

  it('parses numbers in path and query parameters', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['operations']));
    panel.answers.set('activateRouting', {});
    const statusOf = async (version: string, insteadOf: string): Promise<number> => {
      const url = `/api/routing/versions/${version}/activate?insteadOf=${insteadOf}`;
      return (await panel.server.inject({ method: 'POST', url, headers })).statusCode;
    };
    assert.is(await statusOf('3', '2'), 200);
    const { params } = panel.commands.find(({ method }) => method === 'activateRouting') ?? {};
    assert.equal([params?.['version'], params?.['insteadOf']], [3, 2]);
    for (const [version, insteadOf] of [
      ['1.5', '2'],
      ['3', ''],
      ['3', 'two'],
    ] as const)
      assert.is(await statusOf(version, insteadOf), 400, `${version} ${insteadOf}`);
  });

  it('names the field for errors that only the handler can detect', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['securityAdministrator']);
    const [taken] = panel.identity.options.cache.accounts;
    const payload = {
      name: taken?.name,
      displayName: 'x',
      password: 'a long password',
      roles: ['auditor'],
      departments: [],
    };
    const ask = async (body: object): Promise<readonly string[]> => {
      const headers = panel.headers(cookie);
      const answer = await panel.server.inject({
        method: 'POST',
        url: '/api/accounts',
        headers,
        payload: body,
      });
      return answer.json<Answered>().error?.fields?.map(({ path }) => path) ?? [];
    };
    assert.equal(await ask(payload), ['name']);
    const both = ['systemAdministrator', 'auditAdministrator'];
    assert.equal(await ask({ ...payload, name: 'new', roles: both }), ['roles']);
  });
});
