/** The contact history and a contact's page, against an in-memory panel with a real rqlited. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { planContacts, planFailedCall } from '#test/support/panel/contact-records.js';
import { projectRoot } from '#test/support/project-files.js';
import { TracedNode } from '#test/support/sip/traced-node.js';
import { readPcap } from '#test/support/sip/tshark.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const DEADLINE_MS = 20_000;

spec('the contact history', { deadlineMs: 120_000 }, (it) => {
  it("leads from a search to a call's page, to the same caller's chat, and back to the search", async (t) => {
    const { client: store } = await startRqlited(t);
    await resetStore(store);
    await store.execute(planContacts(Date.now()), DEADLINE_MS);
    const pages = await PagesBrowser.open({
      roles: ['supervisor'],
      departments: ['reception', 'pharmacy'],
      database: store,
      cdrs: new RqliteCdrs({ store, dataKey, deadlineMs: DEADLINE_MS }),
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const { departments, numberPlan } = exampleRouting;
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, departments, numberPlan });
    const visit = { startWallMs: Date.now(), department: '心内科', doctor: '陈明' };
    panel.answers.set('contactChanges', {
      changes: [{ id: 'w', patientRef: 'mother', kind: 'book', state: 'done', visit }],
    });
    await panel.live.refreshDirectory();
    const inspect = async (name: string, ...texts: string[]): Promise<void> => {
      for (const text of texts) await page.getByText(text).filter({ visible: true }).first().waitFor();
      await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}.png`) });
      assert.equal(await findViolations(page), []);
      assert.not.match(await page.getByRole('main').innerText(), '+86');
    };
    await pages.goTo('contacts');
    await inspect('contacts', '139****0006', '7:58');
    for (const state of ['detached', 'visible'] as const) {
      await page.getByLabel('仅音质差').click();
      await page.getByRole('button', { name: /查\s*询/ }).click();
      await page.getByText('音质差', { exact: true }).waitFor();
      await page.getByText('139****0006').waitFor({ state });
    }
    await page.getByLabel('号码').fill('13800130901');
    await page.keyboard.press('Enter');
    await page.getByText('139****0006').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'English' }).click();
    await page.getByRole('row', { name: 'Inbound call' }).getByRole('link').click();
    await page.getByRole('button', { name: 'Show full number' }).click();
    await inspect(
      'contact-call',
      '13800130901',
      'The caller (trunk main) hung up.',
      'refused the caller ID of a forwarded call',
      'Packet loss made the audio choppy',
      '≈ 9.8 %',
      '心内科 陈明',
      'Queued',
      'Hidden notes: 1',
      '010****1234',
    );
    await page.getByRole('region', { name: 'Tickets' }).waitFor({ state: 'hidden' });
    assert.not.match(
      await page.getByRole('main').innerText(),
      '4 / 5',
      'the rating concerns this supervisor',
    );
    const [a, b] = [new TracedNode('a', store, new RealClock()), new TracedNode('b', store, new RealClock())];
    a.play('call-0', ['in INVITE', 'out 200 OK', 'out 200 OK', 'in ACK']);
    a.play('call-1', ['out INVITE', 'in 486 Busy Here']);
    b.play('call-0', ['in BYE']);
    await Promise.all([a.traces.flush(), b.traces.flush()]);
    await page.getByRole('button', { name: 'Show the ladder' }).click();
    await page.getByTitle('Extension 8001 → Node A: 486 Busy Here').click();
    await page.getByTitle('→ Node B: BYE').scrollIntoViewIfNeeded();
    await inspect('contact-ladder', '200 OK (SDP) ×2', 'From: <sip:138****0901@');
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download pcap' }).click(),
    ]);
    assert.is(
      readPcap(readFileSync(await saved.path()), 'sip.Call-ID').join(' '),
      'call-0 call-0 call-0 call-0 call-1 call-1 call-0',
    );
    await page.getByRole('row', { name: 'Chat' }).getByRole('link').click();
    await inspect('contact-chat', '报告出来了吗');
    await page.getByRole('region', { name: /survey|rating/i }).waitFor({ state: 'hidden' });
    await page.getByRole('link', { name: 'Back to the history' }).click();
    assert.is(await page.getByRole('textbox', { name: 'Number' }).inputValue(), '13800130901');
    assert.equal(pages.errors, []);
  });

  it("shows a call's rating to a duty manager", async (t) => {
    const { client: store } = await startRqlited(t);
    await resetStore(store);
    await store.execute(planContacts(Date.now()), DEADLINE_MS);
    const cdrs = new RqliteCdrs({ store, dataKey, deadlineMs: DEADLINE_MS });
    const pages = await PagesBrowser.open({ roles: ['dutyManager'], database: store, cdrs });
    t.defer(() => pages.close());
    await pages.goTo('contacts/call');
    await pages.page.getByText('4 / 5').waitFor();
    assert.match(await pages.page.getByRole('main').innerText(), '4 / 5');
  });

  it("leads an operator from a diagnosis to the trunk's settings", async (t) => {
    const { client: store } = await startRqlited(t);
    await resetStore(store);
    await store.execute(planContacts(Date.now()), DEADLINE_MS);
    const cdrs = new RqliteCdrs({ store, dataKey, deadlineMs: DEADLINE_MS });
    const pages = await PagesBrowser.open({
      roles: ['operations'],
      database: store,
      cdrs,
      width: 1366,
      height: 900,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const { trunks, emergencyExternal } = parseExampleCalls(parseSite(exampleSite()), true).telephony;
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, trunks });
    await panel.live.refreshDirectory();
    const options = { emergencyExternal, requireEncryption: { phones: false, trunks: false } };
    await page.route(/\/api\/devices\??$/, (route) =>
      route.fulfill({ json: { version: 1, phones: [], trunks, options } }),
    );
    for (const node of ['', 'b ', 'd '])
      panel.answers.set(`${node}deviceStatus`, { version: 1, contacts: {}, channels: {} });
    await store.execute(planFailedCall('dead', Date.now() - 60_000, 'noAnswer', 'unreachable'), DEADLINE_MS);
    await pages.goTo('contacts');
    await page.getByRole('row', { name: '运营商无响应' }).getByRole('link').click();
    await page.getByText('呼叫未接通：运营商无响应。').waitFor();
    await page.getByRole('region', { name: /同一号码/ }).waitFor({ state: 'hidden' });
    assert.not.match(await page.getByRole('main').innerText(), '无人接听');
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/contact-dead-trunk.png') });
    await pages.goTo('contacts/call');
    await page.getByText('运营商拒绝了转接呼叫的主叫号码').waitFor();
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/contact-diagnosis.png') });
    assert.equal(await findViolations(page), []);
    await page.getByRole('link', { name: '打开中继 main' }).first().click();
    await page.getByRole('dialog').locator(`input[value="${trunks[0]!.host}"]`).first().waitFor();
  });
});
