/** Speaks as the pages do, without a page. */
import type { TextKey } from '../../../web-admin/ui/messages.js';
import type { Speech } from '../../../web-admin/features/calls/model/describe-call.js';

/** @param names of departments, seats and call-takers, by their ids */
export function speakIn(
  texts: Readonly<Record<TextKey, string>>,
  names: Readonly<Record<string, string>>,
): Speech {
  return {
    t: (key, params = {}) =>
      texts[key].replaceAll(/\{(\w+)\}/g, (_, name: string) => String(params[name] ?? '')),
    word: (family, word) => (texts as Readonly<Record<string, string>>)[`${family}.${word}`] ?? word,
    department: (id) => names[id] ?? id,
    seat: (id) => names[id] ?? id,
    callTaker: (id) => names[id] ?? id,
  };
}
