/** The to-dos that an upgrade leaves, and a restricted agent's menu, in a browser against an in-memory panel. */
import { restrict } from '#cluster/store/identity/account-trust.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { storeSettings } from '#test/support/panel/store-settings.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const GATEWAY = {
  kind: 'http',
  url: 'https://sms.example/?to={number}&text={text}',
  callbackSources: ['10.20.0.5'],
};
const SETTINGS = {
  isEnabled: true,
  gateway: GATEWAY,
  perSecond: 1,
  perNumberPerDay: 1,
  recipientsPerUser: 30,
  templates: [],
};

spec('what one person may not do alone', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 1100, database });
    t.defer(() => pages.close());
  });

  it('leads an operator from the to-do to the first half of a new callback token, which is shown once', async () => {
    const { page, panel } = pages;
    await storeSettings(panel, 'sms', { settings: SETTINGS, callbackToken: 'exposed' });
    const lastCallback = { source: '10.20.0.5', wallMs: panel.clock.wallMs(), hasEarlierToken: true };
    const sms = { health: 'up', problem: null, waiting: 0, oldestWallMs: null, lastCallback };
    const outbound = [{ id: 'services', number: '1*', trunkIds: ['main'] }];
    panel.answers
      .set('routing', { version: 1, refused: null, config: { ...exampleRouting, outbound } })
      .set('status', { ...(panel.answers.get('status') as object), sms });
    await pages.goTo('overview');
    await pages.setLanguage('en');
    await pages.show({});
    await page.getByText('The outbound routes allow premium-rate numbers').waitFor();
    await page.getByText('Steps left to secure the SMS settings').click();
    await page.getByText('One person has seen the whole callback token').waitFor();
    await page.getByRole('tab', { name: 'Settings' }).last().click();
    const replace = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Replace the callback token' }).click();
      await page.getByRole('button', { name: 'OK', exact: true }).click();
    };
    await replace();
    await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
    await approvePending(panel);
    await replace();
    const shown = await page.getByRole('dialog').getByText('/api/sms/callback?token=').innerText();
    const [token = ''] = /(?<==)[0-9a-f]{24}$/.exec(shown) ?? [];
    assert.ok(token);
    await page.getByRole('dialog').getByRole('button', { name: 'OK', exact: true }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Retire the earlier tokens' }).waitFor();
    assert.not.match(await page.content(), token);
  });

  it('leads the approver of a callback token from the to-do to its second half', async () => {
    const { page, panel } = pages;
    await pages.changeUser(['complianceOfficer'], []);
    const token = 'a'.repeat(24) + 'b'.repeat(24);
    const waitsFor = {
      requesterId: 'operator',
      approverId: panel.identity.options.cache.accounts.at(-1)!.accountId,
    };
    const splitToken = { start: token.slice(0, 16), waitsFor };
    await storeSettings(panel, 'sms', { settings: SETTINGS, callbackTokens: [token], splitToken });
    await pages.goTo('overview');
    await pages.show({});
    await page.getByText('Steps left to secure the SMS settings').click();
    await page.getByRole('button', { name: 'Show my half of the callback token' }).click();
    assert.is(await page.getByRole('dialog').locator('.key').innerText(), 'b'.repeat(24));
    await page.getByRole('dialog').getByRole('button', { name: 'OK', exact: true }).click();
    await page.getByRole('button', { name: 'Show my half' }).waitFor({ state: 'detached' });
  });

  it('tells a restricted agent what waits, and asks for nothing that would be refused', async () => {
    const { page, panel } = pages;
    await pages.changeUser(['agent'], ['reception']);
    const { accounts } = panel.identity.options.cache;
    await panel.identity.replace(restrict(accounts.at(-1)!, accounts), 'test');
    await pages.goTo('seat');
    await pages.show({});
    await page.getByText('You can take calls and handle emergencies').waitFor();
    await page.waitForLoadState('networkidle');
    assert.is(await page.getByText(/^(Voicemail|Callbacks)$/).count(), 0);
    assert.equal(
      panel.store.entries.filter(({ action }) => action === 'notAllowed'),
      [],
    );
  });
});
