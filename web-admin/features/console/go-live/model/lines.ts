/**
 * The lines of the go-live check, and their description for the page and `wardline doctor`. Pure. A new line needs an
 * entry here and in plan.ts, the texts `operationStep.goLive.<id>` and `goLive.help.<id>`, and a section in the guide.
 */
import type { GoLiveLine } from '#ops/drill/go-live-contract.js';
import type { Operation, StepRecord } from '#ops/runner/plan.js';
import {
  describeFailure,
  describeStep,
  listFailures,
  type OperationTexts,
} from '../../../platform/operations/model/describe-operation.js';

export const GO_LIVE_KIND = 'goLive';

/** In the order in which they are tested. `page` is where a problem is fixed, and `section` is in the guide. */
export const LINES = [
  { id: 'nodes', page: 'nodes', section: 'nodes' },
  { id: 'trunks', page: 'trunks', section: 'trunks' },
  { id: 'phones', page: 'phones', section: 'phones' },
  { id: 'emergency', page: 'trunks', section: 'emergency-path' },
  { id: 'emergencyKey', page: 'routing', section: 'emergency-key' },
  { id: 'speech', page: 'speech', section: 'spoken-emergency' },
  { id: 'clock', page: 'nodes', section: 'clock' },
  { id: 'certificates', page: 'nodes', section: 'certificates' },
  { id: 'firewall', page: 'nodes', section: 'firewall' },
  { id: 'theft', page: 'hardware', section: 'stolen-server' },
  { id: 'store', page: 'nodes', section: 'store' },
  { id: 'recordings', page: 'storage', section: 'recordings' },
  { id: 'backup', page: 'backups', section: 'backup' },
  { id: 'custodians', page: 'keys', section: 'key-custodians' },
  { id: 'alerts', page: 'alerts', section: 'alert-delivery' },
  { id: 'drill', page: 'recovery', section: 'last-drill' },
  { id: 'alarms', page: 'alerts', section: 'open-alarms' },
] as const;

export type LineId = (typeof LINES)[number]['id'];

/** The problems that are not fixed on their line's page. */
const PAGES: Readonly<Record<string, string>> = {
  GO_LIVE_NOT_TESTED: 'nodes',
  GO_LIVE_NODE_SILENT: 'nodes',
  GO_LIVE_ALARM: 'alerts',
  GO_LIVE_NO_VAULT: 'nodes',
  GO_LIVE_NO_ADDRESS: 'nodes',
  GO_LIVE_NO_EMERGENCY_NUMBER: 'routing',
  GO_LIVE_UNDIALABLE: 'routing',
  GO_LIVE_EMERGENCY_UNSTAFFED: 'phones',
  GO_LIVE_EMERGENCY_ONE_SIDED: 'phones',
  GO_LIVE_AUDIO_BLOCKED: 'phones',
  GO_LIVE_EXTERNAL_UNDECIDED: 'phones',
  GO_LIVE_EXTERNAL_LOOPS: 'phones',
  GO_LIVE_KEY_UNANNOUNCED: 'flows',
  GO_LIVE_KEY_PROMPT: 'prompts',
  GO_LIVE_SPEECH_IGNORED: 'routing',
  GO_LIVE_CLOCK_ADRIFT: 'network',
  GO_LIVE_THEFT_UNDECIDED: 'go-live',
  GO_LIVE_STORE_FAULTY: 'upgrade',
  GO_LIVE_STORE_UNSUPPORTED: 'upgrade',
  GO_LIVE_STORE_UNQUALIFIED: 'upgrade',
  DRILL_TEST_CALL_FAILED: 'nodes',
};

/** These say that a part could not be tested, and not that it is broken. */
const UNTESTED: ReadonlySet<string> = new Set([
  'GO_LIVE_NOT_TESTED',
  'GO_LIVE_NODE_SILENT',
  'GO_LIVE_NO_ADDRESS',
  'GO_LIVE_HOST_UNMANAGED',
  'GO_LIVE_TRUNK_NOT_PROBED',
  'GO_LIVE_TRUNK_ONE_LISTED',
  'GO_LIVE_TEST_CALL_UNPROVEN',
  'GO_LIVE_TRUNK_BUSY',
  'GO_LIVE_PHONE_UNCHECKED',
  'GO_LIVE_CLOCK_UNKNOWN',
  'GO_LIVE_CLOCK_NOT_COMPARED',
  'GO_LIVE_UNLOCKING_UNKNOWN',
  'GO_LIVE_BACKUP_TARGET_IDLE',
  'OPERATION_STEP_TIMEOUT',
  'OPERATION_ABORTED',
]);

/** The texts of all operations' steps share one name space. */
export function stepIdOf(id: LineId): string {
  return `goLive.${id}`;
}

function stateOf(step: StepRecord): GoLiveLine['state'] {
  if (step.state === 'pending' || step.state === 'running') return step.state;
  if (step.state === 'done') return 'passed';
  return listFailures(step).every(({ code }) => UNTESTED.has(code)) ? 'untested' : 'failed';
}

/** @param operation Undefined lists the lines before the first check. */
export function describeLines(
  operation: Pick<Operation, 'steps'> | undefined,
  texts: OperationTexts,
): readonly GoLiveLine[] {
  return LINES.map(({ id, page, section }) => {
    const stepId = stepIdOf(id);
    const step: StepRecord = operation?.steps.find((one) => one.id === stepId) ?? {
      id: stepId,
      state: 'pending',
    };
    const { title, findings } = describeStep(step, texts);
    const problems = listFailures(step).map((failure) => ({
      code: failure.code,
      // The messages of the error catalogues start in lower case.
      text: describeFailure(failure, texts).replace(/^[a-z]/, (letter) => letter.toUpperCase()),
      page: PAGES[failure.code] ?? page,
    }));
    return {
      id,
      state: stateOf(step),
      title,
      findings,
      hasWarning: step.findings?.['hasNoFallbackTrunk'] === true,
      problems,
      guide: `docs/administrator/go-live.md#${section}`,
    };
  });
}
