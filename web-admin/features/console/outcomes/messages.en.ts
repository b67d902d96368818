import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.outcomes': 'Outcomes',
};
