import { AUDIO_FAULTS } from '../../schema/diagnosis.js';

const OF_AUDIO: string = AUDIO_FAULTS.map((fault) => `'${fault}'`).join(', ');

/**
 * An SQL expression on a row of `calls`: why the call was not connected, or NULL. Where it has a value, that is the call's
 * result, and elsewhere the end reason is. An end reason comes from a SIP status alone, so it makes a dead trunk "no answer".
 * The last finding counts, because a backup trunk may have reached the callee. It is derived when read, so that it also
 * corrects the calls that are already stored.
 */
export const CALL_DIAGNOSIS = `iif(answered_wall_ms IS NULL AND end_reason IN ('noAnswer', 'busy', 'refused'),
  (SELECT value ->> '$.diagnosis' FROM call_steps, json_each(detail ->> '$.report', '$.findings')
    WHERE call_id = calls.call_id AND kind = 'ended' AND value ->> '$.diagnosis' NOT IN (${OF_AUDIO})
    ORDER BY step_no DESC, key DESC LIMIT 1), NULL)` as const;
