/** Reads what an ADT message says about a stay or a visit (docs/integrator/hl7.md). Pure. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Encounter } from '#cluster/contracts/patient.js';
import type { Message } from '../../../base/hl7/message.js';
import { present, shorten } from '../records.js';
import type { Dialect } from './read-records.js';

/** PV1-2: HL7 table 0004, the Chinese CV09.00.404, and words. */
const INPATIENT = /^(I|3|住院)$/i;
const OUTPATIENT = /^([OER124]|门诊|急诊|体检)$/i;
const DIAGNOSES_MAX = 50;

/**
 * Returns the first of the times that is stated, but no later than the message. A date alone counts as the end of its
 * day. Undefined if that time cannot be read, which does not refuse the rest of the message.
 */
function findTime(
  { timestamps }: Dialect,
  messageWallMs: number,
  ...texts: readonly string[]
): number | undefined {
  const text = texts.find(Boolean);
  if (text === undefined) return messageWallMs;
  const wallMs = timestamps.find(text);
  return wallMs && Math.min(messageWallMs, wallMs + (/^\d{10}/.test(text) ? 0 : DAY_MS - 1));
}

/**
 * @param group The segments of one patient.
 * @param recorded When the event occurred according to EVN, or empty.
 * @returns Undefined if the message describes no encounter, as an A04 that only registers a person.
 */
export function findEncounter(
  group: Message,
  {
    event,
    recorded,
    messageWallMs,
  }: { readonly event: string; readonly recorded: string; readonly messageWallMs: number },
  dialect: Dialect,
): Encounter | undefined {
  const pv1 = group.find('PV1');
  if (pv1 === undefined) return undefined;
  const [patientClass, admitted] = [pv1.get(2), pv1.get(44)];
  // Without a visit number, the messages of one encounter have only its start in common.
  const id = shorten(pv1.get(19) || admitted);
  const departments = [pv1.get(3), pv1.get(3, 9), pv1.get(10), pv1.get(10, 2)].filter(Boolean);
  const codes = group.all('DG1').flatMap((dg1) => [dg1.get(3), dg1.get(3, 4)].filter(Boolean));
  const details = present({
    departments: departments.length === 0 ? undefined : departments.map((one) => shorten(one)),
    diagnoses: codes.length === 0 ? undefined : codes.slice(0, DIAGNOSES_MAX).map((one) => shorten(one)),
  });
  const stated = {
    ...details,
    isInpatient: INPATIENT.test(patientClass) || (event !== 'A04' && !OUTPATIENT.test(patientClass)),
    ...(dialect.isHistory !== true && { isLive: true as const }),
  };
  if (event === 'A03') {
    const endWallMs = findTime(dialect, messageWallMs, pv1.get(45), recorded);
    const startWallMs = admitted === '' ? undefined : findTime(dialect, messageWallMs, admitted);
    if (endWallMs === undefined) return undefined;
    return {
      ...stated,
      id: id || `end ${String(endWallMs)}`,
      status: 'ended',
      endWallMs,
      ...present({ startWallMs }),
    };
  }
  if (event === 'A01' || event === 'A06' || (event === 'A04' && id !== '')) {
    // PV1-44 of a change to inpatient is the start of the outpatient visit.
    const startWallMs = findTime(dialect, messageWallMs, event === 'A06' ? '' : admitted, recorded);
    return startWallMs === undefined
      ? undefined
      : { ...stated, id: id || `start ${String(startWallMs)}`, startWallMs };
  }
  if (id === '') return undefined;
  if (event === 'A11') return { id, status: 'cancelled' };
  if (event === 'A13') return { id, status: 'reopened' };
  return event === 'A02' || event === 'A08' ? { ...details, id } : undefined;
}
