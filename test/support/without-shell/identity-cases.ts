/** The host name, the hospital's certificates, LDAP and OpenID Connect. */
import { X509Certificate } from 'node:crypto';
import type { EngineConfig } from '#appliance/sip-engine/config/engine-config.js';
import { ENGINE_USER } from '#firmware-config/services/plan-telephony.js';
import { ROUTER_ADDRESS } from '../containers/container-site.js';
import { MachineConsole } from '../containers/machine-console.js';
import { ANSWERS, Operator, PANEL_URL, SLOW } from '../containers/operator.js';
import { HospitalCa } from '../hospital-ca.js';
import { enterLdap, enterOidc } from '../panel/entered-sign-in.js';
import { startSlapd } from '../panel/slapd.js';
import { startOidcProvider } from '../panel/test-oidc-provider.js';
import { assert, assertRejects, type Define } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { notYet, waitFor } from '../wait.js';
import type { AppliancePair } from './appliance-pair.js';

const NAME = 'calls.hospital.example';
const ADDRESSES = ['10.77.0.11', '10.77.0.12'];
const PORTS = { panelCertificate: 8443, sipCertificate: 5061 };

export function identityCases(it: Define, get: () => AppliancePair): void {
  /** Makes a change with two people, and waits until both nodes have applied it. */
  async function change(
    view: 'GET /api/certificates' | 'GET /api/sign-in',
    request: () => Promise<unknown>,
    { isApproved = false } = {},
  ): Promise<void> {
    await (isApproved ? request() : get().approved(request));
    const isLive = async () => {
      const { waiting } = (await get().operator.call(view)).rollout;
      return waiting.length === 0 || notYet(waiting);
    };
    await waitFor('the setting is in effect', isLive, SLOW);
  }

  async function fetchCertificate(
    address: string,
    port: number,
    ...options: string[]
  ): Promise<X509Certificate> {
    const target = ['-connect', `${address}:${String(port)}`];
    return new X509Certificate(await get().site.runInRouter(['openssl', 's_client', ...target, ...options]));
  }

  const readCallPids = () => get().b.run('systemctl show -p MainPID wardline-sip-engine wardline-calls');

  /** Returns a browser without a session, at node b. */
  async function visitPartner(): Promise<Operator> {
    const visitor = new Operator(get().site, '', 'visitor');
    await visitor.call('GET /api/session');
    return visitor.connectTo('10.77.0.2');
  }

  it('sets the host name once it leads to the site, without restarting telephony', async () => {
    const { a, operator } = get();
    const pids = await readCallPids();
    const put = () => operator.call('PUT /api/host-name', { hostName: NAME });
    await assertRejects(put(), /does not lead to this site/);
    await a.run(`echo ${ANSWERS.serviceAddress} ${NAME} >> /etc/hosts`);
    await change('GET /api/certificates', put);
    for (const address of ADDRESSES)
      assert.is((await fetchCertificate(address, PORTS.panelCertificate)).checkHost(NAME), NAME);
    assert.is(await readCallPids(), pids);
  });

  it('requests, installs and renews the certificate of the panel and of SIP', async (t) => {
    const { operator } = get();
    const [ca, pids] = [new HospitalCa(makeFolder(t)), await readCallPids()];
    const verify = ['-CAfile', ca.rootFile, '-verify_return_error', '-verify_hostname', NAME];
    for (const days of [90, 365]) {
      const { request } = await operator.call('POST /api/certificates/requests', {
        names: [NAME],
        hasAddresses: true,
      });
      const leaf = ca.sign(request, { days });
      for (const [use, port] of Object.entries(PORTS)) {
        const put = (pem: string) => operator.call('PUT /api/certificates', { use, pem });
        await assertRejects(put(leaf), /chain is incomplete/);
        await change('GET /api/certificates', () => put(leaf + ca.issuing + ca.root));
        for (const address of ADDRESSES)
          assert.is(
            (await fetchCertificate(address, port, ...verify, '-verify_ip', address)).toString(),
            leaf,
          );
      }
    }
    assert.is(await readCallPids(), pids);
    await waitFor(
      'the panels trust each other again',
      () => operator.call('GET /api/network/:hostId', undefined, 'b'),
      SLOW,
    );
  });

  it("removes the panel's certificate at the console of the other node", async (t) => {
    const terminal = await MachineConsole.openOnDebian(t, get().b);
    await terminal.choose('Maintenance');
    await terminal.choose("Remove the panel's certificate");
    await terminal.answer(/Continue\?/, 'yes');
    for (const address of ADDRESSES) {
      const isSelfSigned = async () =>
        (await fetchCertificate(address, PORTS.panelCertificate)).issuer === 'CN=Wardline';
      await waitFor('the certificate is self-signed', isSelfSigned, SLOW);
    }
  });

  it("gives a carrier's CA to the SIP engine, which keeps running", async (t) => {
    const { b, operator } = get();
    const [{ root: pem }, pids] = [new HospitalCa(makeFolder(t)), await readCallPids()];
    await change('GET /api/certificates', () =>
      operator.call('PUT /api/certificates', { use: 'carrierCas', pem }),
    );
    const { tls } = JSON.parse(await b.run('cat /etc/wardline/sip-engine.json')) as EngineConfig;
    assert.is(await b.run(`runuser -u ${ENGINE_USER} cat ${tls?.extraCaFile ?? ''}`), pem);
    assert.is(await readCallPids(), pids);
  });

  it("installs and removes web chat's certificate", async (t) => {
    const { b, operator } = get();
    const [use, pem] = [
      'chatCertificate',
      new HospitalCa(makeFolder(t)).issueWithKey('chat.hospital.example'),
    ];
    const readIssuer = async () =>
      new X509Certificate(await b.run('cat /run/wardline/public/certificate.pem')).issuer;
    await change('GET /api/certificates', () => operator.call('PUT /api/certificates', { use, pem }));
    assert.is(await readIssuer(), 'CN=issuing');
    await change('GET /api/certificates', () =>
      operator.call('DELETE /api/certificates/:use', undefined, use),
    );
    assert.is(await readIssuer(), 'CN=Wardline');
  });

  it('connects a directory, and admits local accounts while it is down', async (t) => {
    const { site, operator } = get();
    const { settings, kill } = await startSlapd(t, undefined, ROUTER_ADDRESS);
    const server = site.publish(t, Number(new URL(settings.servers[0]!).port)).replace('http', 'ldaps');
    const body = { ...enterLdap(settings), servers: [server] };
    const putWrong = () => operator.call('PUT /api/sign-in/ldap', { ...body, secret: 'wrong' });
    await assertRejects(get().approved(putWrong), /"error"/);
    await waitFor(
      'the directory answers',
      () => assertRejects(putWrong(), /refused the reader/).then(() => true),
      SLOW,
    );
    await change('GET /api/sign-in', () => operator.call('PUT /api/sign-in/ldap', body), {
      isApproved: true,
    });
    const logIn = async (name: string, password: string) =>
      (await visitPartner()).call('POST /api/session', { name, password });
    await logIn('wang', 'right of wang');
    // The directory has a user with the local administrator's name.
    await assertRejects(logIn('li.na', 'right of li.na'), /"error"/);
    await kill();
    await logIn(ANSWERS.administrator.name, ANSWERS.administrator.password);
    await change('GET /api/sign-in', () => operator.call('DELETE /api/sign-in/:provider', undefined, 'ldap'));
  });

  it('connects an OpenID provider', async (t) => {
    const { site, operator } = get();
    const { settings } = await startOidcProvider(t, ROUTER_ADDRESS, `${PANEL_URL}/`);
    site.publish(t, Number(new URL(settings.issuer).port));
    const body = enterOidc(settings);
    const putWrong = () => operator.call('PUT /api/sign-in/oidc', { ...body, secret: 'wrong' });
    await assertRejects(get().approved(putWrong), /"error"/);
    await waitFor(
      'the provider answers',
      () => assertRejects(putWrong(), /refused the client/).then(() => true),
      SLOW,
    );
    await change('GET /api/sign-in', () => operator.call('PUT /api/sign-in/oidc', body), {
      isApproved: true,
    });
    assert.match((await (await visitPartner()).call('POST /api/session/sso')).url, settings.issuer);
  });
}
