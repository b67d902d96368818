/** The learned layer of triage, which the business process serves to call control and the panel. */
import type { ModelOpinion } from '../rules/triage/model/triage-types.js';
import { method } from '../base/contract.js';
import { string } from '../base/params.js';

export type TriageModelState = 'notInstalled' | 'loading' | 'ready' | 'failed';

export const TRIAGE_MODEL_CONTRACT = {
  /** Returns null unless the model is ready and has capacity. Call it through `triageWithModel`. */
  triageOpinion: method({ text: string }).returns<ModelOpinion | null>(),
  triageModelState: method({}).returns<TriageModelState>(),
};

export type TriageModelContract = typeof TRIAGE_MODEL_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends TriageModelContract {}
}
