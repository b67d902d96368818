import { panelWith } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

async function send(url: string, payload: object, roles = ['dutyManager']): Promise<number> {
  const panel = await panelWith(url.split('/')[2]!)();
  const headers = panel.headers(roles.length === 0 ? undefined : await panel.logIn(roles));
  return (await panel.server.inject({ method: 'POST', url, headers, payload })).statusCode;
}

spec("a request's size", (it) => {
  it('is no reason to refuse a clinic map with as many clinics as it may have', async () => {
    const clinics = Array.from({ length: 2000 }, (_, at) => ({
      code: `K${at}`,
      name: `心血管内科专家门诊${at}`,
      departments: ['reception'],
    }));
    assert.is.not(await send('/api/clinic-map', { version: 0, allClinics: [], clinics }), 413);
    assert.is(await send('/api/clinic-map', { padding: 'x'.repeat(3_000_000) }), 413);
  });

  it('stays small before the login', async () => {
    assert.is(await send('/api/session', { name: 'li', password: 'x'.repeat(40_000) }, []), 413);
  });
});
