/** Bad input into any form: the answer names the field and says what to write instead. Made of the contract. */
import { CONTRACT, type ContractKey } from '../../../../web-admin/http/contract.js';
import type { Endpoint } from '../../../../web-admin/http/endpoint.js';
import { ROLES } from '../../../../firmware-config/schema/roles.js';
import { openPanel, type OpenedPanel } from '../../../support/panel/open-panel.js';
import { assert, spec } from '../../../support/spec.js';

interface Schema {
  readonly properties?: Readonly<Record<string, object>>;
  readonly required?: readonly string[];
}

interface Answered {
  readonly error?: { readonly fields?: readonly { readonly path: string; readonly fix: string }[] };
}

const endpointOf = (key: ContractKey): Endpoint => CONTRACT[key];
/** Other nodes send no forms, and a file has no fields. */
const isForm = (key: ContractKey): boolean => {
  const { body, access, consumes } = endpointOf(key);
  return body !== undefined && consumes === undefined && access !== 'peer';
};

/** The cookie of somebody who may send the form: behind the password, or behind both steps. */
async function logInFor(panel: OpenedPanel, key: ContractKey): Promise<string> {
  const session = await panel.logIn(ROLES);
  if (endpointOf(key).access !== 'second') return session;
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

spec('the fields of every form', { deadlineMs: 60_000 }, (it) => {
  for (const key of (Object.keys(CONTRACT) as ContractKey[]).filter(isForm))
    it(`${key}: each wrong one is named with its fix`, async () => {
      const panel = await openPanel();
      const cookie = await logInFor(panel, key);
      const { properties = {}, required = [] } = endpointOf(key).body as Schema;
      const [method = '', path = ''] = key.split(' ');
      const fieldsOf = async (payload: object) => {
        const answer = await panel.server.inject({
          method: method as 'POST',
          url: path.replaceAll(/:\w+/g, '1'),
          payload,
          headers: panel.headers(cookie),
        });
        assert.is(answer.statusCode, 400, answer.body);
        return new Map(answer.json<Answered>().error?.fields?.map((one) => [one.path, one.fix]));
      };
      // Of a type that the field does not have.
      const wrongOf = (schema: object): unknown =>
        'type' in schema && schema.type === 'object' ? 'text' : {};
      const wrong = await fieldsOf(
        Object.fromEntries(Object.entries(properties).map(([name, schema]) => [name, wrongOf(schema)])),
      );
      const missing = await fieldsOf({
        unknown: 1,
        ...Object.fromEntries(required.map((name) => [name, null])),
      });
      const isHelpful = (fix = 'as the description of the interface says'): boolean =>
        !fix.includes('as the description of the interface says');
      for (const name of Object.keys(properties)) assert.ok(isHelpful(wrong.get(name)), `${name} is wrong`);
      for (const name of required)
        if (!('default' in (properties[name] ?? {})))
          assert.ok(isHelpful(missing.get(name)), `${name} is missing`);
      assert.is(missing.get('unknown'), 'Remove it.');
    });

  it('are not made to fit: text is no number, no yes or no, and nothing is not left out', async () => {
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

  it('of an address are text, and numbers all the same', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['operations']));
    panel.answers.set('activateRouting', {});
    const statusOf = async (version: string, insteadOf: string): Promise<number> => {
      const url = `/api/routing/versions/${version}/activate?insteadOf=${insteadOf}`;
      return (await panel.server.inject({ method: 'POST', url, headers })).statusCode;
    };
    assert.is(await statusOf('3', '2'), 200);
    const { params } = panel.orders.find(({ method }) => method === 'activateRouting') ?? {};
    assert.equal([params?.['version'], params?.['insteadOf']], [3, 2]);
    for (const [version, insteadOf] of [
      ['1.5', '2'],
      ['3', ''],
      ['3', 'two'],
    ] as const)
      assert.is(await statusOf(version, insteadOf), 400, `${version} ${insteadOf}`);
  });

  it('are named as well when only the server knows what is wrong', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['securityAdministrator']);
    const [taken] = panel.identity.options.book.accounts;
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
