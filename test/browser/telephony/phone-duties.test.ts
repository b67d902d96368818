/** An extension's device and its duties are one form on the Phones page. */
import { ChinesePage } from '#test/support/browser/chinese-page.js';
import { exampleSeats } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { connectStaff } from '#test/support/panel/staff-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

spec('an extension', { deadlineMs: 120_000 }, (it) => {
  it('gets its label and its duties in one form, also after a refusal', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 768 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const telephony = await connectStaff(panel, makeFolder(t));
    const ui = new ChinesePage(page);
    const seat = () => telephony.seats.find(({ extension }) => extension === '8005')!;
    const shoot = (name: string) =>
      page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/${name}.png`, animations: 'disabled' });
    const { departments } = seat();

    const seats = exampleSeats({ '8001': '1001' }).map((one) => ({
      ...one,
      seatId: one.seatId.replace('8001', '8005'),
    }));
    await pages.goTo('phones', { seats });
    await ui.row(/8005.*空闲/).waitFor();
    await shoot('phones');
    assert.equal(await findViolations(page), []);
    await page.getByRole('button', { name: '编辑 8005' }).click();
    await ui.choose('#departments', '用药咨询');
    await ui.fill({ '#label': '一楼窗口', '#mac': 'wrong' });
    await ui.click('保存');
    await page.locator('.ant-form-item-explain-error').waitFor();
    await shoot('phone-form');
    await ui.fill({ '#mac': '' });
    await ui.field('#takesEmergencies').click();
    await ui.submit();
    assert.equal(
      [seat().label, seat().departments, seat().takesEmergencies],
      ['一楼窗口', [...departments, 'pharmacy'], true],
    );
  });
});
