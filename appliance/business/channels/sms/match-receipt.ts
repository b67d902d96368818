/** Decides which submitted message a delivery receipt refers to. Pure. */

/** How a receipt writes the ID of the response: unchanged, converted to decimal, or converted to hexadecimal. */
export type Spelling = 'same' | 'decimal' | 'hex';

/** One part of a message that the gateway has accepted. */
export interface Submission {
  readonly messageId: string;
  readonly gatewayId: string;
  readonly numberHash: string;
  /** A time before the gateway received it. */
  readonly wallMs: number;
  /** Null until it has a receipt. */
  readonly status: string | null;
}

export interface ReceiptEvidence {
  readonly gatewayId: string;
  /** The hashes of the recipient's number. Empty if the receipt does not name it. */
  readonly numberHashes: readonly string[];
  readonly wallMs: number;
}

/** The two readings of an ID of this length are millions apart, so a counter does not produce both within a week. */
const DISTINCT_ID_LENGTH = 8;

/** Removes the differences in case, padding, quoting and sign between a response and its receipt. */
export function normaliseId(written: string): string {
  const id = written.toLowerCase().replaceAll(/^[\s"'<{]+|[\s\0"'>},;]+$/g, '');
  // Some centres print a 32-bit or 64-bit ID as a signed integer.
  if (/^-\d+$/.test(id)) return BigInt.asUintN(Number(id) < -(2 ** 31) ? 64 : 32, BigInt(id)).toString();
  const isUuid = /^\w{8}(-\w{4}){3}-\w{12}$/.test(id);
  return (isUuid ? id.replaceAll('-', '') : id).replace(/^(0x)?0*(?=.)/, '');
}

/** Returns the IDs that the response may have had, given the normalised ID of a receipt. */
export function listReadings(id: string): ReadonlyMap<Spelling, string> {
  const readings = new Map<Spelling, string>([['same', id]]);
  if (/^\d+$/.test(id)) readings.set('decimal', BigInt(id).toString(16));
  if (/^[\da-f]+$/.test(id)) readings.set('hex', BigInt(`0x${id}`).toString());
  return readings;
}

/**
 * @param usual The spelling of the last receipt that showed one. `unproven` if none has, and a response has been lost.
 * @returns Undefined unless exactly one submission fits. `spelling` is null if this receipt does not show it.
 */
export function matchReceipt(
  { gatewayId, numberHashes, wallMs }: ReceiptEvidence,
  submissions: readonly Submission[],
  usual: Spelling | 'unproven' | undefined,
): { readonly submission: Submission; readonly spelling: Spelling | null } | undefined {
  const hasNumber = numberHashes.length > 0;
  const possible = [...listReadings(gatewayId)].flatMap(([spelling, id]) =>
    submissions
      .filter((one) => one.gatewayId === id && one.wallMs <= wallMs)
      .filter((one) => !hasNumber || numberHashes.includes(one.numberHash))
      .map((submission) => ({ submission, spelling })),
  );
  const expected = possible.filter(({ spelling }) => spelling === usual);
  // A short ID that fits only in an unusual spelling probably belongs to a message whose response was lost.
  const isUnchanged = usual === 'unproven' && possible.some(({ spelling }) => spelling === 'same');
  const mayDiffer = usual === undefined || isUnchanged || hasNumber || gatewayId.length >= DISTINCT_ID_LENGTH;
  const fitting = expected.length === 0 && mayDiffer ? possible : expected;
  if (new Set(fitting.map(({ submission }) => submission.gatewayId)).size > 1) return undefined;
  // A centre may reuse an ID, for example after a restart.
  const [match, ...others] = fitting.filter(({ submission }) => submission.status === null);
  if (match === undefined || others.some(({ submission }) => submission !== match.submission))
    return undefined;
  return possible.every(({ spelling }) => spelling === match.spelling) ? match : { ...match, spelling: null };
}
