/** The panel's texts on the server, for reports and the command line. */
import type { OperationTexts } from './model/describe-operation.js';

export function textsOf(all: Readonly<Record<string, string>>, zone: string): OperationTexts {
  return {
    find: (key, params = {}) => all[key]?.replaceAll(/\{(\w+)\}/g, (_, name: string) => params[name] ?? ''),
    zone,
  };
}
