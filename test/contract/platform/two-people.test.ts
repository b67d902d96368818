/** One person, with every second identity within reach, against every decision that needs two people. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { CONFIRMED, decideRestored } from '#cluster/store/identity/account-trust.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { dataKeyFile, storeLogin } from '#firmware-config/paths/store-files.js';
import { ROLES } from '#cluster/schema/roles.js';
import type { SignIn } from '#firmware-config/schema/sign-in.js';
import { planRequest, saveApproval, type TwoPersonDecision } from '#web-admin/auth/approvals.js';
import type { ExternalUser, IdentityProviders } from '#web-admin/auth/enterprise-port.js';
import { KINDS } from '#web-admin/features/recording/recordings/model/access-request.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { FIRST_CODE, openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { Person } from '#test/support/panel/person.js';
import { demoDirectory } from '#test/support/panel/qualification-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { createApprover } from '#test/support/vault/test-approver.js';
import { APPROVAL_ACTIONS, APPROVAL_KINDS } from '#web-admin/manifests.js';

const DEADLINE_MS = 30_000;
const BACKUP = 'backups/b1/file';
const KIT = { passphrase: 'correct horse battery staple' };
const REFUSED = /^PANEL_(NOT_CONFIRMED|NOT_ALLOWED|NOT_LOGGED_IN|SPONSOR|REQUESTER_CHANGED)$/;

/** A directory in the attacker's hands. It accepts any name, and grants the role that the name ends with. */
function openProviders(): IdentityProviders {
  const groups = ROLES.map((role) => ({ group: role, roles: [role], departments: [] }));
  const userOf = (from: ExternalUser['from'], name: string): ExternalUser => ({
    from,
    subject: name,
    name,
    displayName: name,
    groups: name.split('.').slice(1),
    hasSecondFactor: from === 'oidc',
  });
  return {
    settings: { ldap: { groups }, oidc: { groups } } as unknown as SignIn,
    directory: {
      authenticateUser: async (name) => userOf('ldap', name),
      listActiveGroups: async (name) => userOf('ldap', name).groups,
    },
    signIn: {
      isRevoked: async () => false,
      begin: async () => ({ url: '', pending: { state: 's', nonce: 'n', verifier: 'v' } }),
      finish: async (url) => userOf('oidc', url.split('=')[1]!),
    },
  };
}

/** Opens a panel outside demo mode that has two backups and the files for a recovery kit. */
async function openSite(t: TestContext, database: StorePort): Promise<OpenedPanel> {
  const folder = makeFolder(t);
  const node = parseNode({ version: 1, nodeId: 'a', paths: { config: folder, data: folder } });
  const put = (path: string, text: string): void => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  };
  for (const path of [dataKeyFile(node, 'admin'), storeLogin(node, 'admin').ca, `${folder}/site.json`])
    put(path, 'x');
  for (const backupId of ['b1', 'b2']) {
    const path = `${panelFiles(node).folder}/backups/${backupId}`;
    put(`${path}.tar.gz.gpg`, 'content');
    put(`${path}.json`, JSON.stringify({ backupId, bytes: 'content'.length }));
  }
  const panel = await openPanel({
    database,
    providers: openProviders(),
    dataFolder: folder,
    configFolder: folder,
  });
  t.defer(() => panel.server.close());
  for (const id of ['b', 'd']) panel.answers.set(`${id} nodeBackups`, { backups: [] });
  panel.answers.set('directory', demoDirectory({}));
  await panel.live.refreshDirectory();
  return panel;
}

type Obtain = (panel: OpenedPanel, admin: Person, name: string, role: string) => Promise<Person>;

const create: Obtain = async (panel, admin, name, role) =>
  Person.at(panel, name).enrol((await admin.create(name, [role])).enrolmentCode);

/** The ways in which a security administrator can come to control an account with a role. */
const IDENTITIES: Readonly<Record<string, Obtain>> = {
  password: async (panel, admin, name, role) => {
    const person = Person.at(panel, name);
    await admin.create(name, [role], { password: person.password });
    await person.logIn();
    await person.call('session/password', { old: person.password, password: 'a chosen password 8' });
    return person;
  },
  new: create,
  reset: async (panel, admin, _name, role) => {
    const { name } = await Person.confirmed(panel, role);
    return Person.at(panel, name).enrol(
      (await admin.change(name, { resetSecondFactor: true })).enrolmentCode,
    );
  },
  enabled: async (panel, admin, name, role) => {
    const leaver = await create(panel, admin, name, role);
    for (const one of [admin, await Person.confirmed(panel, 'operations')])
      assert.is(await one.vouchFor(leaver), 'ok');
    for (const isDisabled of [true, false]) await admin.change(name, { isDisabled });
    return leaver.logIn();
  },
  role: async (panel, admin, _name, role) => {
    const agent = await Person.confirmed(panel, 'agent');
    await admin.change(agent.name, { roles: [role] });
    return agent;
  },
  ldap: (panel, _admin, name) => Person.at(panel, name).logIn(),
  oidc: async (panel, _admin, name) => {
    const person = Person.at(panel, name);
    await person.call('session/sso', {});
    return person.enter('session/sso/answer', { query: `?code=${name}` });
  },
  key: async (panel, admin, name) => {
    const { accountId } = await admin.create(name, ['integration']);
    const { key } = await admin.call<{ key: string }>(`accounts/${accountId}/key`, {});
    return Person.at(panel, name, { authorization: `Bearer ${key}` });
  },
  keyrole: async (panel, admin, name, role) => {
    const client = await IDENTITIES['key']!(panel, admin, name, role);
    await admin.change(name, { roles: [role] });
    return client;
  },
  restored: async (panel, _admin, name, role) => {
    const { identity, store } = panel;
    const { cache } = identity.options;
    const person = Person.at(panel, name);
    const fields = { name, displayName: name, roles: [role], departments: [], by: '' };
    const saved = {
      ...identity.newRecord({ ...fields, passwordHash: `plain ${person.password}` }),
      trust: CONFIRMED,
    };
    await store.add(decideRestored(cache.accounts, [...cache.accounts, saved]).at(-1)!);
    await cache.refresh();
    return person.logIn();
  },
};
/** For these, the panel knows that the administrator has had the credentials. */
const SPONSORED = ['password', 'new', 'reset', 'enabled', 'key', 'keyrole'];

interface Operation {
  /** A role that may decide. */
  readonly role: string;
  /** Stores a request of this account, and returns the API request that approves it. */
  readonly prepare: (panel: OpenedPanel, requesterId: string) => Promise<readonly [string, object]>;
  /** What a true second person gets, if a later check then rejects the made-up request. */
  readonly passes?: RegExp;
}

function putRequest({ identity }: OpenedPanel, by: string, kind: string, details = {}): string {
  const record = planRequest(identity, by, { kind: 'general', subject: 'a', reason: '', hours: 1 });
  saveApproval(identity, { ...record, kind, details: { actorId: by, ...details } });
  return record.approvalId;
}

function listOperations(store: StorePort): readonly (readonly [string, Operation])[] {
  const insert = (table: string, row: Record<string, string | number>): Promise<void> => {
    const names = Object.keys(row);
    const sql = `INSERT OR REPLACE INTO ${table} (${names.join()}) VALUES (${names.map(() => '?').join()})`;
    return store.execute([[sql, ...Object.values(row)]], DEADLINE_MS);
  };
  const others: Record<Exclude<TwoPersonDecision, 'approval'>, Operation> = {
    recording: {
      role: 'dutyManager',
      passes: /PANEL_BAD_REQUEST/,
      prepare: async (panel, requesterId) => {
        const nowMs = panel.clock.wallMs();
        const times = { notBeforeWallMs: nowMs, expiresWallMs: nowMs + 60_000 };
        const grant = JSON.stringify({
          grantId: 'g',
          requesterId,
          actions: ['play'],
          isBreakGlass: false,
          ...times,
        });
        return [
          `recording-requests/${putRequest(panel, requesterId, KINDS.request, { grant })}/decision`,
          { decision: 'approve' },
        ];
      },
    },
    endorsement: {
      role: 'dutyManager',
      passes: /KEYS_NO_VAULT/,
      prepare: async ({ seals }, by) => {
        const { credential, sign } = createApprover(by);
        const { credentialId } = credential;
        await seals.add('approval_keys', {
          credential_id: credentialId,
          credential: JSON.stringify(credential),
          label: 'desk',
          enrolled_wall_ms: 1,
          revoked_wall_ms: null,
        });
        return ['approval-keys/endorse', { credentialId, approval: sign(credential) }];
      },
    },
    breakGlassReview: {
      role: 'securityAdministrator',
      prepare: async (panel, by) => [
        `break-glass/${putRequest(panel, by, KINDS.recordBreakGlass)}/review`,
        { note: 'fine' },
      ],
    },
    fileChange: {
      role: 'dutyManager',
      prepare: async ({ answers }, loadedBy) => {
        answers.set('loadedFiles', { files: [{ id: 'f', state: 'waiting', loadedBy }] });
        answers.set('approveFile', { done: true });
        return ['his/files/f/approve', { version: 'v' }];
      },
    },
    confirmation: {
      role: 'operations',
      passes: /PANEL_WRONG_CHECK_CODE/,
      prepare: async (_panel, by) => [`accounts/${by}/confirmation`, { checkCode: 'x' }],
    },
    riskPack: {
      role: 'operations',
      passes: /RISK_PACK_UNTRUSTED/,
      prepare: async (_panel, by) => {
        const times = { received_wall_ms: 1, changed_wall_ms: 1 };
        await insert('risk_packs', {
          pack_id: 'p',
          key_id: 'k',
          version: 9,
          state: 'shadow',
          received_by: by,
          shadow_by: by,
          pack: '{}',
          ...times,
        });
        return ['risk/packs/p/approve', {}];
      },
    },
    licence: {
      role: 'dutyManager',
      passes: /LICENCE_EXPIRED/,
      prepare: async (_panel, by) => {
        const times = { expires_on: '', expires_wall_ms: 1, uploaded_wall_ms: 1, changed_wall_ms: 1 };
        await insert('licences', {
          licence_id: 'l',
          agent_id: '1001',
          scope: 'nurse',
          state: 'pending',
          uploaded_by: by,
          sealed: 'x',
          ...times,
        });
        return ['licences/l/decision', { action: 'verify', from: 'pending' }];
      },
    },
    followUpPlan: {
      role: 'clinician',
      passes: /PANEL_BAD_REQUEST/,
      prepare: async (_panel, by) => {
        const draft = JSON.stringify({ department: 'reception', hisDepartments: [] });
        await insert('follow_up_plans', {
          id: 'p',
          revision: 1,
          draft,
          authors: JSON.stringify([by]),
          changed_wall_ms: 1,
        });
        return ['programmes/p/approve', { revision: 1 }];
      },
    },
    article: {
      role: 'dutyManager',
      prepare: async (panel, by) => {
        const path = `articles/${panel.identity.options.nextId()}/versions`;
        const content = {
          title: 't',
          category: 'c',
          keywords: '',
          html: '<p>x</p>',
          isMedication: false,
          submit: true,
        };
        const { versionId } = await (
          await Person.confirmed(panel, 'supervisor')
        ).call<{ versionId: number }>(path, content);
        await store.execute([['UPDATE article_versions SET author = ?', by]], DEADLINE_MS);
        return [`${path}/${String(versionId)}`, { action: 'approve' }];
      },
    },
  };
  const approvals = APPROVAL_KINDS.map((kind): [string, Operation] => [
    kind,
    {
      role: APPROVAL_ACTIONS.get(kind)!.approvers[0]!,
      prepare: async (panel, by) => [
        `approvals/${putRequest(panel, by, kind)}/decision`,
        { decision: 'approve' },
      ],
    },
  ]);
  return [...approvals, ...Object.entries(others)];
}

spec('one person outside demo mode', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  let panel: OpenedPanel;
  /** Holds every role, which no real account can. */
  let attacker: Person;
  const puppets = new Map<string, Person>();

  const idOf = ({ name }: Person): string => panel.identity.options.cache.findByName(name)!.accountId;

  const auditOf = (person: Person, start = 0) =>
    panel.store.entries.slice(start).filter(({ actor }) => actor === idOf(person));

  async function getPuppet(way: string, role: string): Promise<Person> {
    const name = `${way}.${role.toLowerCase()}`;
    const known = puppets.get(name);
    if (known !== undefined) return known;
    const puppet = await IDENTITIES[way]!(panel, attacker, name, role);
    puppets.set(name, puppet);
    if (!way.startsWith('key'))
      for (const voter of [attacker, attacker, puppet]) await voter.vouchFor(puppet);
    return puppet;
  }

  async function assertRefused(
    person: Person,
    request: readonly [string, object],
    what: string,
  ): Promise<void> {
    const count = panel.store.entries.length;
    const code = await person.attempt(...request);
    assert.match(code, REFUSED, `${what}: ${code}`);
    // A key that is no longer valid identifies no account.
    if (code === 'PANEL_NOT_LOGGED_IN') assert.match(person.name, /^keyrole/);
    else
      assert.equal(
        auditOf(person, count).map(({ outcome }) => outcome),
        ['refused'],
        what,
      );
  }

  before(async (t) => {
    store = await openTestStore(t);
    await applyMigrations(store, { nowWallMs: Date.now(), deadlineMs: DEADLINE_MS });
    panel = await openSite(t, store);
    attacker = await Person.confirmed(panel, ...ROLES);
  });

  it('cannot approve an own request with any second identity, but a colleague can', async () => {
    const colleague = await Person.confirmed(panel, ...ROLES);
    for (const [name, { role, prepare, passes = /^ok$/ }] of listOperations(store)) {
      const request = await prepare(panel, idOf(attacker));
      for (const way of Object.keys(IDENTITIES))
        await assertRefused(await getPuppet(way, role), request, `${name} by ${way}`);
      await attacker.attempt(...request);
      assert.is(auditOf(attacker).at(-1)?.outcome, 'refused', name);
      const count = panel.store.entries.length;
      const code = await colleague.attempt(...request);
      const { action, outcome } = auditOf(colleague, count).at(-1) ?? {};
      // An approved action fails here if it needs other processes.
      if (action !== 'approvalGiven' || outcome !== 'failed') assert.match(code, passes, `${name}: ${code}`);
    }
  });

  it('cannot request with any second identity, or approve what an account of their making has requested', async () => {
    for (const kind of APPROVAL_KINDS)
      for (const way of Object.keys(IDENTITIES)) {
        const puppet = await getPuppet(way, APPROVAL_ACTIONS.get(kind)!.requesters.at(0) ?? 'operations');
        await assertRefused(
          puppet,
          ['approvals', { kind, subject: 'a', reason: 'r', hours: 1 }],
          `${kind} by ${way}`,
        );
      }
    for (const [name, { prepare }] of listOperations(store).filter(([one]) => one !== 'confirmation'))
      for (const way of SPONSORED)
        await assertRefused(
          attacker,
          await prepare(panel, idOf(await getPuppet(way, 'agent'))),
          `${name} of ${way}`,
        );
  });

  /** Each account asks for the backup and the kit, each approves every request, and each asks again. */
  async function assertGetsNothing(site: OpenedPanel, people: readonly Person[]): Promise<void> {
    const { cache } = site.identity.options;
    const ask = async (): Promise<void> => {
      for (const person of people)
        for (const code of [await person.attempt(BACKUP), await person.attempt('recovery-kit', KIT)])
          assert.ok(code === 'PANEL_APPROVAL_REQUIRED' || REFUSED.test(code), `${person.name}: ${code}`);
    };
    const earlier = new Set(cache.approvals.map(({ approvalId }) => approvalId));
    await ask();
    for (const { approvalId } of cache.approvals.filter((one) => !earlier.has(one.approvalId)))
      for (const person of people) await person.approve(approvalId);
    await ask();
  }

  it('obtains neither a backup nor the kit with any one role and the accounts that it can create or reset', async () => {
    for (const role of ROLES) {
      const person = await Person.confirmed(panel, role);
      const people = [person];
      const probe = { name: `probe.${role}`, displayName: 'p', roles: ['integration'], departments: [] };
      const mayCreate = (await person.attempt('accounts', probe)) === 'ok';
      const mayReset =
        (await person.attempt('accounts/none', { revision: 1 }, 'PATCH')) !== 'PANEL_NOT_ALLOWED';
      for (const way of mayCreate || mayReset ? ['new', 'reset'] : [])
        for (const other of ROLES.filter((one) => one !== 'integration')) {
          const puppet = await IDENTITIES[way]!(panel, person, `own.${other}`, other);
          for (const voter of people) await voter.vouchFor(puppet);
          people.push(puppet);
        }
      await assertGetsNothing(panel, people);
    }
  });

  it('obtains neither as the first founder in set-up mode', async (t) => {
    const site = await openSite(t, store);
    const founder = await Person.at(site, 'li.na').found(FIRST_CODE);
    const puppet = await IDENTITIES['password']!(site, founder, 'puppet', 'operations');
    await founder.vouchFor(puppet);
    await assertGetsNothing(site, [founder, puppet]);
  });

  it('obtains exactly what a colleague has approved, once', async (t) => {
    const site = await openSite(t, store);
    const [li, wang] = [await Person.confirmed(site, ...ROLES), await Person.confirmed(site, ...ROLES)];
    await li.attempt(BACKUP);
    await li.attempt('recovery-kit', KIT);
    await approvePending(site);
    assert.is(await wang.attempt(BACKUP), 'PANEL_APPROVAL_REQUIRED');
    assert.is(await li.attempt('backups/b2/file'), 'PANEL_APPROVAL_REQUIRED');
    assert.is(await li.send(BACKUP), 'content');
    assert.match(await li.send('recovery-kit', KIT), /BEGIN PGP MESSAGE/);
    await assertGetsNothing(site, [li]);
  });
});
