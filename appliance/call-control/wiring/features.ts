/** Wires the features that are built on calls, queues and seats. */
import { BlfNotifier } from '../agents/blf-notifier.js';
import { ConnectedIdentity } from '../agents/connected-identity.js';
import { PhoneRequests } from '../agents/phone-requests.js';
import { CallbackCalls } from '../callbacks/callback-calls.js';
import { CallbackService } from '../callbacks/callback-service.js';
import { PhoneCheck } from '../diagnostics/phone-check.js';
import { TestCalls } from '../diagnostics/test-calls.js';
import { AssistantTurns } from '../ivr/assistant-turns.js';
import { FlowDestinations } from '../ivr/flow-destinations.js';
import { IntentListener } from '../ivr/intent-listener.js';
import { IvrApplication } from '../ivr/ivr-application.js';
import { MailboxApplication } from '../ivr/mailbox-application.js';
import { SelfService } from '../ivr/self-service.js';
import { TurnListener } from '../ivr/turn-listener.js';
import { SurveyApplication } from '../ivr/survey-application.js';
import { CallRecording } from '../recording/call-recording.js';
import { VoicemailRecorder } from '../recording/voicemail-recorder.js';
import { localTimeOf } from '../routing/local-time.js';
import { QueueQuestion } from '../routing/queue-question.js';
import { RequestSorter } from '../routing/request-sorter.js';
import { SpokenTriggers } from '../routing/spoken-triggers.js';
import { TriageCases } from '../routing/triage-cases.js';
import { Triggers } from '../routing/triggers.js';
import { DemoPhone } from '../speech/demo-phone.js';
import { CallSpeech } from '../speech/call-speech.js';
import { listKeywords } from '../routing/model/list-keywords.js';
import { Transcripts } from '../transcripts/transcripts.js';
import type { CallControlOptions, Parts, Later } from './parts.js';

/** Creates the callback requests and the calls that serve them. */
export function wireCallbacks(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls' | 'legs' | 'acd' | 'dialPlan' | 'destinations' | 'trunkSelector' | 'ownCalls'>,
  later: Later,
): Pick<Parts, 'callbacks' | 'callbackCalls'> {
  const { calls, legs, acd, dialPlan, destinations, trunkSelector } = parts;
  const { node, nextCallId, media, signalling, observer, clock, log } = options;
  const publishCallbackOver = (number: string): void => {
    later().partner.send({ kind: 'callbackOver', number });
  };
  const callbacks: CallbackService = new CallbackService({
    node,
    queue: acd,
    legs,
    media,
    signalling,
    findRoute: destinations.find.bind(destinations),
    nextCallId,
    newMediaCallId: calls.newMediaCallId.bind(calls),
    findFlowDepartment: dialPlan.findFlowDepartment.bind(dialPlan),
    mayCall: dialPlan.mayCallBack.bind(dialPlan),
    mayCallAbandoned: dialPlan.mayCallBackAbandoned.bind(dialPlan),
    normalise: dialPlan.normalise.bind(dialPlan),
    closedUntil: dialPlan.closedUntil.bind(dialPlan),
    publishCallbackOver,
    open: (state) => {
      callbackCalls.dial(state);
    },
    onRingChanged: () => {
      later().blf.scheduleUpdate();
    },
    onDisplaced: (callId, displaced) =>
      calls.sessions.get(callId)?.apply({ kind: 'callbackDisplaced', displaced }),
    onRecord: (record) => {
      observer.onCallback(record);
      // Pending callbacks light the message lamp.
      later().blf.scheduleUpdate();
    },
    clock,
    log,
  });
  const callbackCalls = new CallbackCalls({
    callbacks,
    calls,
    legs,
    acd,
    dialPlan,
    trunkSelector,
    copies: parts.ownCalls.copies,
    publishCallbackOver,
    log,
  });
  return { callbacks, callbackCalls };
}

/** Creates the DTMF, keyword and hot key triggers. */
export function wireTriggers(
  options: CallControlOptions,
  parts: Pick<Parts, 'events' | 'calls' | 'acd' | 'seats' | 'dialPlan' | 'callbacks'>,
  later: Later,
): Pick<Parts, 'triggers' | 'spokenTriggers' | 'queueQuestion' | 'triageCases'> {
  const { events, calls, acd, seats, dialPlan, callbacks } = parts;
  const { readings, triageExamples, business, prompts, observer, clock, log } = options;
  const mainDepartment = (): string => acd.state.settings.strandedTo;
  const cases = new TriageCases({ business, mainDepartment, log });
  const triggers = new Triggers({
    callbacks,
    routing: () => dialPlan.routing,
    policy: () => ({ rules: dialPlan.routing.keywords, examples: triageExamples.current, readings }),
    model: { askModel: (text) => business('triageOpinion', { text }), clock },
    cases,
    sorter: new RequestSorter({ business, routing: () => dialPlan.routing, clock }),
    mainDepartment,
    now: () => localTimeOf(clock.wallMs()),
    running: () => calls.sessions,
    isExpected: (callId) => later().recovery.isExpected(callId),
    takesEmergencies: (seatId) => seats.findSeat(seatId)?.takesEmergencies === true,
    observer,
    log,
  });
  const queueQuestion = new QueueQuestion({
    events,
    running: () => calls.sessions,
    triggers,
    prompts,
    clock,
  });
  return {
    triggers,
    queueQuestion,
    triageCases: cases,
    spokenTriggers: new SpokenTriggers({
      events,
      running: () => calls.sessions,
      triggers,
      cases,
      queueQuestion,
      reportToIvr: (callId, event) => {
        later().ivr.report(callId, event);
      },
      askCallee: (callId, words) => {
        for (const application of later().automatedCalls) application.askUrgency(callId, words);
      },
      callbacks,
      mainDepartment,
      log,
    }),
  };
}

/** Creates the busy lamp field. */
export function wireBlf(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls' | 'seats' | 'peers' | 'callbacks' | 'callbackCalls'>,
  later: Later,
): Pick<Parts, 'blf'> {
  const { calls, seats, peers, callbacks, callbackCalls } = parts;
  const { signalling, clock } = options;
  const blf = new BlfNotifier({
    signalling,
    clock,
    // The target is an extension, or the phone's account name when it subscribes to its own MWI.
    findSeat: (user) => (seats.findByExtension(user) ?? peers.findSeat(user))?.id,
    calls: () => calls.states,
    ringingForCallbacks: () => callbacks.ringing,
    isBusyElsewhere: (seatId) => seats.isBusy(seatId),
    onRinging: (seatIds) => {
      later().partner.send({ kind: 'ringing', seatIds });
    },
    countWaiting: (seatId, voicemails) =>
      callbackCalls.countWaiting(seats.findSeat(seatId)?.departments ?? [], voicemails),
  });
  return { blf };
}

/** Creates the test calls to the emergency numbers. */
export function wireTestCalls(
  options: CallControlOptions,
  parts: Pick<Parts, 'calls' | 'legs' | 'dialPlan'>,
  later: Later,
): Pick<Parts, 'tests'> {
  const { calls, legs, dialPlan } = parts;
  const { node, serviceAddresses, telephony, credentialsOf, nextCallId, media, signalling, clock, log } =
    options;
  const tests = new TestCalls({
    telephony,
    isOutOfService: () => options.isFenced() || options.isStandby(),
    routing: () => dialPlan.routing,
    legs,
    media,
    signalling,
    openParty: options.openToneParty,
    isMediaRetired: options.isMediaRetired,
    localAddress: () => serviceAddresses.get(node),
    credentialsOf,
    findServiceRoute: (trunkId) => later().registrar.findServiceRoute(trunkId, node),
    nextCallId,
    newMediaCallId: calls.newMediaCallId.bind(calls),
    sendToPartner: (message) => {
      later().partner.send(message);
    },
    flushPartner: async () => {
      const { partner, seats } = later();
      // A partner that has no notice must not hold an address on which the call can return.
      return (await partner.flush()) || [...serviceAddresses.keys()].every((id) => seats.isHolder(id));
    },
    rng: options.rng,
    onUnknownCaller: (incoming, peer, isAnswered) => {
      later().inbound.routeAfterTestCall(incoming, peer, isAnswered);
    },
    onMissedCaller: (incoming, peer) => {
      later().inbound.onMissedDuringTestCall(incoming, peer);
    },
    clock,
    log,
  });
  return { tests };
}

/** Creates the handler of registrations, subscriptions and feature codes. */
export function wirePhones(
  options: CallControlOptions,
  parts: Pick<Parts, 'legs' | 'seats' | 'peers' | 'triggers' | 'blf' | 'partner'>,
  later: Later,
): Pick<Parts, 'phones'> {
  const { legs, seats, peers, triggers, blf, partner } = parts;
  const { media, signalling, prompts, clock, rng, log } = options;
  const phones = new PhoneRequests({
    isTlsRequired: () => options.telephony.requireEncryption.phones,
    peers,
    seats,
    blf,
    triggers,
    commandRecording: (seatId, command) => later().recording.command(seatId, command),
    enterWordCode: (seatId, code) => later().emergencyClosing.enterCode(seatId, code),
    phoneControl: () => later().phoneControl,
    legs,
    partner,
    media,
    signalling,
    prompts,
    clock,
    rng,
    log,
  });
  return { phones };
}

/** Creates this node's part in "Check this phone". */
export function wirePhoneCheck(
  options: CallControlOptions,
  { calls, legs, seats, phones }: Pick<Parts, 'calls' | 'legs' | 'seats' | 'phones'>,
): Pick<Parts, 'phoneCheck'> {
  const { node, serviceAddresses, telephony, nextCallId, media, signalling, clock, log } = options;
  const phoneCheck = new PhoneCheck({
    telephony,
    seats,
    phones,
    legs,
    media,
    signalling,
    openParty: options.openToneParty,
    localAddress: () => serviceAddresses.get(node),
    nextCallId,
    newMediaCallId: calls.newMediaCallId.bind(calls),
    clock,
    log,
  });
  return { phoneCheck };
}

/** Keeps the phones' displays up to date. */
export function wireConnectedIdentity(
  { signalling, clock, log }: CallControlOptions,
  { events, calls, destinations }: Pick<Parts, 'events' | 'calls' | 'destinations'>,
): Pick<Parts, 'identity'> {
  return { identity: new ConnectedIdentity({ events, calls, destinations, signalling, clock, log }) };
}

/** Creates the IVR, voicemail and the keypad survey. */
export function wireIvr(
  options: CallControlOptions,
  parts: Pick<
    Parts,
    | 'applications'
    | 'callbackCalls'
    | 'callbacks'
    | 'calls'
    | 'dialPlan'
    | 'events'
    | 'inbound'
    | 'recording'
    | 'speech'
    | 'triggers'
  >,
): Pick<Parts, 'ivr' | 'flowDestinations' | 'demoPhone'> {
  const { applications, callbackCalls, callbacks, dialPlan, events, inbound, recording, speech, triggers } =
    parts;
  const { flows, prompts, clock, log } = options;
  const applyPlan = inbound.applyPlan.bind(inbound);
  const destinations = new FlowDestinations({ dialPlan, triggers, callbackCalls, applyPlan, clock });
  const voicemail = new VoicemailRecorder({ events, recording, prompts, clock });
  applications.register(new MailboxApplication({ voicemail, destinations, prompts, clock }));
  applications.register(
    new SurveyApplication({
      events,
      calls: parts.calls,
      business: options.business,
      triggers,
      destinations,
      prompts,
      clock,
      log,
    }),
  );
  const demoPhone =
    options.hasDemoPhone === true ? new DemoPhone({ events, calls: parts.calls, clock }) : undefined;
  const ivr = new IvrApplication({
    applications,
    triggers,
    flows,
    selfService: new SelfService(options.selfService, log),
    assistant: new AssistantTurns(options.selfService, events, clock, log),
    turns: new TurnListener(events, speech, clock),
    demoPhone,
    destinations,
    voicemail,
    listener: new IntentListener({ events, triggers, isAvailable: () => speech.isAvailable, clock }),
    dialPlan,
    callbacks,
    prompts,
    clock,
    log,
  });
  return { ivr, flowDestinations: destinations, demoPhone };
}

/** Creates the live and stored transcripts. */
export function wireTranscripts(
  { recorder, clock, log }: CallControlOptions,
  parts: Pick<Parts, 'events' | 'calls' | 'speech' | 'triggers' | 'triageCases' | 'dialPlan'>,
): Pick<Parts, 'transcripts'> {
  const { events, calls, speech, triggers, triageCases, dialPlan } = parts;
  const transcripts = new Transcripts({
    events,
    isSpeechAvailable: () => speech.isAvailable,
    triage: (text) => triggers.triage(text),
    onRecorded: (callId, text) => {
      const call = calls.sessions.get(callId);
      if (call !== undefined) triageCases.note(call, text, false);
    },
    findDisposition: ({ keywords }) =>
      dialPlan.routing.keywords.find(({ id }) => id === keywords?.intentId)?.disposition,
    recorder: recorder.client,
    clock,
    log,
  });
  return { transcripts };
}

/** Creates call recording. */
export function wireRecording(
  options: CallControlOptions,
  parts: Pick<Parts, 'events' | 'calls' | 'seats' | 'dialPlan' | 'queue'>,
): Pick<Parts, 'recording'> {
  const { events, calls, seats, dialPlan, queue } = parts;
  const { prompts, recorder, clock, log } = options;
  const recording = new CallRecording({
    events,
    calls,
    routing: () => dialPlan.routing,
    departmentsOf: seats.departmentsOf.bind(seats),
    enqueue: queue.enqueue.bind(queue),
    recorder,
    media: options.media,
    prompts,
    clock,
    log,
  });
  return { recording };
}

/** Creates the link to speech recognition. */
export function wireSpeech(
  { speech: access, clock, log }: CallControlOptions,
  { events, calls, dialPlan }: Pick<Parts, 'events' | 'calls' | 'dialPlan'>,
): Pick<Parts, 'speech'> {
  const keywords = () => listKeywords(dialPlan.routing.keywords);
  return { speech: new CallSpeech({ access, events, calls, keywords, clock, log }) };
}
