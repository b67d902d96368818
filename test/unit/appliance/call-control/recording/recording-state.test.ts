import type { CallRecordingState, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { decideStatus, planCommand } from '#appliance/call-control/recording/model/recording-state.js';
import { assert, spec } from '#test/support/spec.js';

const consent = (answer: 'accepted' | 'declined'): CallRecordingState => ({
  consent: { answer, notice: 'hash', legId: 'caller' },
});

const SITUATIONS: Readonly<Record<string, CallRecordingState>> = {
  off: {},
  notice: { isRequested: true },
  declined: consent('declined'),
  recording: { ...consent('accepted'), state: 'recording' },
  paused: { ...consent('accepted'), state: 'paused' },
};

/** The status under the policy `onDemand` after each event. */
const MATRIX = {
  off: { record: 'notice', pauseRecording: 'off', emergency: 'recording', never: 'never' },
  notice: { record: 'notice', pauseRecording: 'notice', emergency: 'recording', never: 'never' },
  declined: { record: 'notice', pauseRecording: 'declined', emergency: 'recording', never: 'never' },
  recording: { record: 'recording', pauseRecording: 'paused', emergency: 'recording', never: 'never' },
  paused: { record: 'recording', pauseRecording: 'paused', emergency: 'recording', never: 'never' },
};

const POLICY = { mode: 'onDemand', retentionClass: 'outpatient' } as const;

spec('recording state matrix', (it) => {
  for (const [status, expected] of Object.entries(MATRIX)) {
    it(`a call that is "${status}"`, () => {
      const caller = { legId: 'caller', party: { kind: 'trunk' } };
      const call = { caller, isEmergency: false, recording: SITUATIONS[status] } as CallState;
      const after = (command: 'record' | 'pauseRecording'): string =>
        decideStatus({ ...call, ...planCommand(call, POLICY, command, 'seat').change }, POLICY);
      assert.is(decideStatus(call, POLICY), status);
      assert.equal(
        {
          record: after('record'),
          pauseRecording: after('pauseRecording'),
          emergency: decideStatus({ ...call, isEmergency: true }, POLICY),
          never: decideStatus(call, { ...POLICY, mode: 'never' }),
        },
        expected,
      );
    });
  }
});
