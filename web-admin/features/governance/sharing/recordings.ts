/** Decides which of a patient's recordings a partner may download. */
import { findContactIds } from '#appliance/business/governance/sharing/index.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { recentRequests } from '../../recording/recordings/access-rules.js';
import { covers, type AccessRequest } from '../../recording/recordings/model/access-request.js';
import { mayExport } from '../../recording/recordings/playback/shared-recording.js';
import { findRecordings, type Recording } from '../../recording/recordings/recording-index.js';
import { caseNumberOf } from '#appliance/business/governance/sharing/model/terms.js';
import type { Parts } from './feature.js';

export interface ConsentRecording {
  readonly recording: Recording;
  /** The requests that name this consent and this call, newest first. */
  readonly requests: readonly AccessRequest[];
  /** The grant under which the partner can download the recording now. */
  readonly grantId: string | undefined;
}

const RECORDINGS_MAX = 200;

/** Returns the patient's recordings, newest first. */
export async function findConsentRecordings(
  parts: Parts,
  consentId: string,
  card: PatientCard,
): Promise<readonly ConsentRecording[]> {
  const callIds = await findContactIds(parts.context, card);
  const recordings = await findRecordings(parts.store, parts.dataKey, { callIds, limit: RECORDINGS_MAX });
  const ofConsent = recentRequests(parts)
    .filter(({ grant }) => grant.caseNumber === caseNumberOf(consentId) && grant.callIds !== undefined)
    .toSorted((a, b) => b.record.requestedWallMs - a.record.requestedWallMs);
  return Promise.all(
    recordings.map(async (recording) => {
      const requests = ofConsent.filter(({ grant }) => covers(grant, recording));
      const isUsable = await Promise.all(
        requests.map(({ grant }) => mayExport(parts, grant.grantId, recording)),
      );
      return { recording, requests, grantId: requests[isUsable.indexOf(true)]?.grant.grantId };
    }),
  );
}
