import type { Page } from 'playwright-core';

/** Starts a bulk load on the interfaces page of a site with one interface, in either language. */
export async function startBulkLoad(page: Page, path: string): Promise<void> {
  await page.getByRole('tab', { name: /Bulk load|批量导入/ }).click();
  await page.fill('#bulk_exported', '2025-03-02 00:00');
  await page.keyboard.press('Tab');
  await page.setInputFiles('#bulk input[type=file]', path);
  await page.click('#bulk button[type=submit]');
}
