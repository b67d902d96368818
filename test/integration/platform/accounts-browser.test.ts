/** Browser tests of accounts, passkeys, two-person approvals and settings. They use real nodes but place no calls. */
import type { CDPSession } from 'playwright-core';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { planPanelStatements } from '#cluster/store/identity/plan-panel-statements.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import { deriveSealKey } from '#firmware-config/secrets/seal-key.js';
import {
  isStoreReady,
  makeTestBox,
  NODE_ADDRESSES,
  requestStore,
  SERVICE_ADDRESSES,
} from '#test/support/box/test-box.js';
import { HOST_NAME, PanelBrowser, PASSWORD, readFirstCode } from '#test/support/browser/panel-browser.js';
import { assert, spec } from '#test/support/spec.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { wardline } from '#test/support/backup/backup-commands.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';

const URL_NAMED = `https://${HOST_NAME}:8443/`;
const URL_B = `https://${SERVICE_ADDRESSES.b}:8443/`;
const AT_ONCE_MS = 2000;
/** Remaining lifetime of the approval request, long enough to observe it as pending. */
const LEFT_MS = 6000;
/** Matches the console error that the browser logs for a 4xx response. */
const REFUSED = /status of 4\d\d/;

const DEVICE = {
  protocol: 'ctap2',
  transport: 'internal',
  hasResidentKey: true,
  hasUserVerification: true,
  isUserVerified: true,
} as const;

/** Virtual WebAuthn authenticators in the first user's browser. */
class Devices {
  readonly #session: CDPSession;

  private constructor(session: CDPSession) {
    this.#session = session;
  }

  static async open({ page }: PanelBrowser): Promise<Devices> {
    const session = await page.context().newCDPSession(page);
    await session.send('WebAuthn.enable');
    return new Devices(session);
  }

  async add(): Promise<string> {
    const { authenticatorId } = await this.#session.send('WebAuthn.addVirtualAuthenticator', {
      options: DEVICE,
    });
    return authenticatorId;
  }

  async remove(authenticatorId: string): Promise<void> {
    await this.#session.send('WebAuthn.removeVirtualAuthenticator', { authenticatorId });
  }

  /**
   * Removes all passkeys from the authenticator.
   * @returns A function that restores them.
   */
  async empty(authenticatorId: string): Promise<() => Promise<void>> {
    const { credentials } = await this.#session.send('WebAuthn.getCredentials', { authenticatorId });
    await this.#session.send('WebAuthn.clearCredentials', { authenticatorId });
    return async () => {
      for (const credential of credentials)
        await this.#session.send('WebAuthn.addCredential', { authenticatorId, credential });
    };
  }

  /** Sets whether user verification (fingerprint or PIN) succeeds on the authenticator. */
  async setVerified(authenticatorId: string, isUserVerified: boolean): Promise<void> {
    await this.#session.send('WebAuthn.setUserVerified', { authenticatorId, isUserVerified });
  }
}

spec('panel accounts and approvals in a browser', { deadlineMs: 120_000 }, (it, before) => {
  const { box } = makeTestBox();
  let [li, wang]: PanelBrowser[] = [];
  let devices: Devices;
  let device = '';

  const first = (): PanelBrowser => li as PanelBrowser;
  const second = (): PanelBrowser => wang as PanelBrowser;

  const passPassword = async ({ page }: PanelBrowser, name: string, password: string): Promise<void> => {
    await page.fill('#name', name);
    await page.fill('#password', password);
    await page.click('button[type=submit]');
  };

  const logOut = async ({ page }: PanelBrowser): Promise<void> => {
    await page.getByLabel('退出登录').click();
    await page.locator('#password').waitFor();
  };

  const goToOwn = async (one: PanelBrowser): Promise<void> => {
    await one.goTo('my-account');
  };

  /** Asserts that the browsers logged no console errors other than 4xx responses. */
  const isClean = (...browsers: readonly PanelBrowser[]): void => {
    const output = browsers.flatMap(({ errors }) => errors.splice(0)).filter((error) => !REFUSED.test(error));
    assert.equal(output, []);
  };

  /** Waits until node B, which the first user is not connected to, has this hospital name. */
  const isNamed = (name: string): Promise<unknown> =>
    waitFor('node B has the hospital name', async () => {
      const { hospital } = await box.requestCallControl('b', 'directory');
      return hospital?.zh === name || notYet(hospital);
    });

  const cardOf = ({ page }: PanelBrowser, what: string) => page.locator('.ant-card', { hasText: what });

  before(async (t) => {
    t.defer(() => box.stop());
    await box.start();
    for (const id of ['a', 'b'])
      await waitFor(`the store is ready on node ${id}`, () => isStoreReady(box, NODE_ADDRESSES[id] ?? ''), {
        deadlineMs: 30_000,
      });
    li = await PanelBrowser.open(box, { named: SERVICE_ADDRESSES.a });
    t.defer(() => first().close());
    await li.page.goto(URL_NAMED);
    await li.createFirstAccount(await readFirstCode(box, 'a'));
    await li.page.locator('h1', { hasText: '状态与节点' }).waitFor();
    devices = await Devices.open(li);
  });

  it('registers a named passkey and logs in with it instead of a TOTP code', async () => {
    const { page } = first();
    device = await devices.add();
    await goToOwn(first());
    await page.getByRole('button', { name: /添\s*加/ }).click();
    await page.getByText('此项为必填项').waitFor();
    await page.getByLabel('通行密钥名称').fill('值班室电脑');
    await page.getByRole('button', { name: /添\s*加/ }).click();
    await page.locator('li', { hasText: '值班室电脑' }).waitFor();
    await first().screenshot('passkeys');
    assert.equal(await first().findViolations(), []);
    await logOut(first());
    await passPassword(first(), 'li.na', PASSWORD);
    await page.getByRole('button', { name: '使用通行密钥' }).click();
    await page.locator('.site-light').first().waitFor();
    isClean(first());
  });

  it('shows an error when the device lacks the passkey or user verification fails', async () => {
    const { page } = first();
    const refuse = async (): Promise<void> => {
      await page.getByRole('button', { name: '使用通行密钥' }).click();
      await page.getByText('通行密钥验证失败', { exact: false }).waitFor();
    };
    await logOut(first());
    await passPassword(first(), 'li.na', PASSWORD);
    await devices.setVerified(device, false);
    await refuse();
    await first().screenshot('passkey-refused');
    await devices.setVerified(device, true);
    const giveBack = await devices.empty(device);
    await page.reload();
    await refuse();
    await giveBack();
    await page.getByRole('button', { name: '使用通行密钥' }).click();
    await page.locator('.site-light').first().waitFor();
    isClean(first());
  });

  it('rejects a second passkey on the same device, and removes a passkey from the list', async () => {
    const { page } = first();
    await goToOwn(first());
    await page.getByLabel('通行密钥名称').fill('又一次');
    await page.getByRole('button', { name: /添\s*加/ }).click();
    await page.getByText('本设备已添加过此账号的通行密钥').waitFor();
    await page
      .locator('li', { hasText: '值班室电脑' })
      .getByRole('button', { name: /删\s*除/ })
      .click();
    await page.getByRole('button', { name: /确\s*定/ }).click();
    await page.locator('li', { hasText: '值班室电脑' }).waitFor({ state: 'detached' });
    await devices.remove(device);
    isClean(first());
  });

  it('ends the set-up when the second founder enrols on the other node with a code from the console', async () => {
    const warning = first().page.locator('.strip', { hasText: '初始化尚未完成' });
    await warning.waitFor();
    const [, code = ''] =
      /Second founder.* code (\S+)/.exec(await wardline(box, 'b', 'account', 'founders')) ?? [];
    wang = await first().openOther();
    await wang.page.goto(URL_B);
    await wang.page.getByRole('button', { name: '我有初始管理员代码' }).click();
    await wang.page.fill('#code', code);
    await wang.page.fill('#displayName', '王磊');
    await passPassword(wang, 'wang.lei', PASSWORD);
    await wang.submitTotpCode((await wang.page.locator('.key').innerText()).trim());
    await warning.waitFor({ state: 'detached' });
    await wang.page.locator('.site-light').first().waitFor();
    isClean(first(), second());
  });

  it('shows a request to the other user at once, lets only that user approve it, and notifies the requester', async () => {
    for (const one of [first(), second()]) await one.goTo('approvals');
    await first().requestApproval('调取三月录音');
    const [own, other] = [cardOf(first(), '调取三月录音'), cardOf(second(), '调取三月录音')];
    await other.waitFor({ timeout: AT_ONCE_MS });
    await second().page.locator('.menu a:is([title=合规], [title=设置]) .ant-badge-count').waitFor();
    assert.is(await own.getByRole('button', { name: /同\s*意/ }).count(), 0);
    assert.match(await own.innerText(), /需由其他用户审批/);
    await second().screenshot('approval-asked');
    await other.getByRole('button', { name: /同\s*意/ }).click();
    await own.getByText('审批人：王磊', { exact: false }).waitFor({ timeout: AT_ONCE_MS });
    assert.match(await own.innerText(), /已同意/);
    // On other pages, a badge on the menu entry that has Approvals signals the decision.
    await first().requestApproval('调取四月录音');
    await first().goTo('overview');
    await cardOf(second(), '调取四月录音')
      .getByRole('button', { name: /同\s*意/ })
      .click({ timeout: AT_ONCE_MS });
    await first()
      .page.locator('.menu a:is([title=合规], [title=设置]) .ant-badge-count')
      .waitFor({ timeout: AT_ONCE_MS });
    await first().goTo('approvals');
    await first()
      .page.locator('.menu a:is([title=合规], [title=设置]) .ant-badge-count')
      .waitFor({ state: 'detached' });
    isClean(first(), second());
  });

  it('shows the requester the reason for a rejection', async () => {
    await second().requestApproval('导出全部账号');
    const [own, other] = [cardOf(second(), '导出全部账号'), cardOf(first(), '导出全部账号')];
    await other.getByRole('button', { name: /拒\s*绝/ }).click({ timeout: AT_ONCE_MS });
    await first().page.getByLabel('拒绝原因', { exact: false }).fill('没有书面申请');
    await first()
      .page.getByRole('dialog')
      .getByRole('button', { name: /拒\s*绝/ })
      .click();
    await own.getByText('没有书面申请', { exact: false }).waitFor({ timeout: AT_ONCE_MS });
    assert.match(await own.innerText(), /已拒绝/);
    await second().screenshot('approval-refused');
    assert.equal(await second().findViolations(), []);
    isClean(first(), second());
  });

  it('does not allow a decision on an expired request', async () => {
    const nowMs = Date.now();
    const record: ApprovalRecord = {
      approvalId: 'of-yesterday',
      revision: 1,
      kind: 'general',
      details: {},
      summary: '昨夜的申请',
      reason: '无人处理',
      requestedBy: 'requester',
      state: 'pending',
      requestedWallMs: nowMs - 60_000,
      expiresWallMs: nowMs + LEFT_MS,
      decidedBy: null,
      decidedWallMs: null,
      decisionNote: null,
    };
    const seals = createSeals(new FakeStore(), { key: new SealKey(deriveSealKey(box.ca)) });
    const body = planPanelStatements({ kind: 'approval', data: record }, seals);
    const request = { path: 'db/execute?transaction', body, user: 'admin' } as const;
    assert.match(await requestStore(box, 'a', request), /rows_affected/);
    const card = cardOf(first(), '昨夜的申请');
    await card.getByRole('button', { name: /同\s*意/ }).waitFor({ timeout: LEFT_MS });
    await card.getByText('已过期').waitFor({ timeout: LEFT_MS + AT_ONCE_MS });
    assert.is(await card.getByRole('button').count(), 0);
    isClean(first());
  });

  it('validates the settings form per field, applies valid settings on both nodes, and rolls them back', async () => {
    const { page } = first();
    await first().goTo('call-settings');
    await page.getByLabel('医院名称（中文）').fill('仁和医院');
    await page.getByLabel('医院名称（英文）').clear();
    await page.getByLabel('话后处理时长').fill('4000');
    const save = page.getByRole('button', { name: '校验并启用' });
    await save.click();
    const problem = page.getByText('请输入 0 至 3,600');
    await waitFor(
      'the problem is shown below the header',
      async () => ((await problem.boundingBox())?.y ?? 0) > 100,
    );
    await page.getByLabel('话后处理时长').fill('20');
    await save.click();
    // Only the server checks that the hospital name is given in both languages.
    await page.getByLabel('医院名称（英文）').and(page.locator('[aria-invalid=true]')).waitFor();
    await first().screenshot('settings-refused');
    await page.getByLabel('医院名称（英文）').fill('Renhe Hospital');
    await save.click();
    await page.getByText('已在所有节点生效').waitFor();
    await page.locator('.brand', { hasText: '仁和医院' }).waitFor();
    await isNamed('仁和医院');
    await first().screenshot('settings-active');
    assert.equal(await first().findViolations(), []);
    await page.getByRole('button', { name: '回滚到上一版本' }).click();
    await page.getByRole('button', { name: /确\s*定/ }).click();
    await page.locator('.brand', { hasText: '示范医院' }).waitFor();
    await isNamed('示范医院');
    isClean(first());
  });
});
