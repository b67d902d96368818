import { MESSAGES } from '#web-admin/manifests.js';

/** Every alarm that has texts. */
export const ALARM_CODES = Object.keys(MESSAGES.en).flatMap(
  (key) => /^alarm\.(?!unknown)(.*)\.next$/.exec(key)?.[1] ?? [],
);
