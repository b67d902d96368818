/** How model/describe-... speak on a page: in its language, with the names of this site. */
import type { Speech } from '../features/calls/model/describe-call.ts';
import { useSpoken, wordOf } from './i18n.tsx';
import { callTakerName, departmentName, useSite } from './site-context.ts';

export function useSpeech(): Speech {
  const { t, language } = useSpoken();
  const { directory } = useSite();
  return {
    t,
    word: (family, word) => wordOf(t, family, word),
    department: (id) => departmentName(directory, id, language),
    seat: (id) => directory.seats.find((one) => one.id === id)?.extension ?? id,
    callTaker: (id) => callTakerName(directory, id),
  };
}
