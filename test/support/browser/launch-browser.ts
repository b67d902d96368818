/** Starts Debian's Chromium for a test or a benchmark. */
import { chmod, writeFile } from 'node:fs/promises';
import { chromium, type Browser } from 'playwright-core';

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
  const browser = isHeadlessShell ? HEADLESS_SHELL : CHROMIUM;
  if (wrapper !== undefined) {
    await writeFile(wrapper.path, `#!/bin/sh\nexec ${wrapper.command(browser)} "$@"\n`);
    await chmod(wrapper.path, 0o755);
  }
  return chromium.launch({ executablePath: wrapper?.path ?? browser, args: [...args] });
}
