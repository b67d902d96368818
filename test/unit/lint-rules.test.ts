/**
 * Checks that .oxlintrc.jsonc reports the mistakes that it targets. They are seeded in a small separate project, which
 * is linted once with the real configuration. Each marked line must be reported by the named rule, and no other line by
 * any rule.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { assert, spec } from '#test/support/spec.js';
import { projectRoot } from '#test/support/project-files.js';

/** Lines that end in `// !rule` must be reported by that rule. */
const FILES: Readonly<Record<string, string>> = {
  'appliance/call-control/acd/model/dropped-promises.ts': `
import type { EventEmitter } from 'node:events';
declare function hangUp(call: string): Promise<void>;
declare const calls: string[];
export function listen(source: EventEmitter): void {
  source.on('bye', async () => { await hangUp('1'); }); // !no-misused-promises
}
export function forget(): void {
  hangUp('1'); // !no-floating-promises
}
export function later(schedule: (action: () => void) => void): void {
  schedule(async () => { await hangUp('1'); }); // !no-misused-promises
}
export function each(): void {
  calls.forEach(async (call) => { await hangUp(call); }); // !no-misused-promises
}
export function always(): number {
  if (hangUp('1')) return 1; // !no-misused-promises
  return 2;
}
export async function uncaught(): Promise<void> {
  try {
    return hangUp('1'); // !return-await
  } catch {
    return;
  }
}
export function executor(): Promise<void> {
  return new Promise(async (resolve) => { await hangUp('1'); resolve(); }); // !no-async-promise-executor
}
export async function nothing(): Promise<number> {
  return await 1; // !await-thenable
}
`,
  'appliance/call-control/acd/model/states.ts': `
type State = 'idle' | 'ringing' | 'talking';
export function sentence(state: State): string {
  switch (state) { // !switch-exhaustiveness-check
    case 'idle': return 'waits';
    case 'ringing': return 'rings';
  }
  return '';
}
export function refuse(): never {
  throw 'no such call'; // !only-throw-error
}
export function loose(value: any): unknown { // !no-explicit-any
  return value.call; // !no-unsafe-member-access
}
`,
  'appliance/call-control/acd/model/machine.ts': `
import { setTimeout as pause } from 'node:timers/promises'; // !no-restricted-imports
import { env } from 'node:process'; // !no-restricted-imports
export const wall = Date.now(); // !no-restricted-properties
export const start = performance.now(); // !no-restricted-properties
export const ticks = process.hrtime.bigint(); // !no-restricted-properties
export const luck = Math.random(); // !no-restricted-properties
export const home = process.env['HOME']; // !no-restricted-properties
export const other = env['HOME'];
export const known = new Date(0);
setTimeout(() => undefined, 1); // !no-restricted-globals
setInterval(() => undefined, 1); // !no-restricted-globals
setImmediate(() => undefined); // !no-restricted-globals
globalThis.setTimeout(() => undefined, 1); // !no-restricted-properties
await pause(1);
process.exit(1); // !no-restricted-properties
`,
  'appliance/business/new-feature/client.ts': `
import { request } from 'node:https'; // !no-restricted-imports
import { Socket } from 'node:net'; // !no-restricted-imports
import * as tls from 'node:tls'; // !no-restricted-imports
import http from 'node:http'; // !no-restricted-imports
import { createSocket } from 'node:dgram'; // !no-restricted-imports
import { isIP, type Server } from 'net';
export const clients = [request, Socket, tls, http, createSocket, isIP];
export type Listener = Server;
setTimeout(() => undefined, 1); // !no-restricted-globals
`,
  'web-admin/features/new-feature/client.ts': `
export const first = fetch('https://example.org'); // !no-restricted-globals
export const second = globalThis.fetch('https://example.org'); // !no-restricted-properties
`,
  'ops/drill/tested.ts': `
import { test } from 'uvu'; // !no-restricted-imports
import * as assert from 'uvu/assert'; // !no-restricted-imports
export const things = [test, assert];
`,
  'test/unit/some.test.ts': `
import { suite } from 'uvu'; // !no-restricted-imports
declare const it: { (name: string): void; only(name: string): void };
declare function work(): Promise<void>;
export const group = suite;
export const now = Date.now();
it('runs');
it.only('hides the others'); // !no-restricted-properties
work(); // !no-floating-promises
setTimeout(async () => { await work(); }, 1); // !no-misused-promises
`,
  'test/support/wrapper.ts': `
import { suite } from 'uvu';
export const group = suite;
`,
  'cluster/base/clock.ts': `
export const wall = Date.now();
export const timer = setTimeout(() => undefined, 1);
`,
  'appliance/sip-engine/main.ts': `
export const home = process.env['HOME'];
process.exit(0);
`,
  'ops/tooling/lab/wan/shuttle-main.ts': `
export const wall = Date.now();
`,
};

/** Returns `path:line rule` for every marked line. */
function expectedReports(): string[] {
  return Object.entries(FILES).flatMap(([path, text]) =>
    text.split('\n').flatMap((line, index) => {
      const rule = /\/\/ !(\S+)$/.exec(line)?.[1];
      return rule === undefined ? [] : [`${path}:${String(index + 1)} ${rule}`];
    }),
  );
}

function writeProject(folder: string): void {
  copyFileSync(join(projectRoot, '.oxlintrc.jsonc'), join(folder, '.oxlintrc.jsonc'));
  symlinkSync(join(projectRoot, 'node_modules'), join(folder, 'node_modules'));
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  const compilerOptions = {
    target: 'ES2023',
    module: 'NodeNext',
    strict: true,
    types: ['node'],
    noEmit: true,
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

interface Diagnostic {
  readonly filename: string;
  /** Such as `typescript(no-floating-promises)`. */
  readonly code: string;
  readonly labels: readonly { readonly span: { readonly line: number } }[];
}

function lint(folder: string): string[] {
  const args = ['node_modules/.bin/oxlint', '--format=json', ...Object.keys(FILES)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  assert.is(status, 1, stderr);
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: Diagnostic[] };
  return diagnostics.map(
    ({ filename, code, labels }) =>
      `${filename}:${String(labels[0]?.span.line)} ${code.replace(/^.*\(|\)$/g, '')}`,
  );
}

spec('lint rules', { deadlineMs: 60_000 }, (it, before) => {
  const reported: string[] = [];
  before({ deadlineMs: 60_000 }, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'wardline-lint-'));
    t.defer(() => {
      rmSync(folder, { recursive: true });
    });
    writeProject(folder);
    reported.push(...lint(folder));
  });

  for (const report of expectedReports()) {
    it(`report ${report}`, () => {
      assert.ok(reported.includes(report), `not among:\n${reported.join('\n')}`);
    });
  }

  it('do not report allowed code', () => {
    const placeOf = (report: string): string => report.split(' ')[0] ?? '';
    const seeded = new Set(expectedReports().map(placeOf));
    // Only the prohibiting rules count here, because the samples ignore style rules.
    const forbidding = reported.filter((report) => /no-restricted|misused|floating/.test(report));
    assert.equal(
      forbidding.filter((report) => !seeded.has(placeOf(report))),
      [],
    );
    assert.not.match(reported.join('\n'), /wrapper|clock|main\.ts/);
  });
});
