/** Describes exits, prompts and variables in the page's language. */
import { INTENT_EXIT } from '#cluster/rules/flows/model/flow-steps.ts';
import type { SayPart } from '#cluster/rules/flows/model/flow-types.ts';
import { codeText, type Texts } from '#web-admin/ui/i18n.tsx';

export function exitName(t: Texts, exit: string): string {
  if (exit.startsWith(INTENT_EXIT)) return t('flows.says', { intent: exit.slice(INTENT_EXIT.length) });
  return exit.length === 1 ? t('flows.press', { key: exit }) : codeText(t, 'flowExit', exit);
}

export function variableName(t: Texts, variable: string): string {
  return codeText(t, 'flowVariable', variable);
}

/** @param textOf Returns the wording of a prompt. */
export function sayText(t: Texts, say: readonly SayPart[], textOf: (prompt: string) => string): string {
  return say
    .map((part) => (part.kind === 'prompt' ? textOf(part.prompt) : `[${variableName(t, part.variable)}]`))
    .join(' ');
}
