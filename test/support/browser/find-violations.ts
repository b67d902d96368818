/** Checks a page's accessibility with axe-core. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

export interface Violation {
  readonly id: string;
  readonly impact: string;
  readonly targets: readonly string[];
}

/** Returns the serious and critical violations. */
export async function findViolations(page: Page): Promise<readonly Violation[]> {
  // Wait for transitions to finish, because intermediate colours would falsify contrast checks.
  await page.waitForFunction(() => {
    const { document } = globalThis as unknown as {
      document: {
        querySelector: (of: string) => unknown;
        getAnimations: () => { playState: string; effect: { getTiming: () => { iterations: number } } }[];
      };
    };
    const isMoving = document
      .getAnimations()
      .some(({ playState, effect }) => playState === 'running' && effect.getTiming().iterations !== Infinity);
    return !isMoving && document.querySelector('.ant-btn-loading') === null;
  });
  // Evaluate axe-core directly: the content security policy would block it as a script element.
  if (await page.evaluate<boolean>('globalThis.axe === undefined'))
    await page.evaluate(
      await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'),
    );
  return page.evaluate(async () => {
    const { axe } = globalThis as unknown as {
      axe: {
        run: (options: object) => Promise<{
          violations: { id: string; impact: string; nodes: { target: string[] }[] }[];
        }>;
      };
    };
    // Building selectors for the elements that pass would take most of the time.
    const { violations } = await axe.run({ resultTypes: ['violations'] });
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, impact, nodes }) => ({
        id,
        impact,
        targets: nodes.slice(0, 5).map(({ target }) => target.join(' ')),
      }));
  });
}
