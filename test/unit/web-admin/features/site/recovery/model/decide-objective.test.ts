import type { Operation } from '#ops/runner/plan.js';
import { cases } from '#test/support/cases.js';
import { measuredRun as run } from '#test/support/panel/measured-run.js';
import {
  decideVerdict,
  findExcessLag,
  findProof,
} from '#web-admin/features/site/recovery/model/decide-objective.js';

const PROOF = { ms: 36_000, kind: 'shadow', wallMs: 200, hasFailedSince: false, isOld: false };

cases('the proof of the RTO', (runs: readonly Operation[]) => findProof(runs, 'rtoMs', 100), [
  ['is missing without a drill', [], null],
  ['is what a drill measured, and not how long it took', [run(200)], PROOF],
  [
    'comes from the latest drill, also if an earlier one was faster',
    [run(150, { rtoMs: 9 }), run(200)],
    PROOF,
  ],
  ['never comes from a failed drill', [run(200, { state: 'failed' })], null],
  ['notes a later failure', [run(200), run(300, { state: 'failed' })], { ...PROOF, hasFailedSince: true }],
  ['ignores an earlier failure', [run(200), run(150, { state: 'failed' })], PROOF],
  [
    'ignores an aborted and a running drill',
    [run(200), run(300, { state: 'aborted' }), run(400, { state: 'running' })],
    PROOF,
  ],
  [
    'skips a promotion that could not measure it',
    [run(200), { ...run(300, { kind: 'promotion' }), steps: [] }],
    PROOF,
  ],
  ['is old before the limit', [run(99)], { ...PROOF, wallMs: 99, isOld: true }],
]);

cases('the verdict on an objective', (given: Parameters<typeof decideVerdict>) => decideVerdict(...given), [
  ['is met at the target', [PROOF, 36], 'met'],
  ['is missed above it', [PROOF, 35], 'missed'],
  ['is not met without a target', [PROOF, null], 'noTarget'],
  ['is not met without a proof, however small the lag', [null, 60, 0], 'unproved'],
  ['is not met after a failure', [{ ...PROOF, hasFailedSince: true }, 60], 'failedSince'],
  ['is not met by an old proof', [{ ...PROOF, isOld: true }, 60], 'old'],
  ['is missed while the lag exceeds the target', [PROOF, 60, 60_001], 'missed'],
  ['is not met while the lag cannot be measured', [PROOF, 60, null], 'unmeasured'],
]);

cases(
  'the lag above the target of the RPO',
  (given: Parameters<typeof findExcessLag>) => findExcessLag(...given),
  [
    ['is absent at the target', [{ storeMs: 60_000, recordingsMs: 0 }, 60], undefined],
    ['is absent without a target', [{ storeMs: 900_000, recordingsMs: 0 }, null], undefined],
    ['is that of the database', [{ storeMs: 61_000, recordingsMs: null }, 60], 61_000],
    ['is that of the recordings, if it is longer', [{ storeMs: 61_000, recordingsMs: 99_000 }, 60], 99_000],
  ],
);
