/** Translates a validation hint as a Chinese page does. */
import { readPageTexts } from '#ops/tooling/setup/page-texts.mjs';
import { translateHint } from '#web-admin/http/model/translate-hint.js';
import { projectRoot } from '../project-files.js';
import type { Fix } from '#cluster/base/text-table.js';

const { hints } = (await readPageTexts(projectRoot)).zh;

export const fixInChinese = (problem: Fix | string): string | undefined =>
  translateHint(hints, typeof problem === 'string' ? { fix: problem } : problem);
