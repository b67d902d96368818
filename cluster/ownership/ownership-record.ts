/**
 * What a node tells its partner about one service address, in its own live state. Pure.
 *
 * Invariant: a fact only ever speaks of its publisher's own doing (it holds, it offers, it has prepared) and of the
 * highest generation it knows. Nobody writes the other's fact.
 */
export interface OwnershipClaim {
  /** Highest generation that the publisher knows; 0 when it knows of none. */
  readonly generation: number;
  /** Who holds the address in that generation. */
  readonly holder: string;
  /** The publisher is VRRP master for the address. */
  readonly isHeld: boolean;
  /** Goes up each time the publisher announced itself and then left the address to the reader, who announces itself again. */
  readonly yields: number;
  /** A planned move to the partner waits for it to prepare: id of the move. */
  readonly offer?: string;
  /** Nobody has ordered that move: the publisher cannot serve calls. */
  readonly isUrgent?: true;
  /** The publisher has the address on its interface for the partner's offer of this id. */
  readonly prepared?: string;
  /** The publisher, who holds it, got it by a move that somebody ordered. */
  readonly isPlanned?: true;
  /** The publisher took it in this generation while it reached no majority of the site: it may be the one that was cut off. */
  readonly isCutOff?: true;
  /** The publisher holds it without a break since this earlier generation. */
  readonly ownedFrom?: number;
}

/** Of the shape of a fact; whoever reads it takes any. */
const VERSION = 1;

export interface OwnershipFact extends OwnershipClaim {
  /** Goes up as long as the publisher lives and its live state reaches the reader. */
  readonly beat: number;
  /** The publisher's clock at this beat; a release that did not tell it yet tells none. */
  readonly wallMs?: number;
  /** By how much the partner's clock was ahead of the publisher's when it was last heard; absent when the two agree. */
  readonly partnerAheadMs?: number;
  /** Why nobody should move an address to the publisher now: a sentence without its subject. */
  readonly unfit?: string;
  /** The publisher was switched on and nobody has told it yet that it may do everything (cluster/site-role). */
  readonly isIsland?: true;
}

/** The partner holds the address in a generation that whoever told `own` does not know yet. */
export function hasTaken(partner: OwnershipFact | undefined, own: OwnershipFact | undefined): boolean {
  return partner?.isHeld === true && partner.generation > (own?.generation ?? 0);
}

type Fields = Readonly<Record<string, unknown>>;

export function writeOwnershipFact(fact: OwnershipFact): string {
  return JSON.stringify({ v: VERSION, ...fact });
}

/**
 * Lenient, because the partner may run another release: what is not a fact counts as nothing known.
 * @param text JSON as it stands in the partner's live state
 */
export function parseOwnershipFact(text: string | undefined): OwnershipFact | undefined {
  if (text === undefined) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  const { generation, holder, isHeld, beat, yields, offer, prepared, ...more } = value as Fields;
  const { wallMs, partnerAheadMs, unfit, isIsland, isPlanned, isUrgent, isCutOff, ownedFrom } = more;
  if (typeof generation !== 'number' || !Number.isSafeInteger(generation) || generation < 0) return undefined;
  if (typeof holder !== 'string' || typeof isHeld !== 'boolean') return undefined;
  return {
    generation,
    holder,
    isHeld,
    beat: typeof beat === 'number' ? beat : 0,
    yields: typeof yields === 'number' ? yields : 0,
    ...(typeof offer === 'string' ? { offer } : {}),
    ...(typeof prepared === 'string' ? { prepared } : {}),
    ...(typeof wallMs === 'number' ? { wallMs } : {}),
    ...(typeof partnerAheadMs === 'number' ? { partnerAheadMs } : {}),
    ...(typeof unfit === 'string' ? { unfit } : {}),
    ...(isIsland === true ? { isIsland } : {}),
    ...(isPlanned === true ? { isPlanned } : {}),
    ...(isUrgent === true ? { isUrgent } : {}),
    ...(isCutOff === true ? { isCutOff } : {}),
    ...(typeof ownedFrom === 'number' ? { ownedFrom } : {}),
  };
}
