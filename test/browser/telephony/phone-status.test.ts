/** What the Phones page says about each phone. Screenshots are left in artefacts/panel-shots. */
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('the state of the phones on the Phones page', { deadlineMs: 120_000 }, (it) => {
  it('shows each device and what keeps it from registering or ringing, in both languages', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 900 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const { seats } = exampleTelephony() as { readonly seats: readonly object[] };
    const atWallMs = panel.clock.wallMs();
    const registration = (address: string, state: string) => ({
      registrations: [
        {
          address,
          transport: 'tls',
          userAgent: 'Yealink SIP-T31G 124.86.0.40',
          registeredWallMs: atWallMs,
          state,
        },
      ],
    });
    const none = { version: 1, contacts: {}, channels: {} };
    panel.answers.set('devices', {
      version: 1,
      phones: seats.slice(0, 4).map((seat) => ({ ...seat, revision: '1', hasPassword: true })),
      trunks: [],
      options: {
        emergencyExternal: { trunkIds: [], number: '120', isDeclined: true },
        requireEncryption: { phones: false, trunks: false },
        phoneNetworks: ['10.77.0.0/24'],
        revision: '1',
      },
    });
    panel.answers.set('deviceStatus', {
      ...none,
      phones: {
        'seat-8001': registration('10.77.0.101', 'usable'),
        'seat-8002': { ...registration('10.77.0.102', 'usable'), refusedCall: { status: 488, atWallMs } },
        'seat-8003': registration('10.77.0.103', 'disconnected'),
      },
      sources: [
        { reason: 'certificateExpired', address: '10.77.0.103', atWallMs },
        { reason: 'tlsVersion', address: '10.77.0.150', atWallMs },
      ],
    });
    for (const node of ['b', 'd']) panel.answers.set(`${node} deviceStatus`, none);
    panel.answers.set('blockedAudio', []);
    await page.route('**/api/provisioning/requests', (route) => route.fulfill({ json: [] }));
    const inRow = (extension: string, text: string) =>
      page.getByRole('row').filter({ hasText: extension }).getByText(text).waitFor();

    await pages.goTo('phones');
    for (const [language, encryption, unregistered, expired, unseen, old] of [
      ['zh', '加密方式不兼容', '未注册', '证书已过期', '未收到该话机', 'TLS 版本过低'],
      [
        'en',
        'no common codec',
        'Not registered',
        'has expired',
        'No request of this phone',
        'TLS is too old',
      ],
    ] as const) {
      await pages.setLanguage(language);
      await inRow('8001', '10.77.0.101 TLS · Yealink SIP-T31G 124.86.0.40');
      await inRow('8002', encryption);
      await inRow('8003', unregistered);
      await inRow('8003', expired);
      await inRow('8004', unseen);
      const strangers = page.getByRole('alert').filter({ hasText: old });
      assert.equal((await strangers.innerText()).match(/10\.77\.0\.\d+/g), ['10.77.0.150']);
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/phone-status-${language}.png` });
    }
    assert.equal(await findViolations(page), []);
  });
});
