import { approvePending } from '../panel/approve-pending.js';
import type { PagesBrowser } from './pages-browser.js';

/** Sets the site's public address on its page, in either language, with a second person. */
export async function setPublicAddress(pages: PagesBrowser, address: string): Promise<void> {
  const { page, panel } = pages;
  const save = () => page.locator('#address button[type=submit]').click();
  await pages.goTo('public-address');
  await page.locator('#address_publicUrl').fill(address);
  await save();
  await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
  await approvePending(panel);
  await save();
  await page.locator('#address .ant-descriptions').getByText(new URL(address).origin).first().waitFor();
}
