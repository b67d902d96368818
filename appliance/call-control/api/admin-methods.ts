/** RPC methods of the local admin socket, used by the panel, drills, the lab, and speech or text recognisers. */
import { randomBytes } from 'node:crypto';
import type { RpcMethods, RpcParams } from '../../../cluster/base/local-rpc.js';
import type { LiveRecordsPort } from '../../../cluster/live-state/live-records-port.js';
import { findOneSided } from '../../../firmware-config/validate/find-one-sided.js';
import { peopleOf, revisionOf, type StaffChange } from '../../../firmware-config/derive/staff.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import { makePinHash } from '../../../firmware-config/secrets/telephony-secrets.js';
import { applianceErrors } from '../errors.js';
import type { AdminControl } from './admin-control.js';
import type { DialogSyncMonitor } from '../replication/dialog-sync-monitor.js';
import type { CallState, Party } from '../calls/model/call-types.js';
import { makeCommand, type FeatureCommand } from '../routing/model/feature-codes.js';
import { isUrgent, shownNumber } from '../calls/model/shown-number.js';
import type { OpenedRecords } from '../cdr/open-cdr-store.js';
import type { RtpengineMedia } from '../media/rtpengine-media.js';
import type { TriggerInput } from '../routing/model/decide-trigger.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';
import type { RuntimeConfig } from '../config/open-config.js';
import type { StaffConfig } from '../config/staff-config.js';
import type { Reconciler } from '../failover/reconciler.js';
import type { VersionedRouting } from '../config/routing-config.js';
import type { Takeover } from '../failover/takeover.js';

export interface AdminParts {
  readonly control: AdminControl;
  readonly media: Pick<RtpengineMedia, 'isHung' | 'isReachable'>;
  readonly store: Pick<OpenedRecords, 'status'>;
  readonly facts: Pick<LiveRecordsPort, 'status'>;
  readonly books: Pick<RuntimeConfig, 'routing' | 'people' | 'settings' | 'telephony'>;
  readonly reconciler: Pick<Reconciler, 'findings'>;
  readonly engine: Pick<DialogSyncMonitor, 'copies'>;
  readonly takeover: Pick<Takeover, 'notes'>;
}

const SALT_BYTES = 16;

function textOf(params: RpcParams, field: string): string {
  const value = params[field];
  if (typeof value !== 'string' || value === '' || value.length > 2000)
    throw applianceErrors.CALLS_BAD_ORDER({
      field,
      problem: 'it is no text',
      fix: 'Give a text of 1 to 2000 characters.',
    });
  return value;
}

function confidenceOf({ confidence = 1 }: RpcParams): number {
  if (typeof confidence !== 'number' || !(confidence >= 0 && confidence <= 1))
    throw applianceErrors.CALLS_BAD_ORDER({
      field: 'confidence',
      problem: 'it is no number from 0 to 1',
      fix: 'Give 1 for a person.',
    });
  return confidence;
}

/**
 * Parses a trigger: `{call, key}` for a DTMF digit, or `{call, text, source, confidence}` from a person or a
 * recogniser.
 */
function triggerOf(params: RpcParams, departmentId: string): TriggerInput {
  if (params['key'] !== undefined) return { kind: 'key', key: textOf(params, 'key'), departmentId };
  const [text, source] = [textOf(params, 'text'), textOf(params, 'source')];
  return { kind: 'text', text, source, confidence: confidenceOf(params) };
}

/** Parses a feature-code command as an agent would dial it, e.g. `{command: 'login', numbers: ['1001', '4001']}`. */
function commandOf(params: RpcParams): FeatureCommand {
  const { numbers = [] } = params;
  const isList = Array.isArray(numbers) && numbers.every((one) => typeof one === 'string');
  const command = isList ? makeCommand(textOf(params, 'command'), numbers) : undefined;
  if (command !== undefined) return command;
  const fix =
    'Use "login" with call-taker and PIN, "notReady" with or without a reason, "disposition" with its code, or "logout", "ready", "emergency" alone; numbers are texts of digits.';
  throw applianceErrors.CALLS_BAD_ORDER({ field: 'command', problem: 'no phone could dial it', fix });
}

/**
 * Builds the directory that maps the IDs in other responses to names. It contains no secrets such as password or PIN
 * hashes.
 */
function directoryOf(telephony: Telephony, routing: RoutingConfig, nodes: readonly string[]): object {
  const { seats, agents, trunks, notReadyReasons, dispositions, hospital } = telephony;
  const oneSided = findOneSided(nodes, { telephony, routing });
  const revisions = new Map(peopleOf(telephony).seats.map((seat) => [seat.id, revisionOf(seat)]));
  return {
    departments: routing.departments.map(({ id, names }) => ({
      id,
      names,
      isEmergency: routing.numbers.some((rule) => rule.isEmergency && rule.departmentId === id),
    })),
    seats: seats.map(({ id, extension, departments, skills, takesEmergencies }) => ({
      id,
      extension,
      departments,
      skills,
      takesEmergencies,
      revision: revisions.get(id),
    })),
    agents: agents.map((agent) => {
      const { id, name, departments, skills, language, account } = agent;
      return {
        id,
        name,
        departments,
        skills,
        language,
        revision: revisionOf(agent),
        ...(account === undefined ? {} : { account }),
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
      isEmergencyTrunk: trunk.isEmergencyTrunk,
      ...(trunk.backupFor === undefined ? {} : { backupFor: trunk.backupFor }),
    })),
    reasons: notReadyReasons,
    dispositions,
    numberPlan: routing.numberPlan,
    oneSided: oneSided.map(({ departmentId, node, isOfEmergencies }) => ({
      departmentId,
      node,
      isOfEmergencies,
    })),
    ...(hospital === undefined ? {} : { hospital }),
  };
}

function versionOf({ version }: RpcParams): number {
  if (typeof version !== 'number' || !Number.isSafeInteger(version) || version < 1)
    throw applianceErrors.CALLS_BAD_ORDER({
      field: 'version',
      problem: 'it is no number from 1',
      fix: 'Give the number of a version.',
    });
  return version;
}

/** Parses the version that the client last saw as active; undefined if the client did not send one. */
function parseExpectedVersion({ insteadOf }: RpcParams): number | undefined {
  if (insteadOf === undefined || insteadOf === 0) return insteadOf;
  return versionOf({ version: insteadOf });
}

function routingMethods(book: VersionedRouting): RpcMethods {
  return {
    routing: () => book.status(),
    routingVersions: () => book.versions(),
    proposeRouting: (params) => book.propose(params['document'], textOf(params, 'by')),
    dryRunRouting: (params) => book.startDryRun(versionOf(params), textOf(params, 'by')),
    routingDryRun: () => book.dryRun,
    activateRouting: (params) =>
      book.activate(versionOf(params), textOf(params, 'by'), parseExpectedVersion(params)),
    rollBackRouting: (params) => book.rollBack(textOf(params, 'by'), parseExpectedVersion(params)),
  };
}

function settingsMethods(book: RuntimeConfig['settings']): RpcMethods {
  return {
    settings: () => book.status(),
    settingsVersions: () => book.versions(),
    proposeSettings: (params) => book.propose(params['document'], textOf(params, 'by')),
    activateSettings: (params) =>
      book.activate(versionOf(params), textOf(params, 'by'), parseExpectedVersion(params)),
    rollBackSettings: (params) => book.rollBack(textOf(params, 'by'), parseExpectedVersion(params)),
  };
}

/**
 * Applies a staff change. The client has validated its shape; `StaffConfig` checks it against the rest of the
 * configuration.
 */
async function changeStaff(people: StaffConfig, params: RpcParams): Promise<object> {
  const change = params['change'] as StaffChangeRequest;
  await people.change(await withPinHash(change), textOf(params, 'by'));
  return { done: true };
}

/** A staff change as a user enters it, with the PIN instead of its hash. */
type StaffChangeRequest = StaffChange & { readonly pin?: string };

async function withPinHash({ pin, ...change }: StaffChangeRequest): Promise<StaffChange> {
  if (pin === undefined || change.kind !== 'putAgent') return change;
  const pinHash = await makePinHash(pin, randomBytes(SALT_BYTES));
  return { ...change, agent: { ...change.agent, pinHash } };
}

function statusOf(parts: AdminParts): object {
  const { control, media, store, facts, books, reconciler, engine, takeover } = parts;
  return {
    calls: control.calls.states.length,
    opened: control.calls.opened,
    waiting: Object.keys(control.acd.state.entries).length,
    seatsReady: control.seats.list().filter(({ state, isReachable }) => state === 'ready' && isReachable)
      .length,
    isMediaReachable: media.isReachable && !media.isHung,
    isEngineConnected: control.engine.isConnected,
    copies: engine.copies,
    isDraining: control.admission.isDraining,
    isOverloaded: control.load.isOverloaded,
    partner: control.hasPartner ? control.partner.status : null,
    tests: control.tests.list(),
    routing: {
      version: books.routing.status().version,
      refused: books.routing.status().refused?.version ?? null,
    },
    records: store.status(),
    liveState: facts.status(),
    reconciled: reconciler.findings,
    takeovers: takeover.notes,
  };
}

async function commandSeat(control: AdminControl, params: RpcParams): Promise<object> {
  const seatId = textOf(params, 'seat');
  if (control.seats.findSeat(seatId) === undefined)
    throw applianceErrors.CALLS_BAD_ORDER({
      field: 'seat',
      problem: `there is no seat "${seatId}"`,
      fix: 'Give the id of a seat of the list.',
    });
  return { outcome: await control.phones.command(seatId, commandOf(params)) };
}

/** Describes a call for the panel, which shows the same caller number as the phones do. */
function describeCall(call: CallState): object {
  const { callId, home, name, direction, place, dialled, openedWallMs, departmentId } = call;
  const shown = (party: Party | undefined): Party | undefined =>
    party?.kind === 'trunk'
      ? { kind: 'trunk', trunkId: party.trunkId, number: shownNumber(party, call) }
      : party;
  return {
    callId,
    home,
    name,
    direction,
    place,
    dialled,
    openedWallMs,
    departmentId,
    isEmergency: isUrgent(call),
    caller: shown(call.caller.party),
    other: shown(call.other?.party),
    ringingSeatIds: Object.values(call.ringing).flatMap(({ target }) =>
      target.kind === 'seat' ? [target.seatId] : [],
    ),
  };
}

function trunksOf({ trunks, lines, registrar }: AdminControl): object {
  const registrations = registrar.list();
  return trunks.list().map((trunk) => ({
    ...trunk,
    fullSinceWallMs: lines.fullSinceWallMs(trunk.trunkId),
    registrations: registrations.filter(({ trunkId }) => trunkId === trunk.trunkId),
  }));
}

/**
 * Status methods. `picture` returns the results of all the others in one response, because panels poll several times
 * per second.
 */
function snapshotMethods(parts: AdminParts): RpcMethods {
  const { control } = parts;
  const methods = {
    status: () => statusOf(parts),
    calls: () => control.calls.states.map(describeCall),
    seats: () => control.seats.list(),
    trunks: () => trunksOf(control),
    queue: () => control.queue.waiting,
  };
  const picture = (): object =>
    Object.fromEntries(Object.entries(methods).map(([name, describe]) => [name, describe()]));
  return { ...methods, picture };
}

export function adminMethods(parts: AdminParts): RpcMethods {
  const { control, books } = parts;
  const { routing, people, settings, telephony } = books;
  const callOf = (params: RpcParams) => {
    const callId = textOf(params, 'call');
    const call = control.calls.states.find((one) => one.callId === callId);
    if (call === undefined) throw applianceErrors.CALLS_NO_SUCH_CALL({ callId });
    return call;
  };
  return {
    ...snapshotMethods(parts),
    commandSeat: (params) => commandSeat(control, params),
    directory: () => directoryOf(telephony, control.dialPlan.routing, control.seats.nodes),
    trigger: (params) => {
      const { callId, place } = callOf(params);
      const result = control.triggers.trigger(callId, triggerOf(params, place?.departmentId ?? ''));
      // This differs from the rule's department when that one is closed and another covers for it.
      const departmentId = control.calls.states.find((one) => one.callId === callId)?.departmentId;
      return { ...result, departmentId };
    },
    ...routingMethods(routing),
    ...settingsMethods(settings),
    changeStaff: (params) => changeStaff(people, params),
    drain: ({ isDraining }) => {
      if (typeof isDraining !== 'boolean')
        throw applianceErrors.CALLS_BAD_ORDER({
          field: 'isDraining',
          problem: 'it is neither true nor false',
          fix: 'Give one of the two.',
        });
      control.admission.drain(isDraining);
      return { isDraining, calls: control.calls.states.length };
    },
    testCalls: () => ({ isOn: telephony.testCallsEverySeconds > 0, tests: control.tests.list() }),
    runTestCall: (params) => control.tests.run(textOf(params, 'number'), textOf(params, 'trunk')),
    undoEmergency: (params) => ({ isUndone: control.triggers.undo(callOf(params).callId) }),
    endCallback: (params) => ({ isEnded: control.callbacks.giveUp(textOf(params, 'call')) }),
  };
}
