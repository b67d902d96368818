/** Wires the parts that move state and calls between the two nodes. */
import { CallRecovery } from '../failover/call-recovery.js';
import { NO_LINK, Partner } from '../replication/partner-sync.js';
import { buildSyncMessages } from '../replication/sync-messages.js';
import { EngineStatus } from '../signalling/engine-status.js';
import { AttendedTransfers } from '../transfers/attended-transfer.js';
import type { CallControlOptions, Parts, Later } from './parts.js';

/** Creates the synchronisation with the partner. */
export function wirePartner(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    'acd' | 'seats' | 'lines' | 'registrar' | 'callbackCalls' | 'blf' | 'tests' | 'ownCalls' | 'ownLegs'
  >,
  later: Later,
): Pick<Parts, 'partner' | 'hasPartner'> {
  const { acd, seats, lines, registrar, callbackCalls, blf, tests, ownCalls, ownLegs } = parts;
  const { clock, log } = options;
  const hasPartner = options.partner !== undefined;
  const partner = new Partner({
    link: options.partner?.link ?? NO_LINK,
    queue: acd,
    seats,
    tests,
    transfers: {
      give: (request) => later().transfers.give(request),
      onTaken: (legId) => {
        later().transfers.onTaken(legId);
      },
      onDetachedLeg: (leg) => {
        later().transfers.onDetachedLeg(leg);
      },
    },
    ownCalls: () => buildSyncMessages(later()),
    onReversed: (request) => later().refer.onReversed(request),
    onPickup: (request) => later().pickup.serve(request),
    onReplicas: options.onReplicas,
    onCommand: (seatId, command) => later().phones.executeLocally(seatId, command),
    onLines: lines.onPartner.bind(lines),
    onServiceRoute: registrar.onPartnerRoute.bind(registrar),
    onRinging: blf.onPartnerRinging.bind(blf),
    onPartnerQueueEntry: (entry) => {
      callbackCalls.onPartnerQueueEntry(entry);
      later().emergencyClosing.onQueueEntry(entry);
    },
    onCallbackOver: callbackCalls.onPartnerCallbackOver.bind(callbackCalls),
    onCutOff: callbackCalls.onCutOff.bind(callbackCalls),
    onOwnLegs: ownLegs.onPartner.bind(ownLegs),
    onOwnCallNews: ownCalls.onNews.bind(ownCalls),
    onCallersUnknown: () => {
      ownLegs.onPartner([]);
      blf.onPartnerRinging([]);
      seats.setDialling('atPartner', []);
      later().recovery.onPartnerCallersUnknown();
    },
    onSynced: (callIds) => {
      later().recovery.onPartnerSynced(callIds);
    },
    clock,
    log,
  });
  return { partner, hasPartner };
}

/** Creates the attended transfers, which may take a leg from the partner. */
export function wireAttendedTransfers(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls' | 'legs' | 'seats' | 'partner'>,
): Pick<Parts, 'transfers'> {
  const { calls, legs, seats, partner } = parts;
  const { signalling, clock, log } = options;
  const transfers = new AttendedTransfers({
    signalling,
    partner,
    seats,
    calls,
    findCall: legs.findCall.bind(legs),
    ownLeg: legs.attach.bind(legs),
    clock,
    log,
  });
  return { transfers };
}

/** Creates the parts that resume calls after a takeover or a restart. */
export function wireRecovery(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    | 'calls'
    | 'legs'
    | 'acd'
    | 'seats'
    | 'trunks'
    | 'callbacks'
    | 'callbackCalls'
    | 'blf'
    | 'partner'
    | 'transfers'
    | 'inbound'
  >,
  later: Later,
): Pick<Parts, 'recovery' | 'engine'> {
  const { calls, legs, acd, seats, trunks, callbacks, callbackCalls, blf, partner, transfers, inbound } =
    parts;
  const { node, serviceAddresses, nextCallId, media, signalling, observer, liveRecords, clock, log } =
    options;
  const recovery = new CallRecovery({
    node,
    serviceAddresses,
    calls,
    legs,
    acd,
    seats,
    callbacks,
    callbackCalls,
    transfers,
    inbound,
    partner,
    observer,
    liveRecords,
    media,
    signalling,
    nextCallId,
    clock,
    log,
  });
  const engine = new EngineStatus({
    onConnected: (isFirstTime) => {
      if (isFirstTime) trunks.start();
      else later().phoneWatch.onConnectionsLost();
      blf.publishAll();
    },
    log,
  });
  return { recovery, engine };
}
