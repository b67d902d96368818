import type { Page } from 'playwright-core';

/** Lets a test leave a half-filled form. A test that listens for dialogs answers them itself. */
export function acceptLeaving(page: Page): void {
  page.on('dialog', (dialog) => {
    if ((page as unknown as NodeJS.EventEmitter).listenerCount('dialog') === 1)
      dialog.accept().catch(() => undefined);
  });
}
