/** What the canvas and the side panel share about the open flow. */
import { createContext, useContext } from 'react';
import type { Flow } from '#cluster/rules/flows/model/flow-types.ts';
import type { PromptView } from '../../prompts/schemas.ts';
import type { FlowCounts } from '../schemas.ts';
import type { Exit, Point, StepKind } from '../model/edit-flow.ts';
import type { Problem } from './find-problems.ts';

export interface Editor {
  /** Every step has a position. */
  readonly flow: Flow;
  readonly mayChange: boolean;
  /** @param field Consecutive changes of the same field are undone together. */
  readonly change: (flow: Flow, field?: string) => void;
  /** Adds a step and selects it. Without a position, it is placed next to `after` or in the middle of the view. */
  readonly addStep: (kind: StepKind, where: { readonly position?: Point; readonly after?: Exit }) => void;
  readonly selectedId: string | undefined;
  readonly select: (stepId: string | undefined) => void;
  /** Scrolls the canvas to a step. */
  readonly reveal: (stepId: string) => void;
  readonly problems: readonly Problem[];
  readonly prompts: readonly PromptView[];
  /** Returns the wording of a prompt, by default in the page's language, or its ID if it has none. */
  readonly promptText: (prompt: string, language?: Flow['language']) => string;
  readonly counts: FlowCounts | undefined;
  /** The steps that the simulated call has entered. */
  readonly path: readonly string[];
}

export const EditorContext = createContext<Editor | undefined>(undefined);

export function useEditor(): Editor {
  const editor = useContext(EditorContext);
  if (editor === undefined) throw new Error('the editor context was used outside its provider');
  return editor;
}
