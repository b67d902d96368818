/** RPC methods of the local admin socket, used by the panel, drills, the lab, and speech or text recognisers. */
import { randomBytes } from 'node:crypto';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import {
  CALL_CONTROL_CONTRACT,
  type CallControlContract,
  type OneStaffRequest,
  type StaffChangeRequest,
} from '#cluster/contracts/call-control.js';
import { describeSeats } from '#cluster/contracts/known-seats.js';
import type { ControlDirectory } from '#cluster/contracts/call-control-config.js';
import type {
  ControlCall,
  ControlParty,
  ControlDrStatus,
  ControlSeat,
  ControlStatus,
  ControlTrunk,
} from '#cluster/contracts/call-control-status.js';
import { implement, type Handlers, type ParamsOf, type Unserialised } from '#cluster/base/contract.js';
import type { InvalidParam } from '#cluster/base/params.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { findOneSided } from '#firmware-config/validate/find-one-sided.js';
import { revisionOf } from '#firmware-config/derive/staff.js';
import type { OneStaffChange, StaffChange, Telephony } from '#cluster/schema/telephony.js';
import { makePinHash } from '#firmware-config/secrets/telephony-secrets.js';
import { applianceErrors } from '../errors.js';
import type { AdminControl } from './admin-control.js';
import { conversationMethods } from './conversation-methods.js';
import { deviceAlarms, deviceMethods, type DeviceParts } from './device-methods.js';
import { flowAlarms, flowMethods, type FlowParts } from './flow-methods.js';
import { phoneAlarms } from './phone-status.js';
import type { RingSignal } from './ring-signal.js';
import type { DialogSyncMonitor } from '../replication/dialog-sync-monitor.js';
import { findHelperLeg, isInConversation } from '../calls/model/call-outcome.js';
import type { CallState, Party } from '../calls/model/call-types.js';
import { makeCommand, type SeatCommand } from '../routing/model/feature-codes.js';
import { isUrgent, shownNumber } from '../calls/model/shown-number.js';
import { findTieNodeId } from '../calls/model/tie-trunk.js';
import type { OpenedRecords } from '../cdr/open-cdr-store.js';
import { listUnrepaired } from '../diagnostics/blocked-audio.js';
import type { SelfTest } from '../diagnostics/self-test.js';
import type { RtpengineMedia } from '../media/rtpengine-media.js';
import type { TriggerInput } from '../routing/model/decide-trigger.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';
import type { Reconciler } from '../failover/reconciler.js';
import type { SiteRecovery } from '../failover/site-recovery.js';
import type { Takeover } from '../failover/takeover.js';

export interface AdminParts extends DeviceParts, FlowParts {
  readonly media: Pick<RtpengineMedia, 'isHung' | 'isReachable'>;
  readonly store: Pick<OpenedRecords, 'emergencies' | 'status'>;
  readonly liveRecords: Pick<LiveRecordsPort, 'status'>;
  readonly reconciler: Pick<Reconciler, 'findings'>;
  readonly engine: Pick<DialogSyncMonitor, 'replicas'>;
  readonly takeover: Pick<Takeover, 'notes'>;
  readonly siteRecovery: Pick<SiteRecovery, 'recovered'>;
  readonly rings: RingSignal;
  readonly readSharedSecret: () => Promise<string>;
  readonly selfTest: Pick<SelfTest, 'findFault'>;
}

const SALT_BYTES = 16;

type Params<Name extends keyof CallControlContract> = ParamsOf<CallControlContract[Name]>;

function invalidParamError({ field, expected }: InvalidParam): Error {
  return applianceErrors.CALLS_BAD_COMMAND({
    field,
    problem: `expected ${expected}`,
    fix: `Set "${field}" to ${expected}.`,
  });
}

function triggerOf(
  { key, text, source, confidence = 1 }: Params<'trigger'>,
  departmentId: string,
): TriggerInput {
  if (key !== undefined) return { kind: 'key', key, departmentId };
  if (text !== undefined && source !== undefined) return { kind: 'text', text, source, confidence };
  throw applianceErrors.CALLS_BAD_COMMAND({
    field: text === undefined ? 'text' : 'source',
    problem: 'it is missing',
    fix: requestHints.keyOrText.en,
  });
}

function commandOf({ command: name, numbers = [], isAuthenticated }: Params<'commandSeat'>): SeatCommand {
  const [agentId] = numbers;
  if (name === 'login' && isAuthenticated === true && agentId !== undefined)
    return { kind: name, agentId, pin: '', isAuthenticated };
  const command = makeCommand(name, numbers);
  if (command !== undefined) return command;
  const fix =
    'Use "login" with the agent ID and PIN, "notReady" with an optional reason code, "disposition" with its code, or "logout", "ready", "record", "pauseRecording" or "emergency" without numbers. Numbers are strings of digits.';
  throw applianceErrors.CALLS_BAD_COMMAND({
    field: 'command',
    problem: 'unknown command or wrong numbers',
    fix,
  });
}

/**
 * Builds the directory that maps the IDs in other responses to names. It contains no secrets such as password or PIN
 * hashes.
 */
function directoryOf(
  telephony: Telephony,
  routing: RoutingConfig,
  nodes: readonly string[],
): ControlDirectory {
  const { seats, agents, trunks, notReadyReasons, dispositions, hospital } = telephony;
  const oneSided = findOneSided(nodes, { telephony, routing });
  return {
    departments: routing.departments.map(({ id, names, onCallNumber }) => ({
      id,
      names,
      hasOnCall: onCallNumber !== undefined,
      isEmergency: routing.numbers.some((rule) => rule.isEmergency && rule.departmentId === id),
    })),
    seats: seats.map(({ id, extension, departments, skills, takesEmergencies }) => ({
      id,
      extension,
      departments,
      skills,
      takesEmergencies,
      revision: revisionOf({ id, departments, skills, takesEmergencies }),
    })),
    agents: agents.map((agent) => {
      const { id, name, departments, skills, language, account, seatId } = agent;
      return {
        id,
        name,
        departments,
        skills,
        language,
        revision: revisionOf(agent),
        ...(account === undefined ? {} : { account }),
        ...(seatId === undefined ? {} : { seatId }),
      };
    }),
    trunks: trunks.map(({ id, kind, host, port, transport, callsMax, callerId, ...trunk }) => ({
      id,
      kind,
      host,
      port,
      transport,
      callsMax,
      callerId,
      drWay: trunk.drWay,
      ...(trunk.name === undefined ? {} : { name: trunk.name }),
      ...(trunk.usesSrv === true ? { usesSrv: true } : {}),
      isEmergencyTrunk: trunk.isEmergencyTrunk,
      ...(trunk.backupFor === undefined ? {} : { backupFor: trunk.backupFor }),
    })),
    reasons: notReadyReasons,
    wrapUpMs: telephony.wrapUpMs,
    dispositions,
    enquiries: routing.keywords.flatMap(({ id, names }) => (names === undefined ? [] : { code: id, names })),
    numberPlan: routing.numberPlan,
    oneSided: oneSided.map(({ departmentId, node, isOfEmergencies }) => ({
      departmentId,
      node,
      isOfEmergencies,
    })),
    ...(hospital === undefined ? {} : { hospital }),
  };
}

async function withPinHash({ pin, ...change }: OneStaffRequest): Promise<OneStaffChange> {
  if (pin === undefined || change.kind !== 'putAgent') return change;
  const pinHash = await makePinHash(pin, randomBytes(SALT_BYTES));
  return { ...change, agent: { ...change.agent, pinHash } };
}

/** Hashes one PIN at a time, which leaves the other threads of the pool to logins and files. */
async function withPinHashes(request: StaffChangeRequest): Promise<StaffChange> {
  if (request.kind !== 'batch') return withPinHash(request);
  const changes = [];
  for (const one of request.changes) changes.push(await withPinHash(one));
  return { kind: 'batch', changes };
}

function drStatusOf({ control, siteRecovery }: AdminParts): ControlDrStatus {
  const trunkIdsWhere = (isRegistered: boolean): readonly string[] => {
    const matching = control.registrar.list().filter((one) => one.isRegistered === isRegistered);
    return [...new Set(matching.map(({ trunkId }) => trunkId))];
  };
  return {
    isServing: control.admission.isDrServing,
    registeredTrunkIds: trunkIdsWhere(true),
    unregisteredTrunkIds: trunkIdsWhere(false),
    calls: control.calls.states.length,
    opened: control.calls.opened,
    seatsReady: control.seats.countReady(),
    recovered: siteRecovery.recovered ?? null,
  };
}

function statusOf(parts: AdminParts): Unserialised<ControlStatus> {
  const { control, media, store, liveRecords, runtimeConfig, reconciler, engine, takeover } = parts;
  return {
    calls: control.calls.states.length,
    opened: control.calls.opened,
    waiting: Object.keys(control.acd.state.entries).length,
    seatsReady: control.seats.countReady(),
    isMediaReachable: media.isReachable && !media.isHung,
    isEngineConnected: control.engine.isConnected,
    replicas: engine.replicas,
    isDraining: control.admission.isDraining,
    isDrServing: control.admission.isDrServing,
    isOverloaded: control.load.isOverloaded,
    partner: control.hasPartner ? control.partner.status : null,
    tests: control.tests.list(),
    routing: {
      version: runtimeConfig.routing.status().version,
      refused: runtimeConfig.routing.status().refused?.version ?? null,
    },
    records: store.status(),
    liveState: liveRecords.status(),
    alarms: [
      ...control.emergencies.alarms,
      ...control.callbacks.alarms,
      ...control.recording.alarms,
      ...control.ties.alarms,
      ...control.ownCalls.loops.alarms,
      ...deviceAlarms(parts),
      ...phoneAlarms(parts),
      ...control.conferences.alarms,
      ...flowAlarms(parts),
    ],
    emergencies: store.emergencies.listRecent(),
    speech: control.speech.report,
    reconciled: reconciler.findings,
    takeovers: takeover.notes,
  };
}

function phoneCommandOf({ command }: Params<'controlPhone'>): SeatCommand {
  const { to = {} } = command as { readonly to?: object };
  if (!['dial', 'transfer', 'consult'].includes(command.action) || 'number' in to || 'departmentId' in to)
    return { kind: 'phone', command };
  throw applianceErrors.CALLS_BAD_COMMAND({
    field: 'command.to',
    problem: 'it is missing',
    fix: 'Provide "number" or "departmentId".',
  });
}

async function commandSeat(
  control: AdminControl,
  seatId: string,
  command: SeatCommand,
): Promise<{ outcome: string }> {
  if (control.seats.findSeat(seatId) === undefined)
    throw applianceErrors.CALLS_BAD_COMMAND({
      field: 'seat',
      problem: `unknown seat "${seatId}"`,
      fix: requestHints.configuredSeat.en,
    });
  return { outcome: await control.phones.command(seatId, command) };
}

function describeKeywords(
  call: CallState,
  routing: RoutingConfig,
): Unserialised<Pick<ControlCall, 'keywordAlert' | 'intent' | 'specialties'>> {
  const { alert, intentId, intentPhrase, specialties } = call.keywords ?? {};
  const rule = routing.keywords.find(({ id }) => id === intentId);
  return {
    keywordAlert:
      alert === undefined || isUrgent(call)
        ? undefined
        : {
            ruleId: alert.ruleId,
            phrase: alert.phrase,
            sinceWallMs: alert.sinceWallMs,
            isUnsure: alert.isUnsure === true,
          },
    specialties,
    intent: rule && {
      ruleId: rule.id,
      phrase: intentPhrase,
      departmentId: rule.action.kind === 'department' ? rule.action.departmentId : undefined,
      disposition: rule.disposition,
    },
  };
}

/** Describes a call for the panel, which shows the same caller number as the phones do. */
function describeCall(call: CallState, { control, clock }: AdminParts): Unserialised<ControlCall> {
  const { recording, dialPlan, transcripts } = control;
  const { callId, homeNodeId, name, direction, queuePosition, dialled, openedWallMs, departmentId } = call;
  const shown = (party: Party): Unserialised<ControlParty> =>
    party.kind === 'trunk'
      ? {
          kind: 'trunk',
          trunkId: party.trunkId,
          number: shownNumber(party, call),
          nodeId: findTieNodeId(party),
        }
      : party;
  const { consultationCallId, recallSeatId: seatId = '' } = call.transfer ?? {};
  // A call that waits for a consultation still belongs to the consulting agent.
  const other: Party | undefined =
    consultationCallId === undefined ? call.other?.party : { kind: 'seat', seatId };
  return {
    callId,
    homeNodeId,
    name,
    direction,
    queuePosition,
    dialled,
    divertedFrom: call.divertedFrom,
    application: call.application?.name,
    applicationStep: call.application?.exitStep.detail['step'],
    openedWallMs,
    departmentId,
    isEmergency: isUrgent(call),
    isUnconfirmed: findHelperLeg(call) && !isInConversation(call, clock.wallMs()),
    ofCallId: call.callback?.ofCallId,
    ...(call.automated !== undefined && { isAutomated: true }),
    ...(call.hasArrivedAsEmergency === true && { hasArrivedAsEmergency: true }),
    emergencyAlert: call.supervision?.alert && {
      kind: call.supervision.alert,
      sinceWallMs: call.supervision.sinceWallMs,
    },
    caller: shown(call.caller.party),
    other: other && shown(other),
    holdingSeatIds: [call.caller, call.other].flatMap((leg) =>
      leg?.isHolding === true && leg.party.kind === 'seat' ? [leg.party.seatId] : [],
    ),
    consultationCallId,
    transcriptLines: transcripts.countLines(callId),
    recording: recording.statusOf(call),
    ...describeKeywords(call, dialPlan.routing),
    conference: control.conferences.describe(call),
    ringingSeatIds: Object.values(call.ringing).flatMap(({ target }) =>
      target.kind === 'seat' ? [target.seatId] : [],
    ),
  };
}

function trunksOf({ trunks, lines, registrar }: AdminControl): Unserialised<ControlTrunk[]> {
  const registrations = registrar.list();
  return trunks.listReported().map((trunk) => ({
    ...trunk,
    fullSinceWallMs: lines.fullSinceWallMs(trunk.trunkId),
    registrations: registrations.filter(({ trunkId }) => trunkId === trunk.trunkId),
  }));
}

function seatsOf({ seats, eligibility }: AdminControl): Unserialised<ControlSeat[]> {
  return seats.list().map((seat) => {
    const barred = eligibility.barredFrom(seat.agentId).filter((id) => seat.departmentIds.includes(id));
    return barred.length === 0 ? seat : { ...seat, barredDepartmentIds: barred };
  });
}

type SnapshotMethod = 'status' | 'calls' | 'seats' | 'trunks' | 'queue' | 'snapshot';

function snapshotMethods(parts: AdminParts): Pick<Handlers<CallControlContract>, SnapshotMethod> {
  const { control } = parts;
  const methods = {
    status: () => ({
      ...statusOf(parts),
      rejectedMedia: listUnrepaired(parts.site, parts.runtimeConfig.telephony, parts.rejectedMedia.list()),
    }),
    calls: () => control.calls.states.map((call) => describeCall(call, parts)),
    seats: () => seatsOf(control),
    trunks: () => trunksOf(control),
    queue: () => control.queue.waiting,
  };
  const snapshot = ({ knownSeats }: Params<'snapshot'>) => ({
    status: methods.status(),
    calls: methods.calls(),
    ...describeSeats(methods.seats(), knownSeats),
    trunks: methods.trunks(),
    queue: methods.queue(),
  });
  return { ...methods, snapshot };
}

export function adminMethods(parts: AdminParts): RpcMethods {
  const { control, runtimeConfig } = parts;
  const { routing, staff, settings, telephony } = runtimeConfig;
  const callOf = ({ call: callId }: { readonly call: string }) => {
    const call = control.calls.states.find((one) => one.callId === callId);
    if (call === undefined) throw applianceErrors.CALLS_NO_SUCH_CALL({ callId });
    return call;
  };
  const handlers: Handlers<CallControlContract> = {
    ...snapshotMethods(parts),
    ...deviceMethods(parts),
    ...flowMethods(parts),
    ...conversationMethods(control, () => parts.clock.wallMs()),
    waitForRing: async ({ rings }) => ({ rings: await parts.rings.wait(rings) }),
    commandSeat: (params) => commandSeat(control, params.seat, commandOf(params)),
    controlPhone: (params) => commandSeat(control, params.seat, phoneCommandOf(params)),
    addGuest: (params) => control.conferenceCommands.addGuest(params),
    monitorCall: (params) => control.conferenceCommands.monitorCall(params),
    removeGuest: (params) => control.conferenceCommands.removeGuest(params),
    directory: () => directoryOf(telephony, control.dialPlan.routing, control.seats.nodes),
    trigger: async (params) => {
      const { callId, queuePosition } = callOf(params);
      const input = triggerOf(params, queuePosition?.departmentId ?? '');
      const result =
        input.kind === 'text'
          ? await control.triggers.submitText(callId, input)
          : control.triggers.trigger(callId, input);
      if (result === undefined) throw applianceErrors.CALLS_NO_SUCH_CALL({ callId });
      // This differs from the rule's department when that one is closed and another covers for it.
      const departmentId = control.calls.states.find((one) => one.callId === callId)?.departmentId;
      return { ...result, departmentId };
    },
    reportMediaFlows: async ({ flows }) => {
      await parts.rejectedMedia.onFlows(flows);
      return { done: true };
    },
    routing: () => routing.status(),
    routingVersions: () => routing.versions(),
    proposeRouting: ({ config, by }) => routing.propose(config, by),
    dryRunRouting: ({ version, by }) => routing.startDryRun(version, by),
    routingDryRun: () => routing.dryRun,
    activateRouting: ({ version, by, insteadOf, approved }) =>
      routing.activate(version, by, insteadOf, approved),
    rollBackRouting: ({ by, insteadOf, approved }) => routing.rollBack(by, insteadOf, approved),
    settings: () => settings.status(),
    settingsVersions: () => settings.versions(),
    proposeSettings: ({ config, by }) => settings.propose(config, by),
    activateSettings: ({ version, by, insteadOf }) => settings.activate(version, by, insteadOf),
    rollBackSettings: ({ by, insteadOf }) => settings.rollBack(by, insteadOf),
    changeStaff: async ({ change, by }) => {
      await staff.change(await withPinHashes(change), by);
      return { done: true };
    },
    reloadKeys: async () => {
      runtimeConfig.useSharedSecret(await parts.readSharedSecret());
      return { done: true };
    },
    drain: ({ isDraining }) => {
      control.admission.drain(isDraining);
      return { isDraining, calls: control.calls.states.length };
    },
    testCalls: () => ({ isOn: telephony.testCallsEverySeconds > 0, tests: control.tests.list() }),
    testSpeech: ({ audio }) => control.keyTest.say(audio),
    testMeaning: ({ text }) => {
      const { hits, verdict } = control.triggers.triage(text);
      const phrases = hits.filter(({ isNegated }) => !isNegated).map(({ phrase }) => phrase);
      return { keywords: [...new Set(phrases)], verdict };
    },
    testEmergencyKey: ({ number }) => control.keyTest.run(number),
    selfTest: async () => ({ fault: await parts.selfTest.findFault() }),
    runTestCall: (params) => control.tests.run(params.number, params.trunk),
    drStatus: () => drStatusOf(parts),
    runSiteTestCall: ({ trunk }) =>
      control.tests.runToSite(trunk ?? control.trunks.list().find(({ isUp }) => isUp === true)?.trunkId),
    escalate: (params) => ({
      outcome: control.triggers.trigger(callOf(params).callId, { kind: 'hotKey' })?.outcome ?? 'tooLate',
    }),
    dismissKeywordAlert: (params) => ({
      isDismissed: control.triggers.dismissAlert(callOf(params).callId, params.isFalseAlarm),
    }),
    transcript: ({ call, seat, after }) => control.transcripts.read(call, seat, after),
    undoEmergency: (params) => ({ isUndone: control.triggers.undo(callOf(params).callId) }),
    setVoicemails: ({ voicemails }) => {
      control.blf.setVoicemails(voicemails);
      return { done: true };
    },
    demoSay: ({ call, text }) => ({ isHeard: control.demoPhone?.say(call, text) === true }),
    demoCaption: () => control.demoPhone?.caption ?? [],
    closeEmergency: ({ call, endsCall }) => ({ isClosed: control.emergencyClosing.close(call, endsCall) }),
    testDutyMobile: async ({ caller }) => {
      const result = await control.dutyMobileTest.run(caller);
      if (result.refusals !== undefined) await parts.lineTest.storeTraces();
      return result;
    },
    holdCallback: (params) => ({ isHeld: control.callbacks.hold(params.call, params.forMs) }),
    endCallback: (params) => ({ isEnded: control.callbacks.giveUp(params.call) }),
  };
  return implement(CALL_CONTROL_CONTRACT, handlers, invalidParamError);
}
