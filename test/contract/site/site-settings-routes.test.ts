/** The routes for certificates and the hospital login, against the real settings service, slapd and oidc-provider. */
import { writeFile } from 'node:fs/promises';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { readSettings } from '#ops/membership/settings-files.js';
import { LdapDirectory } from '#web-admin/auth/ldap-directory.js';
import { readSignIn } from '#web-admin/auth/sign-in-settings.js';
import { describeAlarm } from '#web-admin/features/platform/alerts/model/alarm-text.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { resetStore } from '#test/support/business/business-node.js';
import { HospitalCa } from '#test/support/hospital-ca.js';
import { connector } from '#test/support/loopback-connector.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assertAuthenticatesUsers } from '#test/support/panel/directory-contract.js';
import { enterLdap, enterOidc } from '#test/support/panel/entered-sign-in.js';
import { FakeEnterpriseDirectory } from '#test/support/panel/fake-enterprise-directory.js';
import { openPanel, type OpenedPanel, type PanelSetup } from '#test/support/panel/open-panel.js';
import { en } from '#test/support/panel/panel-texts.js';
import { startSlapd } from '#test/support/panel/slapd.js';
import { PANEL_URL, startOidcProvider } from '#test/support/panel/test-oidc-provider.js';
import { HOST_NAME, openSettingsHosts } from '#test/support/settings-hosts.js';
import { leaveUnrestored } from '#test/support/panel/leave-unrestored.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const ASKED = 'PANEL_APPROVAL_REQUIRED';
const WITH_DIRECTORY = { providers: { settings: {}, directory: new FakeEnterpriseDirectory() } };
const log = openLog({ name: 'admin', destination: { write: () => undefined } });

async function open(t: TestContext, role: string, url: string, setup?: PanelSetup) {
  const [panel, hosts] = [await openPanel(setup), await openSettingsHosts(t)];
  hosts.serve(panel.answers);
  await panel.server.ready();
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
  /** Repeats a request that needs an approval once it has one. */
  const sendApproved = async (payload: object, host?: string): Promise<string> => {
    const result = await send(payload, host);
    if (result !== ASKED) return result;
    await approvePending(panel);
    return send(payload, host);
  };
  return { ...hosts, panel, headers, send, sendApproved };
}

/** Runs the job once, and returns the titles of its alarms. */
async function review({ tasks, live }: OpenedPanel): Promise<readonly string[]> {
  await tasks.find(({ name }) => name === 'site-settings')!.run();
  return (await live.snapshot()).alarms
    .filter(({ code }) => /^(siteSettings|certificateExpiring)/.test(code))
    .map((alarm) => describeAlarm({ params: {}, ...alarm }, en, String).title);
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
    const { panel, b, headers, send, sendApproved, settle } = await open(
      t,
      'securityAdministrator',
      '/api/sign-in/ldap',
    );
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
    ] as const)
      assert.is(await sendApproved({ ...body, ...change }), field, JSON.stringify(change));
    assert.ok(panel.store.entries.some(({ action }) => action === 'outboundRefused'));
    assert.is(await send({ ...body, groups: body.groups.with(1, { ...group, roles: ['auditor'] }) }), ASKED);
    assert.is(await send(body), 'done', 'a failed test leaves the approval usable');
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
    const { b, sendApproved: send, settle } = await open(t, 'securityAdministrator', '/api/sign-in/oidc');
    const { settings } = await startOidcProvider(t);
    const [body, files] = [enterOidc(settings), panelFiles(b.node).signIn];
    assert.is((await readSignIn(files, { oidc: settings }, log)).oidc, settings);
    assert.is(await send({ ...body, issuer: `${body.issuer}/other` }), 'issuer');
    assert.is(await send({ ...body, ca: undefined }), 'issuer');
    assert.is(await send({ ...body, secret: 'wrong' }), 'secret');
    assert.is(await send(body, 'unregistered.example'), 'clientId');
    assert.is(await send(body), 'done');
    await settle();
    assert.is((await readSignIn(files, {}, log)).oidc?.issuer, body.issuer);
    await writeFile(files.oidc, '{"issuer":');
    assert.is((await readSignIn(files, {}, log)).oidc, undefined);
  });

  it('keep the directory on which every security administrator depends', async (t) => {
    const { panel, send } = await open(t, 'securityAdministrator', '/api/sign-in/ldap', WITH_DIRECTORY);
    for (const account of panel.identity.options.cache.accounts)
      await panel.identity.replace({ ...account, origin: { from: 'ldap', subject: account.name } }, 'test');
    assert.is(await send(), 'SIGN_IN_NO_LOCAL_ADMINISTRATOR');
  });

  it('end the sessions of a provider that is turned off, here or in a file', async (t) => {
    for (const setup of [WITH_DIRECTORY, undefined]) {
      const { panel, send } = await open(t, 'securityAdministrator', '/api/sign-in/ldap', setup);
      const headers = panel.headers(await panel.logIn(['operations']));
      const ask = async () => (await panel.server.inject({ url: '/api/certificates', headers })).statusCode;
      const user = panel.identity.options.cache.accounts.find(({ roles }) => roles.includes('operations'))!;
      await panel.identity.replace({ ...user, origin: { from: 'ldap', subject: user.name } }, 'test');
      if (setup !== undefined) {
        assert.is(await ask(), 200);
        await send();
        await approvePending(panel);
        assert.is(await send(), 'done');
      }
      assert.is(await ask(), 401);
    }
  });

  it('raise alarms for a failed rollout, an expiry, and what a rebuilt site lacks', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const url = '/api/lost-settings';
    const { panel, a, faults, settle, headers, send } = await open(t, 'operations', `${url}/snmp`, {
      database,
    });
    const syslog = { host: 'logs.example', port: 6514, caCertificate: '' };
    const pem = new HospitalCa(makeFolder(t)).issueWithKey(HOST_NAME);
    const [{ expiresWallMs }] = (await a.change('chatCertificate', pem)) as [{ expiresWallMs: number }];
    await a.change('syslog', syslog);
    faults.set('b', 'failing').set('w', 'off');
    await settle();
    assert.equal(await review(panel), []);
    assert.equal(await review(panel), ['Machine B cannot apply a certificate, login or monitoring setting']);
    const late = await openPanel({ database, clock: new FakeClock({ wallMs: expiresWallMs - 1000 }) });
    await late.server.ready();
    late.answers.set('reviewSettings', a.service.handlers.reviewSettings);
    assert.equal(await review(late), ['The web chat certificate on node A expires in 0 days']);
    await a.change('snmp', {
      user: 'nms',
      authProtocol: 'SHA',
      authPassword: 'hush-hush',
      privacyPassword: 'hush-hush',
    });
    await a.change('ldap', null);
    await leaveUnrestored(panel);

    const rebuilt = await openSettingsHosts(t);
    rebuilt.serve(panel.answers);
    assert.equal(await review(panel), []);
    const title = 'These settings must be entered again: Web chat certificate';
    assert.equal(await review(panel), [`${title} / Syslog server / SNMP user`]);
    const { body } = await panel.server.inject({ url, headers });
    assert.match(body, /logs\.example.*nms/);
    assert.not.match(body, /hush|PRIVATE/);
    assert.is((await panel.server.inject({ method: 'DELETE', url: `${url}/ldap`, headers })).statusCode, 403);
    await rebuilt.a.change('syslog', syslog);
    assert.is(await send(), 'done');
    assert.equal(await review(panel), [title]);
  });
});
