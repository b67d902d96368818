import { decideSiteRecordingMode, type RECORDING_MODES } from '#cluster/base/recording-policy.js';
import { cases } from '#test/support/cases.js';

cases<readonly ((typeof RECORDING_MODES)[number] | undefined)[]>(
  'the recording mode of a new department',
  (modes) =>
    decideSiteRecordingMode(modes.map((mode) => (mode === undefined ? {} : { recording: { mode } }))),
  [
    ['is always on a site that records every department', ['always', 'always'], 'always'],
    ['is always if half of the departments are', ['always', 'onDemand'], 'always'],
    [
      'is on demand if only the emergency department is recorded',
      ['always', 'onDemand', 'onDemand'],
      'onDemand',
    ],
    ['does not follow the departments without a policy', ['always', undefined, undefined], 'always'],
    ['does not follow the confidential departments', ['always', 'never', 'never'], 'always'],
    ['is on demand on a site that records nothing', ['never'], 'onDemand'],
  ],
);
