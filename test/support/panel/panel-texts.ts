/** The texts of all features, as the pages see them. */
import { createFixTranslator } from '#web-admin/http/model/fixes-zh.js';
import { FEATURES, MESSAGES } from '#web-admin/manifests.js';

export const { en, zh } = MESSAGES;
export const fixInChinese = createFixTranslator(FEATURES);
