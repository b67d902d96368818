/** Connects the parts to the events of calls and of the SIP adapter. */
import { CallReports } from '../cdr/call-reports.js';
import { withSendRecv } from '../media/sdp/direction.js';
import type { SignallingListener } from '../ports/signalling-port.js';
import type { CallControlOptions, Parts } from './parts.js';

/** Listeners run in the order in which they are added here, and that order is behaviour. Features add theirs later. */
export function subscribeToCallEvents(
  { liveRecords, observer, media, signalling, clock, log }: CallControlOptions,
  parts: Pick<
    Parts,
    | 'events'
    | 'blf'
    | 'callbacks'
    | 'legs'
    | 'queue'
    | 'recovery'
    | 'registrar'
    | 'rejectedEmergencies'
    | 'seats'
    | 'queueQuestion'
    | 'triggers'
  >,
): Pick<Parts, 'reports'> {
  const { events, blf, callbacks, legs, queue, queueQuestion, recovery, seats, triggers } = parts;
  const reports = new CallReports({
    events,
    registrar: parts.registrar,
    seats,
    media,
    signalling,
    clock,
    log,
  });
  // Publish ended calls too; otherwise the partner would treat the call as active until it is closed.
  events.on('stateChanged', ({ call }) => {
    liveRecords.put('call', call.callId, call);
  });
  events.on('stateChanged', ({ call }) => {
    recovery.publishAnswerState(call);
  });
  events.on('stateChanged', () => {
    blf.scheduleUpdate();
  });
  events.on('stateChanged', ({ call }) => {
    observer.onState(call);
  });

  events.on('answered', ({ call }) => {
    callbacks.onAnswered(call);
  });
  events.on('adopted', ({ call }) => {
    callbacks.onAdopted(call);
  });
  events.on('step', ({ call, step }) => {
    observer.onStep(call, step);
  });
  events.on('dtmf', ({ legId, digit }) => {
    const session = legs.findCall(legId);
    if (session === undefined) return;
    const { callId } = session.state;
    if (!queueQuestion.takeOffer(callId, digit) && !queueQuestion.answer(callId, digit))
      triggers.onDtmf(session, legId, digit);
  });

  events.on('released', ({ call }) => {
    queue.leaveQueue(call.callId, 'elsewhere');
  });
  events.on('released', ({ call }) => {
    seats.callLeft(call.callId);
  });
  events.on('released', ({ call }) => {
    observer.onHandedOff(call.callId);
  });

  events.on('ended', () => {
    blf.scheduleUpdate();
  });
  events.on('ended', ({ call }) => {
    recovery.onCallEnded(call);
  });
  events.on('ended', ({ call }) => {
    liveRecords.remove('call', call.callId);
  });
  events.on('ended', ({ call }) => {
    legs.detachAll(call.callId);
  });
  events.on('ended', ({ call }) => {
    seats.callClosed(call.callId);
  });
  events.on('ended', ({ call }) => {
    queue.reportHandled(call);
  });
  events.on('ended', ({ call, reason, statistics }) => {
    observer.onClosed(call, reason, reports.finish(call.callId, statistics));
  });
  events.on('ended', ({ call }) => {
    callbacks.callClosed(call);
  });
  events.on('ended', ({ call, reason }) => {
    parts.rejectedEmergencies.onEnded(call, reason);
  });
  return { reports };
}

export function createSignallingListener({
  blf,
  engine,
  inbound,
  legs,
  phoneCheck,
  phones,
  recovery,
  refer,
  ties,
}: Parts): SignallingListener {
  return {
    callIdFor: recovery.callIdFor.bind(recovery),
    onIncoming: (incoming) => {
      if (!recovery.interceptInvite(incoming)) inbound.route(incoming);
    },
    onLeg: refer.onLeg.bind(refer),
    onRenegotiation: legs.onRenegotiation.bind(legs),
    credentialsFor: legs.credentialsFor.bind(legs),
    onOfferAsked: withSendRecv,
    onReferral: (legId, referral) =>
      phoneCheck.onReferral(legId, referral) ?? refer.onReferral(legId, referral),
    answerNode: ties.answerNode.bind(ties),
    onRegister: phones.onRegister.bind(phones),
    onSubscribe: phones.onSubscribe.bind(phones),
    onSubscribed: blf.add.bind(blf),
    onRefreshed: blf.refresh.bind(blf),
    onUnsubscribed: blf.remove.bind(blf),
    onEngine: engine.update.bind(engine),
  };
}
