import { lacksProof, TASK_RESULTS } from '#appliance/business/patients/tasks/model/results.js';
import { cases } from '#test/support/cases.js';

cases(
  'the results that go to a supervisor',
  (hasSpoken: boolean) => [...TASK_RESULTS, undefined].filter((result) => lacksProof(result, hasSpoken)),
  [
    [
      'are those that report a conversation that has not been shown',
      false,
      ['confirmed', 'declined', 'reached', 'wrongNumber', 'doNotContact', 'deceased'],
    ],
    ['are none after an answered call', true, []],
  ],
);
