/** A pair, with or without a DR node, that release 1.4 has installed, with accounts made through its API, and what must hold after an upgrade. */
import { totpCode, totpStepOf } from '../panel/totp-code.js';
import { assert, type TestContext } from '../spec.js';
import { clock, ContainerSite, type BuiltPackage } from './container-site.js';
import { ANSWERS, DR_NODE, Operator, PARTNER } from './operator.js';
import { startSmsTraffic } from './sms-traffic.js';
import { addAgents, callReception, startCarrier } from './telephones.js';

interface Person {
  readonly name: string;
  readonly password: string;
  readonly totpKey: string;
  readonly roles: readonly string[];
  readonly session: Operator;
}

const PASSWORD = 'a chosen password 8';
const OTHER_ROLES = ['dutyManager', 'securityAdministrator', 'complianceOfficer'];

const INSTALL_HOSPITAL_CERTIFICATE = `cd /etc/wardline && openssl req -x509 -newkey ec -nodes -days 900 \\
  -pkeyopt ec_paramgen_curve:P-256 -subj /CN=hospital -keyout hospital-panel-key.pem -out hospital-panel-certificate.pem &&
  systemctl restart wardline-admin`;

const codeOf = (totpKey: string): string => totpCode(totpKey, totpStepOf(clock.wallMs()));

/** Finishes the first login of an account. */
async function enrol(session: Operator, name: string, password: string): Promise<Person> {
  const { key } = await session.call('POST /api/session/totp/enrol', {});
  await session.call('POST /api/session/totp', { code: codeOf(key) });
  const { roles = [], pendingRoles = [] } = (await session.call('GET /api/session')).account ?? {};
  return { name, password, totpKey: key, roles: [...roles, ...pendingRoles], session };
}

/** Enrols both founders, who then confirm an account for each of the other roles. */
async function addPeople(site: ContainerSite, printed: string): Promise<readonly Person[]> {
  const { name, password } = ANSWERS.administrator;
  const operator = new Operator(site, /Join key: (\S+)/.exec(printed)?.[1] ?? '');
  await operator.call('POST /api/session', { name, password });
  const people = [await enrol(operator, name, password)];
  const add = async (route: 'first' | 'enrolment', name: string, fields: object): Promise<Operator> => {
    const session = new Operator(site, '', name);
    await session.call(`POST /api/session/${route}`, { name, password: PASSWORD, ...fields });
    people.push(await enrol(session, name, PASSWORD));
    return session;
  };
  const code = /Second founder.* code (\S+)/.exec(printed)?.[1];
  const colleague = await add('first', 'the.colleague', { code, displayName: '陈杰' });
  for (const role of OTHER_ROLES) {
    const account = { name: `the.${role.toLowerCase()}`, displayName: role, roles: [role], departments: [] };
    const { accountId, enrolmentCode } = await operator.call('POST /api/accounts', account);
    const session = await add('enrolment', account.name, { code: enrolmentCode });
    const checkCode = (await session.call('GET /api/session')).account?.checkCode;
    for (const founder of [operator, colleague])
      await founder.call('POST /api/accounts/:accountId/confirmation', { checkCode }, accountId);
  }
  return people;
}

export async function startPreviousReleaseSite(t: TestContext, agents: number, { hasDrNode = false } = {}) {
  const site = await ContainerSite.start();
  t.defer(() => site.stop());
  const old = await site.buildPackage('1.4');
  const farm = await startCarrier(site);
  t.defer(() => farm.stop());
  const [a, b, current, d] = await Promise.all([
    site.addMachine('a', '10.77.0.1', old),
    site.addMachine('b', '10.77.0.2', old),
    site.buildPackage(),
    hasDrNode ? site.addMachine('d', '10.78.0.1', old) : undefined,
  ]);
  const machines = d === undefined ? [a, b] : [a, b, d];
  const printed = await a.run('wardline init --answers -', JSON.stringify(ANSWERS));
  await a.run(INSTALL_HOSPITAL_CERTIFICATE);
  const people = await addPeople(site, printed);
  const sessionOf = (role: string): Operator => {
    const person = people.find(({ name }) => name === `the.${role.toLowerCase()}`);
    if (person === undefined) throw new Error(`the site has no ${role}`);
    return person.session;
  };
  const [operator, colleague] = [people[0]!.session, sessionOf('colleague')];
  // On a pair, the login could reach the partner before the new agent does.
  const phones = await addAgents(farm, operator, agents);
  await operator.join(b, PARTNER);
  if (d !== undefined) await operator.join(d, DR_NODE);
  const assertSmsFlow = await startSmsTraffic(t, site, {
    operator,
    colleague,
    dutyManager: sessionOf('dutyManager'),
    complianceOfficer: sessionOf('complianceOfficer'),
    securityAdministrator: sessionOf('securityAdministrator'),
  });

  const startUpgrade = async (): Promise<string> => {
    // This saves the minutes of the upload, which package-upgrade tests. Each machine still verifies the package.
    for (const machine of machines)
      await machine.run(`cp ${current.path} /var/lib/wardline/host/package.deb`);
    return operator.startUpgrade(current, colleague);
  };

  /** Every account logs in with its roles, two of them approve a request, and an agent answers a call. */
  const assertInService = async ({ version }: BuiltPackage): Promise<void> => {
    for (const machine of machines)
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

  const upgrade = async (): Promise<void> => {
    const { state, steps } = await operator.waitForOperation(await startUpgrade());
    assert.is(state, 'passed', JSON.stringify(steps.filter(({ failure }) => failure !== undefined)));
    assert.is(steps.find(({ id }) => id === 'checkAgreement')?.state, 'done');
  };

  /** Neither release has taken the other's writes for forgeries. */
  const assertSealsIntact = async (): Promise<void> => {
    const { nodes } = await operator.call('GET /api/seals');
    assert.equal(
      nodes.map(({ findings }) => findings),
      machines.map(() => []),
    );
  };

  return {
    a,
    b,
    machines,
    farm,
    phones,
    sessionOf,
    operator,
    old,
    current,
    startUpgrade,
    upgrade,
    assertSealsIntact,
    assertInService,
    assertSmsFlow,
  };
}

export type PreviousReleaseSite = Awaited<ReturnType<typeof startPreviousReleaseSite>>;
