/** English UI text for the version history of routing and settings. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'routing.version': 'Version',
  'routing.active': 'Active',
  'routing.createdBy': 'Created',
  'routing.activatedBy': 'Activated',
  'routing.activate': 'Activate',
  'routing.activateSure': 'Activate version {version}?',
  'routing.activated': 'Version activated',
  'routing.rollBack': 'Roll back',
  'routing.rollBackSure': 'Roll back to the previously active version {version}?',
  'routing.rolledBack': 'Rolled back',
  'routing.versions': 'Version history',
};
