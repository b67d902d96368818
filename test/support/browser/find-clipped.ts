/** Finds page content that is clipped and cannot be scrolled into view. */
import type { Page } from 'playwright-core';

interface Edges {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Shown {
  readonly scrollWidth: number;
  readonly clientWidth: number;
  readonly clientHeight: number;
  readonly innerText?: string;
  readonly parentElement: Shown | null;
  readonly getBoundingClientRect: () => Edges;
}

/**
 * Resizes the viewport and lists what does not fit: the page itself if it scrolls horizontally, clipped buttons, and
 * content below the bottom edge of the wall board, which cannot be scrolled.
 */
export async function findClipped(page: Page, width: number, height: number): Promise<readonly string[]> {
  await page.setViewportSize({ width, height });
  let clipped = await listClipped(page);
  // A page that fits itself to the window can need more than two frames on a busy machine.
  for (let tries = 0; tries < 10 && clipped.length > 0; tries += 1) {
    await page.waitForTimeout(200);
    clipped = await listClipped(page);
  }
  return clipped;
}

function listClipped(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const { document, getComputedStyle, requestAnimationFrame } = globalThis as unknown as {
      readonly document: {
        readonly documentElement: Shown;
        readonly querySelectorAll: (of: string) => Iterable<Shown>;
      };
      readonly getComputedStyle: (of: Shown) => { readonly overflowX: string; readonly visibility: string };
      readonly requestAnimationFrame: (draw: (atMs: number) => void) => void;
    };
    // Wait for the page to lay itself out at the new width.
    for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
    const { documentElement: root } = document;
    const isCutBy = (around: Shown | null, left: number, right: number): boolean => {
      if (around === null || around === root) return left < -1 || right > root.clientWidth + 1;
      const { overflowX } = getComputedStyle(around);
      // A wide table has its own scroll bar, so its content is reachable.
      if (overflowX === 'auto' || overflowX === 'scroll') return false;
      const edge = around.getBoundingClientRect();
      const isOver = overflowX !== 'visible' && (left < edge.left - 1 || right > edge.right + 1);
      return isOver || isCutBy(around.parentElement, left, right);
    };
    // The flow editor's canvas is moved by dragging.
    const cut = [...document.querySelectorAll('button:not(.react-flow__viewport *)')].filter((button) => {
      const { left, right } = button.getBoundingClientRect();
      const isSeen = right > left && getComputedStyle(button).visibility === 'visible';
      return isSeen && isCutBy(button.parentElement, left, right);
    });
    const below = [
      ...document.querySelectorAll('.wall :is(h1, h2, h3, p, li, time, [role=alert], .ant-card)'),
    ]
      .filter((one) => one.getBoundingClientRect().bottom > root.clientHeight + 1)
      .map(({ innerText = '' }) => `below the edge: ${innerText}`);
    const isWide = root.scrollWidth > root.clientWidth + 1;
    return [...(isWide ? ['the page'] : []), ...cut.map(({ innerText = '' }) => innerText), ...below];
  });
}

/** Waits for each selector, and returns those with a match that cannot be seen whole without scrolling. */
export async function findBelowFold(page: Page, ...selectors: readonly string[]): Promise<readonly string[]> {
  const { height } = page.viewportSize()!;
  const found: string[] = [];
  for (const selector of selectors) await page.locator(selector).first().waitFor();
  await page.evaluate('scrollTo(0, 0)');
  for (const selector of selectors)
    for (const match of await page.locator(selector).all()) {
      const box = await match.boundingBox();
      if (box === null || box.y + box.height > height) found.push(`${selector} ${JSON.stringify(box)}`);
    }
  return found;
}

/** Waits for each selector, and returns those whose first match is outside the window, scrolled out of its panel or covered. */
export async function findOutOfView(page: Page, ...selectors: readonly string[]): Promise<readonly string[]> {
  const found: string[] = [];
  for (const selector of selectors) await page.locator(selector).first().waitFor();
  await page.evaluate('scrollTo(0, 0)');
  for (const selector of selectors) {
    const isInView = await page
      .locator(selector)
      .first()
      .evaluate((one: Shown & { readonly contains: (other: unknown) => boolean }) => {
        const { document } = globalThis as unknown as {
          readonly document: { readonly elementFromPoint: (x: number, y: number) => unknown };
        };
        const { left, right, top, bottom } = one.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) =>
          one.contains(document.elementFromPoint((left + right) / 2, y)),
        );
      });
    if (!isInView) found.push(selector);
  }
  const size = await page.evaluate<number[]>(
    '[document.documentElement.scrollWidth, document.documentElement.scrollHeight]',
  );
  const { width, height } = page.viewportSize()!;
  return size.join() === [width, height].join() ? found : [...found, `the page is ${size.join(' by ')}`];
}
