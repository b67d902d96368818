/** The texts of all features, as the pages see them. */
import { MESSAGES } from '#web-admin/manifests.js';

export const { en, zh } = MESSAGES;
