/** Checks that every machine-readable code has UI text in both languages. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applianceErrors } from '#appliance/call-control/errors.js';
import { baseErrors } from '#cluster/base/base-errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { clusterErrors } from '#cluster/errors.js';
import { configErrors } from '#cluster/schema/errors.js';
import { panelErrors } from '#web-admin/errors.js';
import type { TextKey } from '#web-admin/ui/messages.js';
import { projectRoot, readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { APPROVAL_KINDS, ERRORS } from '#web-admin/manifests.js';

const read = (path: string): string => readFileSync(join(projectRoot, path), 'utf8');
const TEXTS = [zh, en];

/** Error codes that occur only at start-up or internally and never reach a page. */
const NOT_AT_A_PAGE =
  /^(PANEL_CANNOT_LISTEN|CONFIG_(BAD_ARGUMENT|DISCARDS_CHANGES|UNREADABLE)|COMMAND_FAILED|RPC_BAD_REQUEST|RETRY_\w+)$/;

/** Feature errors that no request of a page fails with. */
const NEEDS_NO_TEXT =
  /^(PARTNER_\w+|CHAT_BUSY|CHAT_UNAVAILABLE|HIS_OVERLOADED|RETENTION_BLOCKED|SURVEY_SERVICE_FAILED)$/;

/** Returns the string literals of the first union type after `start`, up to the next semicolon. */
function wordsOf(path: string, start: string): readonly string[] {
  const text = read(path);
  const from = text.indexOf(start);
  assert.ok(from >= 0, `${path} has "${start}"`);
  const union = text.slice(from, text.indexOf(';', from));
  return [...union.matchAll(/\| '(\w+)'/g)].map(([, word = '']) => word);
}

function hasTexts(prefix: string, words: readonly string[]): void {
  assert.ok(words.length > 5, `${prefix}: ${words.join(', ')}`);
  const missing = words.filter((word) => !TEXTS.every((text) => Object.hasOwn(text, `${prefix}.${word}`)));
  assert.equal(missing, []);
}

spec('UI text', (it) => {
  it('exists for call steps, end reasons and alarms', () => {
    hasTexts(
      'step',
      wordsOf('appliance/call-control/calls/model/call-types.ts', 'export interface CallStep {'),
    );
    hasTexts('end', wordsOf('appliance/call-control/calls/model/call-types.ts', 'export type EndReason ='));
    hasTexts('alarm', wordsOf('web-admin/site-state/decide-alarms.ts', 'type AlarmCode ='));
  });

  it('exists for every error that the panel can return', () => {
    const catalogues = [panelErrors, requestErrors, clusterErrors, applianceErrors, configErrors, baseErrors];
    const codes = catalogues.flatMap((catalogue) => Object.keys(catalogue));
    // Also a recording upload error, and the code for unexpected failures in another process (local-rpc.ts).
    hasTexts('error', [...codes.filter((code) => !NOT_AT_A_PAGE.test(code)), 'PROMPT_BAD_WAV', 'INTERNAL']);
  });

  it('exists for the errors of every feature', () => {
    const codes = [...readProjectFiles()]
      .filter(
        ([path, text]) =>
          /^(appliance\/business|web-admin\/features)\//.test(path) && text.includes('defineErrors('),
      )
      .flatMap(([, text]) => text.match(/(?<=^ {2})[A-Z][A-Z\d_]+(?=: )/gm) ?? []);
    hasTexts(
      'error',
      codes.filter((code) => !NEEDS_NO_TEXT.test(code)),
    );
  });

  it('exists for every error that a page names', () => {
    const codes = [...readProjectFiles()]
      .filter(([path]) => /^web-admin\/.*\.tsx$/.test(path))
      .flatMap(([, text]) => text.match(/(?<='error\.)\w+/g) ?? []);
    hasTexts('error', codes);
  });

  it('exists for every approval action', () => {
    const missing = APPROVAL_KINDS.filter(
      (kind) => !TEXTS.every((text) => Object.hasOwn(text, `approvalAction.${kind}`)),
    );
    assert.equal(missing, []);
  });

  it('exists for every audit action', () => {
    const files = readdirSync(join(projectRoot, 'web-admin'), { recursive: true, encoding: 'utf8' })
      .filter((path) =>
        /^auth\/.*\.ts$|(routes|save-change|route-registry|primary-site-commands)\.ts$/.test(path),
      )
      .map((path) => `web-admin/${path}`);
    const services = readdirSync(join(projectRoot, 'appliance/business'), {
      recursive: true,
      encoding: 'utf8',
    })
      .filter((path) => path.endsWith('.ts'))
      .flatMap((path) => [...read(`appliance/business/${path}`).matchAll(/\baudit\([\w.\s]+,\s*'(\w+)'/g)]);
    const actions = files.flatMap((file) => [
      ...read(file).matchAll(/(?:audit\([^']*|commandOf\(parts, '\w+', |\? )'([a-z]+(?:[A-Z][a-z]+)+)'/g),
    ]);
    hasTexts('audit', [...new Set([...actions, ...services].map(([, word = '']) => word))]);
  });
});

spec('the message files', (it) => {
  it('are all combined, and no key is defined in two of them', () => {
    const keys = readdirSync(join(projectRoot, 'web-admin'), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('/messages.ts'))
      .flatMap((path) => [...read(`web-admin/${path}`).matchAll(/^ {2}'([^']+)':/gm)])
      .map(([, key = '']) => key);
    const ofErrors = [...ERRORS].flatMap(([code, { page }]) => (page === undefined ? [] : `error.${code}`));
    assert.equal([...keys, ...ofErrors].toSorted(), Object.keys(zh).toSorted());
  });

  it('use the same placeholders in both languages', () => {
    const placeholdersOf = (text: string): string => [...new Set(text.match(/\{\w+\}/g))].toSorted().join();
    // English error texts may show the server's message, which has no Chinese counterpart.
    const keys = (Object.keys(zh) as TextKey[]).filter((key) => !en[key].includes('{message}'));
    assert.equal(
      keys.filter((key) => placeholdersOf(zh[key]) !== placeholdersOf(en[key])),
      [],
    );
  });
});
