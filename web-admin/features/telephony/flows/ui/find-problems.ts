/** Validates a draft in the browser, with the schema and the rules that call control applies on activation. */
import type { Flow, Flows, FlowStep } from '#cluster/rules/flows/model/flow-types.ts';
import { validateFlow, type FlowReferences } from '#cluster/rules/flows/model/validate-flow.ts';
import { FlowsConfigSchema } from '#cluster/schema/flows.ts';
import { checkAgainstSchema } from '#cluster/schema/check-schema.ts';
import { partsOf } from '#web-admin/http/model/field-path.ts';
import { codeText, fixText, type I18n, type Language } from '#web-admin/ui/i18n.tsx';
import { exitName, variableName } from './flow-texts.ts';

export interface Problem {
  readonly flowId: string;
  readonly stepId: string | undefined;
  readonly exit?: string | undefined;
  /** The invalid field of the step. */
  readonly field?: string;
  readonly text: string;
}

type FieldFixes = readonly { readonly field: string; readonly fix: string }[];

/** Schema validation is too slow to repeat for every step at each keystroke. */
const fixesByStep = new WeakMap<FlowStep, FieldFixes>();

function checkFields(step: FlowStep): FieldFixes {
  const known = fixesByStep.get(step);
  if (known !== undefined) return known;
  const flow = { id: 'a', names: { zh: 'a', en: 'a' }, start: 'a', steps: [step] };
  const { problems } = checkAgainstSchema(FlowsConfigSchema, { version: 1, flows: [flow] });
  // A path has the form flows[0].steps[0].field.
  const fixes = problems.map(({ path, fix }) => ({ field: String(partsOf(path)[4]), fix }));
  fixesByStep.set(step, fixes);
  return fixes;
}

export function findProblems(
  flow: Flow,
  references: FlowReferences,
  { t, language }: I18n,
): readonly Problem[] {
  const flowId = flow.id;
  const ofFields = flow.steps.flatMap((step): Problem[] =>
    step.kind === 'http' && step.requestId === ''
      ? [{ flowId, stepId: step.id, text: t('flowProblem.noRequest') }]
      : checkFields(step).map(({ field, fix }) => ({
          flowId,
          stepId: step.id,
          field,
          text: fixText(language, { fix }),
        })),
  );
  const ofRules = validateFlow(flow, references).map(({ code, stepId, exit, value }) => {
    const params = { exit: exitName(t, exit ?? ''), value: variableName(t, value ?? '') };
    const word = code === 'missingPrompt' && value === undefined ? 'noPrompt' : code;
    return { flowId, stepId, exit, text: codeText(t, 'flowProblem', word, params) };
  });
  const ofName = Object.values(flow.names).includes('')
    ? [{ flowId, stepId: undefined, text: t('flowProblem.noName') }]
    : [];
  return [...ofName, ...ofFields, ...ofRules];
}

const FILE_PROBLEMS_MAX = 5;

/** Parses an exported file and fills in defaults. If it is invalid, returns its first problems, each naming a field. */
export function readFlowsFile(
  text: string,
  language: Language,
): Flows | { readonly problems: readonly string[] } {
  let input: unknown;
  try {
    input = JSON.parse(text);
  } catch {
    return { problems: [] };
  }
  const { config, problems } = checkAgainstSchema(FlowsConfigSchema, input);
  if (problems.length === 0) return config as Flows;
  return {
    problems: problems
      .slice(0, FILE_PROBLEMS_MAX)
      .map(({ path, fix }) => `${path} ${fixText(language, { fix })}`),
  };
}
