/** Starts Debian's Chromium for a test or a benchmark. */
import { chmod, writeFile } from 'node:fs/promises';
import { chromium, type Browser } from 'playwright-core';
import { settleCosts } from '../file-costs.js';

const CHROMIUM = '/usr/bin/chromium';
/** The same engine without the browser's own windows and services. A page test takes a fifth less CPU time with it. */
const HEADLESS_SHELL = '/usr/bin/chromium-headless-shell';

export interface LaunchOptions {
  readonly args?: readonly string[];
  /** For tests of pages alone. A test of a whole site uses the browser that users have. */
  readonly isHeadlessShell?: boolean;
  /** Starts the browser through another program, for example in a network namespace. */
  readonly wrapper?: {
    /** Where to write the script. */
    readonly path: string;
    /** Returns the shell command that starts `browser`. The browser's arguments are appended to it. */
    readonly command: (browser: string) => string;
  };
}

/** The caller must close the browser. */
export async function launchBrowser({
  args = [],
  isHeadlessShell = false,
  wrapper,
}: LaunchOptions = {}): Promise<Browser> {
  const program = isHeadlessShell ? HEADLESS_SHELL : CHROMIUM;
  if (wrapper !== undefined) {
    await writeFile(wrapper.path, `#!/bin/sh\nexec ${wrapper.command(program)} "$@"\n`);
    await chmod(wrapper.path, 0o755);
  }
  const browser = await chromium.launch({ executablePath: wrapper?.path ?? program, args: [...args] });
  const close = browser.close.bind(browser);
  // Chromium's processes end as orphans, so their CPU time must be read while they run.
  browser.close = async (options) => {
    settleCosts();
    await close(options);
    settleCosts();
  };
  return browser;
}
