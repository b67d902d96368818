/** Translates a validation hint as a Chinese page does. */
import { readPageTexts } from '#ops/tooling/setup/page-texts.mjs';
import { createHintTranslator } from '#web-admin/http/model/translate-hint.js';
import { projectRoot } from '../project-files.js';

export const fixInChinese = createHintTranslator((await readPageTexts(projectRoot)).zh.hints);
