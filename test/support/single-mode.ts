/** Single mode (ops/tooling/lab/single-mode.ts), which `npm test` selects where it cannot create namespaces. */
import type { TestContext } from './spec-case.js';

export const isSingleMode = process.env['WARDLINE_SINGLE'] === '1';

export function skipWithoutNamespaces(t: Pick<TestContext, 'skip'>): void {
  if (isSingleMode) t.skip('needs network namespaces, which single mode does not use');
}
