/** The routes for certificates and the hospital login, against the real settings service, slapd and oidc-provider. */
import { writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { readSettings } from '#ops/settings/settings-files.js';
import { LdapDirectory } from '#web-admin/auth/ldap-directory.js';
import { readSignIn } from '#web-admin/auth/sign-in-settings.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { HospitalCa } from '#test/support/hospital-ca.js';
import { connector } from '#test/support/loopback-connector.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assertAuthenticatesUsers } from '#test/support/panel/directory-contract.js';
import { enterLdap, enterOidc } from '#test/support/panel/entered-sign-in.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { startSlapd } from '#test/support/panel/slapd.js';
import { PANEL_URL, startOidcProvider } from '#test/support/panel/test-oidc-provider.js';
import { HOST_NAME, openSettingsHosts } from '#test/support/settings-hosts.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const ASKED = 'PANEL_APPROVAL_REQUIRED';
const log = openLog({ name: 'admin', destination: { write: () => undefined } });

async function open(t: TestContext, role: string, url: string) {
  const [panel, hosts] = [await openPanel(), await openSettingsHosts(t)];
  hosts.serve(panel.answers);
  const headers = panel.headers(await panel.logIn([role]));
  /** Sends a PUT or else a DELETE, and returns the refused field, the error's code or `done`. */
  const send = async (payload?: object, host = new URL(PANEL_URL).host): Promise<string> => {
    const method = payload === undefined ? 'DELETE' : 'PUT';
    const response = await panel.server.inject({
      method,
      url,
      headers: { ...headers, host },
      ...(payload && { payload }),
    });
    const { error } = response.json<{ error?: ErrorBody }>();
    return error?.fields?.[0]?.path ?? error?.code ?? 'done';
  };
  return { ...hosts, panel, headers, send };
}

spec('site-wide settings in the panel', { deadlineMs: 60_000 }, (it) => {
  it('install only the approved certificate, for the approved use', async (t) => {
    const { panel, a, send } = await open(t, 'operations', '/api/certificates');
    const ca = new HospitalCa(makeFolder(t));
    const body = { use: 'panelCertificate', pem: ca.issueWithKey(HOST_NAME) };
    assert.is(await send({ ...body, pem: ca.root }), 'pem');
    assert.is(await send(body), ASKED);
    await approvePending(panel);
    assert.is(await send({ ...body, pem: ca.issueWithKey(HOST_NAME) }), ASKED);
    assert.is(await send({ ...body, use: 'chatCertificate' }), ASKED);
    assert.equal(await readSettings(a.node), {});
    assert.is(await send(body), 'done');
    assert.ok(panel.store.entries.some(({ action }) => action === 'tlsCertificateInstalled'));
  });

  it('refuse a host name that leads elsewhere', async (t) => {
    const { send } = await open(t, 'operations', '/api/host-name');
    assert.is(await send({ hostName: 'localhost' }), 'hostName');
  });

  it('test a directory, and then let its users log in on the other node', async (t) => {
    const { panel, b, headers, send, settle } = await open(t, 'securityAdministrator', '/api/sign-in/ldap');
    const { settings } = await startSlapd(t);
    const body = enterLdap(settings);
    const group = body.groups[1]!;
    for (const [change, field] of [
      [{ secret: 'wrong' }, 'secret'],
      [{ ca: undefined }, 'servers'],
      [{ ca: 'text' }, 'ca'],
      [{ servers: [...body.servers, 'ldaps://127.0.0.1:1'] }, 'servers'],
      [{ servers: ['ldaps://127.0.0.2'] }, 'servers'],
      [{ userBaseDn: 'ou=none,dc=hospital,dc=example' }, 'userBaseDn'],
      [{ groups: [group, { ...group, group: 'cn=none,dc=hospital,dc=example' }] }, 'groups.1.group'],
      [{ groups: [{ ...group, roles: ['dutyManager'] }] }, 'groups.0.roles.0'],
      [{ nameAttribute: 'mail' }, 'testUser'],
      [{ testUser: 'zhao' }, 'testUser'],
      [{}, ASKED],
    ] as const)
      assert.is(await send({ ...body, ...change }), field, JSON.stringify(change));
    assert.ok(panel.store.entries.some(({ action }) => action === 'outboundRefused'));
    await approvePending(panel);
    assert.is(await send({ ...body, groups: body.groups.with(1, { ...group, roles: ['auditor'] }) }), ASKED);
    assert.is(await send(body), 'done');
    await settle();
    const files = panelFiles(b.node).signIn;
    const { ldap } = await readSignIn(files, {}, log);
    await assertAuthenticatesUsers(
      new LdapDirectory({ settings: ldap!, connector, clock: new RealClock(), log }),
    );
    const shown = (await panel.server.inject({ url: '/api/sign-in', headers })).body;
    assert.match(shown, body.readerDn);
    assert.not.match(shown + JSON.stringify(panel.store.entries), body.secret);

    assert.is(await send(), ASKED);
    await approvePending(panel);
    assert.is(await send(), 'done');
    await settle();
    assert.is((await readSignIn(files, { ldap: settings }, log)).ldap, undefined);
  });

  it('test an OpenID provider, and start without one whose file is damaged', async (t) => {
    const { panel, b, send, settle } = await open(t, 'securityAdministrator', '/api/sign-in/oidc');
    const { settings } = await startOidcProvider(t);
    const [body, files] = [enterOidc(settings), panelFiles(b.node).signIn];
    assert.is((await readSignIn(files, { oidc: settings }, log)).oidc, settings);
    assert.is(await send({ ...body, issuer: `${body.issuer}/other` }), 'issuer');
    assert.is(await send({ ...body, ca: undefined }), 'issuer');
    assert.is(await send({ ...body, secret: 'wrong' }), 'secret');
    assert.is(await send(body, 'unregistered.example'), 'clientId');
    assert.is(await send(body), ASKED);
    await approvePending(panel);
    assert.is(await send(body), 'done');
    await settle();
    assert.is((await readSignIn(files, {}, log)).oidc?.issuer, body.issuer);
    await writeFile(files.oidc, '{"issuer":');
    assert.is((await readSignIn(files, {}, log)).oidc, undefined);
  });

  it('keep the directory on which every security administrator depends', async (t) => {
    const { panel, send } = await open(t, 'securityAdministrator', '/api/sign-in/ldap');
    for (const account of panel.identity.options.cache.accounts)
      await panel.identity.replace({ ...account, origin: { from: 'ldap', subject: account.name } }, 'test');
    assert.is(await send(), 'SIGN_IN_NO_LOCAL_ADMINISTRATOR');
  });
});
