import type { SignIn } from '../../../../firmware-config/schema/sign-in.js';
import { panelErrors } from '../../../../web-admin/errors.js';
import type { HousePerson, HouseSignInPort } from '../../../../web-admin/auth/enterprise-port.js';
import { FakeHouseDirectory } from '../../../support/panel/fake-house-directory.js';
import { HOUSE_GROUPS } from '../../../support/panel/house-contract.js';
import { openPanel, type OpenedPanel } from '../../../support/panel/open-panel.js';
import { assert, spec } from '../../../support/spec.js';

const [OPERATIONS, SYSTEM, SECURITY] = HOUSE_GROUPS.map(({ group }) => group) as [string, string, string];

const SETTINGS = {
  ldap: {
    groups: [
      { group: OPERATIONS, roles: ['callTaker'], departments: ['reception'] },
      { group: SYSTEM, roles: ['systemAdministrator'], departments: [] },
      { group: SECURITY, roles: ['securityAdministrator'], departments: [] },
    ],
  },
  oidc: {
    names: { zh: '统一登录', en: 'Hospital login' },
    groups: [{ group: 'nurses', roles: ['callTaker'], departments: ['reception'] }],
  },
} as unknown as SignIn;

interface Answer {
  readonly status: number;
  readonly code: string | undefined;
  readonly state: string | undefined;
  readonly cookie: string;
}

async function post(panel: OpenedPanel, url: string, payload?: object, cookie?: string): Promise<Answer> {
  const answer = await panel.server.inject({
    method: 'POST',
    url,
    headers: panel.headers(cookie),
    ...(payload === undefined ? {} : { payload }),
  });
  const body = answer.json<{ state?: string; error?: { code: string } }>();
  const kept = answer.cookies.filter(({ value }) => value !== '');
  return {
    status: answer.statusCode,
    code: body.error?.code,
    state: body.state,
    cookie: kept.map(({ name, value }) => `${name}=${value}`).join('; '),
  };
}

const logIn = (panel: OpenedPanel, name: string, password = `right of ${name}`): Promise<Answer> =>
  post(panel, '/api/session', { name, password });

/** With a local account, as every site has from its first minute on. */
async function open(): Promise<{ readonly panel: OpenedPanel; readonly directory: FakeHouseDirectory }> {
  const directory = new FakeHouseDirectory();
  const panel = await openPanel({ house: { settings: SETTINGS, directory } });
  await panel.logIn(['securityAdministrator']);
  return { panel, directory };
}

const accountOf = (panel: OpenedPanel, name: string) => panel.identity.options.book.findByName(name);

spec('somebody of the directory of the hospital', (it) => {
  it('gets an account with the rights of his groups at his first login, and has to enrol a second factor', async () => {
    const { panel, directory } = await open();
    directory.members.set(SYSTEM, []);
    const { state, cookie } = await logIn(panel, 'li.na');
    assert.is(state, 'second');
    const account = accountOf(panel, 'li.na');
    assert.equal([account?.roles, account?.departments], [['callTaker'], ['reception']]);
    assert.is(account?.passwordHash, undefined);
    assert.is((await post(panel, '/api/session/totp/enrol', {}, cookie)).status, 200);
  });

  it('has the rights of today, not those of the first login', async () => {
    const { panel, directory } = await open();
    await logIn(panel, 'li.na');
    assert.equal(accountOf(panel, 'li.na')?.roles, ['callTaker', 'systemAdministrator']);
    directory.members.set(OPERATIONS, []);
    await logIn(panel, 'li.na');
    assert.equal(accountOf(panel, 'li.na')?.roles, ['systemAdministrator']);
    directory.members.set(SYSTEM, []);
    assert.is((await logIn(panel, 'li.na')).code, 'PANEL_NO_ROLE');
  });

  it('is never two of the three administrators, whatever the groups say', async () => {
    const { panel } = await open();
    assert.is((await logIn(panel, 'wang')).code, 'PANEL_ROLES_SEPARATED');
    assert.is(accountOf(panel, 'wang'), undefined);
  });

  it('does not get in when disabled here, and his password and rights are not changed here', async () => {
    const { panel } = await open();
    await logIn(panel, 'li.na');
    const admin = await panel.logIn(['securityAdministrator']);
    const { accountId = '' } = accountOf(panel, 'li.na') ?? {};
    const change = async (fields: object): Promise<number> => {
      const url = `/api/accounts/${accountId}`;
      const payload = { revision: 1, ...fields };
      return (await panel.server.inject({ method: 'PATCH', url, headers: panel.headers(admin), payload }))
        .statusCode;
    };
    assert.is(await change({ password: 'a long password' }), 409);
    assert.is(await change({ roles: ['operations'] }), 409);
    assert.is(await change({ isDisabled: true }), 200);
    assert.is((await logIn(panel, 'li.na')).code, 'PANEL_WRONG_LOGIN');
  });

  it('logs in without a quorum when nothing has changed, and not for the first time', async () => {
    const { panel } = await open();
    await logIn(panel, 'li.na');
    panel.store.isAway = true;
    assert.is((await logIn(panel, 'li.na')).state, 'second');
    assert.is((await logIn(panel, 'o*(b)\\', 'right of o*')).code, 'STORE_NO_LEADER');
  });
});

spec('a local account', (it) => {
  it('never waits for the directory: it is not asked', async () => {
    const { panel, directory } = await open();
    directory.isAway = true;
    const [local] = panel.identity.options.book.accounts;
    assert.is((await logIn(panel, local?.name ?? '', 'a long password')).state, 'second');
    assert.is((await logIn(panel, local?.name ?? '', 'wrong')).code, 'PANEL_WRONG_LOGIN');
    assert.equal(directory.asked, []);
    const other = await logIn(panel, 'li.na');
    assert.equal([other.status, other.code], [503, 'PANEL_DIRECTORY_AWAY']);
  });

  it('is the first of a site: until then nobody comes in by the directory', async () => {
    const directory = new FakeHouseDirectory();
    const panel = await openPanel({ house: { settings: SETTINGS, directory } });
    assert.is((await logIn(panel, 'li.na')).code, 'PANEL_WRONG_LOGIN');
    assert.equal(directory.asked, []);
  });

  it('is guessed at no faster by many guesses at once', async () => {
    const { panel } = await open();
    const [local] = panel.identity.options.book.accounts;
    const guesses = Array.from({ length: 50 }, () => logIn(panel, local?.name ?? '', 'wrong'));
    const codes = (await Promise.all(guesses)).map(({ code }) => code);
    const judged = codes.filter((code) => code === 'PANEL_WRONG_LOGIN').length;
    assert.ok(judged <= 6, `${String(judged)} guesses were judged`);
  });
});

const PENDING = { state: 's', nonce: 'n', verifier: 'v' };

function signInPage(person: Partial<HousePerson>): HouseSignInPort {
  return {
    begin: async (backUrl) => ({ url: `https://login.example/?to=${backUrl}`, pending: PENDING }),
    finish: async (url, pending) => {
      const isRight = url.endsWith('/?code=right&state=s') && pending.verifier === 'v';
      if (!isRight) throw panelErrors.PANEL_SIGN_IN_REFUSED();
      const known = {
        from: 'oidc',
        subject: '42',
        name: 'sun',
        displayName: 'Sun',
        groups: ['nurses'],
      } as const;
      return { ...known, hasSecondFactor: false, ...person };
    },
  };
}

async function openWithPage(person: Partial<HousePerson> = {}): Promise<OpenedPanel> {
  const panel = await openPanel({ house: { settings: SETTINGS, signIn: signInPage(person) } });
  await panel.logIn(['securityAdministrator']);
  return panel;
}

async function comeBack(panel: OpenedPanel, query = '?code=right&state=s'): Promise<Answer> {
  const begun = await post(panel, '/api/session/house');
  return post(panel, '/api/session/house/answer', { query }, begun.cookie);
}

spec('the sign-in page of the hospital', (it) => {
  it('takes the place of the password, and of the second factor when it has asked for one itself', async () => {
    assert.is((await comeBack(await openWithPage())).state, 'second');
    assert.is((await comeBack(await openWithPage({ hasSecondFactor: true }))).state, 'open');
  });

  it('opens nothing in a browser that has not begun it, nor with an answer that is not right', async () => {
    const panel = await openWithPage();
    const query = '?code=right&state=s';
    assert.is((await post(panel, '/api/session/house/answer', { query })).code, 'PANEL_SIGN_IN_REFUSED');
    assert.is((await comeBack(panel, '?code=other&state=s')).code, 'PANEL_SIGN_IN_REFUSED');
  });

  it('makes nobody somebody else: people are known by their subject, and names of others are taken', async () => {
    const panel = await openWithPage({ name: 'someone-0' });
    assert.is((await comeBack(panel)).code, 'PANEL_NAME_TAKEN');
  });

  it('is on the login page where there is one', async () => {
    const viewOf = async (panel: OpenedPanel) =>
      (await panel.server.inject({ url: '/api/session' })).json<{ signInPage?: { zh: string } }>().signInPage;
    assert.is((await viewOf(await openWithPage()))?.zh, '统一登录');
    const without = await openPanel();
    await without.logIn(['operations']);
    assert.is(await viewOf(without), undefined);
    assert.is((await post(without, '/api/session/house')).status, 404);
  });
});
