/** A pair that release 1.0 has installed, with accounts made through its API, and what must hold after an upgrade. */
import { totpCode, totpStepOf } from '../panel/totp-code.js';
import { MAKE_TARGETS, OBSERVE_TARGETS, plantLinks } from '../planted-links.js';
import { assert, type TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { clock, ContainerSite, type BuiltPackage } from './container-site.js';
import { ANSWERS, Operator, PARTNER, SLOW } from './operator.js';
import { addAgents, callReception, startCarrier } from './telephones.js';

interface Person {
  readonly name: string;
  readonly password: string;
  readonly totpKey: string;
  readonly roles: readonly string[];
  readonly session: Operator;
}

const [ASSIGNED, CHOSEN] = ['an assigned password 7', 'a chosen password 8'];
const OTHER_ROLES = ['dutyManager', 'securityAdministrator', 'complianceOfficer'];

/** As 1.0's guide describes it, which leaves a key that only root can read. */
const INSTALL_HOSPITAL_CERTIFICATE = `cd /var/lib/wardline/admin && openssl req -x509 -newkey ec -nodes -days 900 \\
  -pkeyopt ec_paramgen_curve:P-256 -subj /CN=hospital -keyout hospital-key.pem -out hospital-certificate.pem &&
  systemctl restart wardline-admin`;

/** Entries that 1.0 needs only at its next start. */
const PLANTED = [
  '/var/lib/wardline/admin/tls-key.pem',
  '/var/lib/wardline/admin/tls-certificate.pem',
  '/run/wardline/admin/first-code-key',
  '/run/wardline/sip-engine/control-secret',
  '/run/wardline/vrrp/verdict.own',
];

/** Prints the HTTP status of a write with the files of the business process, as its user. */
const WRITE_AS_BUSINESS = `cd /etc/wardline/pki; setpriv --reuid=wardline-business --regid=wardline-business --clear-groups \\
  /opt/wardline/bin/node -e '
    const [key, cert, password] = ["-key.pem", ".pem", "-store-password"].map((end) => fs.readFileSync("business" + end));
    const options = { method: "POST", key, cert, auth: "business:" + password, rejectUnauthorized: false };
    https.request("https://10.77.0.2:4001/db/execute", options, (response) => console.log(response.resume().statusCode))
      .end(JSON.stringify(["DELETE FROM calls WHERE 0"]));'`;

const codeOf = (totpKey: string): string => totpCode(totpKey, totpStepOf(clock.wallMs()));

async function enrol(session: Operator, name: string, password: string): Promise<Person> {
  await session.call('POST /api/session', { name, password });
  const { key } = await session.call('POST /api/session/totp/enrol', {});
  await session.call('POST /api/session/totp', { code: codeOf(key) });
  const roles = (await session.call('GET /api/session')).account?.roles ?? [];
  assert.ok(roles.length > 0, name);
  return { name, password, totpKey: key, roles, session };
}

export async function startRelease10Site(t: TestContext, agents = 1) {
  const site = await ContainerSite.start();
  t.defer(() => site.stop());
  const old = await site.buildPackage('1.0');
  const farm = await startCarrier(site);
  t.defer(() => farm.stop());
  const [a, b, current] = await Promise.all([
    site.addMachine('a', '10.77.0.1', old),
    site.addMachine('b', '10.77.0.2', old),
    site.buildPackage(),
  ]);
  const printed = await a.run('wardline init --answers -', JSON.stringify(ANSWERS));
  await a.run(INSTALL_HOSPITAL_CERTIFICATE);
  const operator = new Operator(site, /Join key: (\S+)/.exec(printed)?.[1] ?? '');
  const people = [await enrol(operator, ANSWERS.administrator.name, ANSWERS.administrator.password)];
  const addPerson = async (role: string): Promise<Operator> => {
    const name = `the.${role.toLowerCase()}`;
    await operator.call('POST /api/accounts', {
      name,
      displayName: role,
      roles: [role],
      departments: [],
      password: ASSIGNED,
    });
    const person = await enrol(new Operator(site, '', name), name, ASSIGNED);
    await person.session.call('POST /api/session/password', { old: ASSIGNED, password: CHOSEN });
    people.push({ ...person, password: CHOSEN });
    return person.session;
  };
  const colleague = await addPerson('operations');
  for (const role of OTHER_ROLES) await addPerson(role);
  // On a pair, the login could reach the partner before the new agent does.
  const phones = await addAgents(farm, operator, agents);
  await operator.join(b, PARTNER);

  const startUpgrade = async (): Promise<string> => {
    // This saves the minutes of the upload, which package-upgrade tests. Each machine still verifies the package.
    for (const machine of [a, b]) await machine.run(`cp ${current.path} /var/lib/wardline/host/package.deb`);
    return operator.startUpgrade(current, colleague);
  };

  /** Every account logs in with its roles, two of them approve a request, and an agent answers a call. */
  const assertInService = async ({ version }: BuiltPackage): Promise<void> => {
    for (const machine of [a, b])
      assert.is(await machine.run('readlink /opt/wardline'), `/opt/wardline-releases/${version}\n`);
    for (const { name, password, totpKey, roles, session } of people) {
      await session.call('POST /api/session', { name, password });
      await session.call('POST /api/session/totp', { code: codeOf(totpKey) });
      assert.equal((await session.call('GET /api/session')).account?.roles, roles, name);
    }
    const request = { kind: 'general', subject: version, reason: 'a test', hours: 1 };
    const { approvalId } = await operator.call('POST /api/approvals', request);
    const decided = await colleague.call(
      'POST /api/approvals/:approvalId/decision',
      { decision: 'approve' },
      approvalId,
    );
    assert.is(decided.state, 'approved');
    await callReception(farm);
    assert.match(await a.run('openssl s_client -connect 10.77.0.1:8443 2>&1'), /subject=CN ?= ?hospital/);
  };

  /** The panels seal the accounts and re-encrypt the TOTP secrets only after the upgrade has ended. */
  const areAccountsSealed = async () => {
    const { nodes } = await operator.call('GET /api/seals');
    const stored = await a.run('wardline store query "SELECT * FROM accounts"');
    const done = nodes.filter(
      ({ phase, findings, keyId }) =>
        phase === 'upgraded' && findings.length === 0 && stored.split(`enc:${keyId}:`).length > people.length,
    );
    return done.length === 2 || notYet(JSON.stringify(nodes));
  };

  const untilSealed = async (): Promise<void> => {
    await waitFor('both panels have sealed the accounts, without an alarm', areAccountsSealed, SLOW);
  };

  /** Upgrades the site, on whose second node the services have planted links. */
  const upgrade = async (): Promise<void> => {
    await b.run(`${MAKE_TARGETS}\n${plantLinks('file', PLANTED)}`);
    const targets = await b.run(OBSERVE_TARGETS);
    const { state, steps } = await operator.waitForOperation(await startUpgrade());
    assert.is(state, 'passed', JSON.stringify(steps.filter(({ failure }) => failure !== undefined)));
    assert.is(await b.run(OBSERVE_TARGETS), targets);
  };

  const assertOwnBusinessLogin = async (): Promise<void> => {
    for (const machine of [a, b]) {
      const write = async () => {
        const status = (await machine.run(WRITE_AS_BUSINESS)).trim();
        return status === '200' || notYet(status);
      };
      await waitFor(`the business process of ${machine.name} has its own login`, write, SLOW);
      assert.is(await machine.run('find /run/wardline -name "calls-*"'), '');
    }
  };

  const sessionOf = (role: string): Operator => {
    const person = people.find(({ name }) => name === `the.${role.toLowerCase()}`);
    if (person === undefined) throw new Error(`the site has no ${role}`);
    return person.session;
  };

  return {
    a,
    b,
    farm,
    phones,
    sessionOf,
    operator,
    old,
    current,
    startUpgrade,
    upgrade,
    untilSealed,
    assertInService,
    assertOwnBusinessLogin,
  };
}

export type Release10Site = Awaited<ReturnType<typeof startRelease10Site>>;
