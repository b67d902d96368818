import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { lazySerializer } from '#web-admin/http/lazy-compilers.js';

spec('reads of a page', { deadlineMs: 30_000 }, (it) => {
  it('go to the leader unless the client tolerates lag', async () => {
    const levels: string[] = [];
    const panel = await openPanel({
      database: {
        execute: async () => undefined,
        query: async ([sql], level) => {
          if (sql.includes('risk_events')) levels.push(level);
          return [];
        },
      },
    });
    const headers = panel.headers(await panel.logIn(['dutyManager']));
    for (const more of [{}, { 'x-wardline-read': 'replica' }])
      await panel.server.inject({ url: '/api/risk/events', headers: { ...headers, ...more } });
    assert.equal(levels, ['weak', 'none']);
  });

  it('may have an enumeration that may be null beside another union', () => {
    const schema = Type.Object({
      state: nullable(Type.Enum(['on'])),
      value: Type.Union([Type.Number(), Type.String()]),
    });
    const serialize = lazySerializer({ schema, method: 'GET', url: '/' });
    for (const state of ['on', null])
      assert.equal(JSON.parse(serialize({ state, value: 1 })), { state, value: 1 });
  });

  it('keep null, and omit undeclared fields of a value that may be null', () => {
    const schema = Type.Array(
      nullable(Type.Object({ count: nullable(Type.Integer()), tags: nullable(Type.Array(Type.String())) })),
    );
    const serialize = lazySerializer({ schema, method: 'GET', url: '/' });
    const rows = [null, { count: null, tags: null }, { count: 0, tags: ['a'] }];
    assert.equal(JSON.parse(serialize(rows.map((row) => row && { ...row, secret: 'x' }))), rows);
  });
});
