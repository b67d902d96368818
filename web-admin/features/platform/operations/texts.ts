/** The panel's texts on the server, for reports and the command line. */
import { en, zh } from '#web-admin/ui/messages.js';
import type { OperationTexts } from './model/describe-operation.js';

export function textsOf(language: 'zh' | 'en', zone: string): OperationTexts {
  const all: Readonly<Record<string, string>> = language === 'zh' ? zh : en;
  return {
    find: (key, params = {}) => all[key]?.replaceAll(/\{(\w+)\}/g, (_, name: string) => params[name] ?? ''),
    zone,
  };
}
