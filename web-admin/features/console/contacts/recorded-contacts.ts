/** Adds what the recording index knows to the history. A recording can outlast its CDR, or never have had one. */
import { getContact, newestOf } from '#appliance/business/channels/contacts/index.js';
import type { ContactSummary } from '#appliance/business/channels/contacts/schemas.js';
import type { CallFilter } from '#cluster/store/cdr/cdr-read-port.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { REQUESTER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { findVisible } from '../../recording/recordings/access-rules.js';
import type { Recording } from '../../recording/recordings/recording-index.js';
import type { Parts } from './feature.js';

const mayRequest = ({ roles }: AccountRecord): boolean =>
  REQUESTER_ROLES.some((role) => roles.includes(role));

function summarise({ callId, startedWallMs, durationMs }: Recording): ContactSummary {
  return {
    contactId: callId,
    channel: 'call',
    direction: '',
    openedWallMs: startedWallMs,
    caller: '',
    dialled: '',
    divertedFrom: null,
    department: null,
    agent: null,
    isEmergency: false,
    isRecorded: true,
    isPoorQuality: false,
    waitedMs: null,
    talkedMs: durationMs,
    estimated: null,
    endReason: 'noCdr',
    disposition: null,
  };
}

/** @param page One page of a search that filters by nothing but time. */
export async function addLoneRecordings(
  parts: Parts,
  account: AccountRecord,
  { fromWallMs, toWallMs, before, limit }: CallFilter,
  page: readonly ContactSummary[],
): Promise<readonly ContactSummary[]> {
  if (!mayRequest(account)) return page;
  // Only the period that the page covers is read, because few recordings lack a CDR.
  const lone = await findVisible(parts, account, {
    from: page[limit - 1]?.openedWallMs ?? fromWallMs,
    to: toWallMs,
    beforeMs: before?.openedWallMs,
    beforeId: before?.callId,
    lacksCdr: true,
    limit,
  });
  return newestOf([...page, ...lone.map(summarise)], limit);
}

/** @throws PANEL_NOT_FOUND */
export async function getRecordedContact(
  parts: Parts,
  account: AccountRecord,
  id: string,
): Promise<ContactSummary> {
  if (!mayRequest(account)) return getContact(parts, account, id);
  const [recording] = await findVisible(parts, account, { callId: id, limit: 1 });
  if (recording?.call === null) return summarise(recording);
  const contact = await getContact(parts, account, id);
  // The page says so if the recording of a call that has ended is gone.
  return {
    ...contact,
    isRecorded: recording !== undefined || (contact.isRecorded && contact.endReason !== null),
  };
}
