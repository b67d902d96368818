/** Texts for the outcome charts. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.outcomes': { en: 'Outcomes', zh: '服务成效' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
