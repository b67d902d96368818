/** Turns the packet counts of a connected emergency call into evidence of a conversation, or into doubt (ADR 89). Pure. */
import { findEmergencyLeg } from '../../calls/model/call-attendance.js';
import { findHelperLeg } from '../../calls/model/call-outcome.js';
import type { CallEvent, CallState, Leg } from '../../calls/model/call-types.js';
import { findTieNodeId } from '../../calls/model/tie-trunk.js';

/** What has been counted since the helper's leg was connected, or last resumed the call. */
export interface AudioCount {
  readonly legId: string;
  readonly hasCallerSpoken: boolean;
  readonly hasHelperSpoken: boolean;
  /** When the helper last spoke or, until then, when the count began. Monotonic. */
  readonly heardMs: number;
}

/** The packets of one leg that rtpengine has relayed. */
export interface Packets {
  readonly total: number;
  /** Since the last check. */
  readonly recent: number;
}

/** Per one-second check. Speech has 50, and comfort noise or keep-alives have a few. */
const SPEECH_PACKETS = 10;
/** With the one-second checks, the alert comes within 10 s. */
const UNHEARD_MS = 7000;

export function nextAudioCount(
  call: CallState,
  before: AudioCount | undefined,
  packetsOf: (leg: Leg) => Packets,
  nowMs: number,
): { readonly count?: AudioCount; readonly event?: CallEvent } {
  const { other, unheardLegId } = call;
  // An unheard seat is still listened to while its colleagues ring.
  const isReplaced = other !== undefined && other.legId === unheardLegId && other.legId === call.silentLegId;
  const [own, helper] = [findEmergencyLeg(call), isReplaced ? other : findHelperLeg(call)];
  if (own === undefined || helper === undefined) return {};
  const { legId, party } = helper;
  if (before?.legId !== legId) {
    // The agent may have spoken before the first check, a hold or an escalation, and have muted the phone since.
    const hasHelperSpoken =
      party.kind === 'seat' && legId !== unheardLegId && packetsOf(helper).total >= SPEECH_PACKETS;
    return { count: { legId, hasCallerSpoken: false, hasHelperSpoken, heardMs: nowMs } };
  }
  const speaks = (leg: Leg): boolean =>
    helper.isUnmetered === true || packetsOf(leg).recent >= SPEECH_PACKETS;
  const count = {
    legId,
    hasCallerSpoken: before.hasCallerSpoken || speaks(own),
    hasHelperSpoken: before.hasHelperSpoken || speaks(helper),
    heardMs: speaks(helper) ? nowMs : before.heardMs,
  };
  const wasTwoWay = call.conversation?.legId === legId;
  const isTwoWay = wasTwoWay || (count.hasCallerSpoken && count.hasHelperSpoken);
  // A phone or a node that falls quiet is asked by SIP instead. A carrier cannot be asked.
  const isAsked = party.kind === 'seat' || findTieNodeId(party) !== undefined;
  const isKnown = isAsked && (wasTwoWay || count.hasHelperSpoken);
  const wasUnheard = unheardLegId === legId;
  const isUnheard = !isKnown && (wasUnheard ? !speaks(helper) : nowMs - count.heardMs >= UNHEARD_MS);
  const isChanged = isTwoWay !== wasTwoWay || isUnheard !== wasUnheard;
  return isChanged ? { count, event: { kind: 'audioJudged', legId, isTwoWay, isUnheard } } : { count };
}

/**
 * Gives up on a seat that has answered and has never been heard, such as a phone that answers by itself in an empty room.
 * An agent who has given the outcome is there.
 * @returns The event that rings the colleagues, or undefined if the caller needs none.
 */
export function decideUnheardSeat(call: CallState, nowWallMs: number): CallEvent | undefined {
  const leg = findHelperLeg(call);
  if (leg?.party.kind !== 'seat' || leg.legId !== call.unheardLegId || call.word !== undefined)
    return undefined;
  return { kind: 'phoneSilent', leg, sinceWallMs: nowWallMs - UNHEARD_MS };
}
