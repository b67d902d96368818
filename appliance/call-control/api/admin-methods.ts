/** Orders and questions of this machine: the panel, drills, the laboratory, and recognisers of speech or text. */
import { randomBytes } from 'node:crypto';
import type { RpcMethods, RpcParams } from '../../../cluster/base/local-rpc.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import { findOneSided } from '../../../firmware-config/validate/find-one-sided.js';
import { peopleOf, revisionOf, type PeopleChange } from '../../../firmware-config/derive/staff.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import { makePinHash } from '../../../firmware-config/secrets/telephony-secrets.js';
import { applianceErrors } from '../errors.js';
import type { CallControl } from '../call-control.js';
import type { EngineWatch } from '../replication/dialog-sync-monitor.js';
import type { CallState, Party } from '../calls/model/call-types.js';
import { makeCommand, type FeatureCommand } from '../routing/model/feature-codes.js';
import { isUrgent, shownNumber } from '../calls/model/shown-number.js';
import type { OpenedRecords } from '../cdr/open-cdr-store.js';
import type { RtpengineMedia } from '../media/rtpengine-media.js';
import type { TriggerInput } from '../routing/model/decide-trigger.js';
import type { RoutingDocument } from '../routing/model/routing-types.js';
import type { Books } from '../config/open-config.js';
import type { PeopleBook } from '../config/staff-config.js';
import type { Reconciler } from '../failover/reconciler.js';
import type { RoutingBook } from '../config/routing-config.js';
import type { Takeover } from '../failover/takeover.js';

export interface AdminParts {
  readonly control: CallControl;
  readonly media: Pick<RtpengineMedia, 'isHung' | 'isReachable'>;
  readonly store: Pick<OpenedRecords, 'status'>;
  readonly facts: Pick<LiveFactsPort, 'status'>;
  readonly books: Pick<Books, 'routing' | 'people' | 'settings' | 'telephony'>;
  readonly reconciler: Pick<Reconciler, 'findings'>;
  readonly engine: Pick<EngineWatch, 'copies'>;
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

/** {call, key} of whoever hears keys, or {call, text, source, confidence} of a person or recogniser. */
function triggerOf(params: RpcParams, departmentId: string): TriggerInput {
  if (params['key'] !== undefined) return { kind: 'key', key: textOf(params, 'key'), departmentId };
  const [text, source] = [textOf(params, 'text'), textOf(params, 'source')];
  return { kind: 'text', text, source, confidence: confidenceOf(params) };
}

/** What a call-taker would dial: {command: 'login', numbers: ['1001', '4001']}. */
function commandOf(params: RpcParams): FeatureCommand {
  const { numbers = [] } = params;
  const isList = Array.isArray(numbers) && numbers.every((one) => typeof one === 'string');
  const command = isList ? makeCommand(textOf(params, 'command'), numbers) : undefined;
  if (command !== undefined) return command;
  const fix =
    'Use "login" with call-taker and PIN, "notReady" with or without a reason, "disposition" with its code, or "logout", "ready", "emergency" alone; numbers are texts of digits.';
  throw applianceErrors.CALLS_BAD_ORDER({ field: 'command', problem: 'no phone could dial it', fix });
}

/** Names for the ids of everything else, and nothing that is a secret: no hash of a password or PIN. */
function directoryOf(telephony: Telephony, routing: RoutingDocument, nodes: readonly string[]): object {
  const { seats, callTakers, trunks, notReadyReasons, dispositions, hospital } = telephony;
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
    callTakers: callTakers.map((callTaker) => {
      const { id, name, departments, skills, language, account } = callTaker;
      return {
        id,
        name,
        departments,
        skills,
        language,
        revision: revisionOf(callTaker),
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

/** The version that somebody has seen active; undefined: he does not say. */
function insteadOfOf({ insteadOf }: RpcParams): number | undefined {
  if (insteadOf === undefined || insteadOf === 0) return insteadOf;
  return versionOf({ version: insteadOf });
}

function routingMethods(book: RoutingBook): RpcMethods {
  return {
    routing: () => book.status(),
    routingVersions: () => book.versions(),
    proposeRouting: (params) => book.propose(params['document'], textOf(params, 'by')),
    dryRunRouting: (params) => book.startDryRun(versionOf(params), textOf(params, 'by')),
    routingDryRun: () => book.dryRun,
    activateRouting: (params) => book.activate(versionOf(params), textOf(params, 'by'), insteadOfOf(params)),
    rollBackRouting: (params) => book.rollBack(textOf(params, 'by'), insteadOfOf(params)),
  };
}

function settingsMethods(book: Books['settings']): RpcMethods {
  return {
    settings: () => book.status(),
    settingsVersions: () => book.versions(),
    proposeSettings: (params) => book.propose(params['document'], textOf(params, 'by')),
    activateSettings: (params) => book.activate(versionOf(params), textOf(params, 'by'), insteadOfOf(params)),
    rollBackSettings: (params) => book.rollBack(textOf(params, 'by'), insteadOfOf(params)),
  };
}

/** Whoever asks has checked the shape; whether it fits is checked by the book. */
async function changePeople(people: PeopleBook, params: RpcParams): Promise<object> {
  const change = params['change'] as PeopleOrder;
  await people.change(await withPinHash(change), textOf(params, 'by'));
  return { done: true };
}

/** As a person gives it: with a PIN in place of its hash. */
type PeopleOrder = PeopleChange & { readonly pin?: string };

async function withPinHash({ pin, ...change }: PeopleOrder): Promise<PeopleChange> {
  if (pin === undefined || change.kind !== 'putCallTaker') return change;
  const pinHash = await makePinHash(pin, randomBytes(SALT_BYTES));
  return { ...change, callTaker: { ...change.callTaker, pinHash } };
}

function statusOf(parts: AdminParts): object {
  const { control, media, store, facts, books, reconciler, engine, takeover } = parts;
  return {
    calls: control.calls.length,
    opened: control.opened,
    waiting: Object.keys(control.queue.entries).length,
    seatsReady: control.seats.list().filter(({ state, isReachable }) => state === 'ready' && isReachable)
      .length,
    isMediaReachable: media.isReachable && !media.isHung,
    isEngineThere: control.isEngineThere,
    copies: engine.copies,
    isDraining: control.isDraining,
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

async function commandSeat(control: CallControl, params: RpcParams): Promise<object> {
  const seatId = textOf(params, 'seat');
  if (control.seats.findSeat(seatId) === undefined)
    throw applianceErrors.CALLS_BAD_ORDER({
      field: 'seat',
      problem: `there is no seat "${seatId}"`,
      fix: 'Give the id of a seat of the list.',
    });
  return { outcome: await control.command(seatId, commandOf(params)) };
}

/** The panel shows a number to whom the phones show it. */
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

function trunksOf({ trunks, lines, registrar }: CallControl): object {
  const registrations = registrar.list();
  return trunks.list().map((trunk) => ({
    ...trunk,
    fullSinceWallMs: lines.fullSinceWallMs(trunk.trunkId),
    registrations: registrations.filter(({ trunkId }) => trunkId === trunk.trunkId),
  }));
}

/** `picture` has all others: panels ask for it several times a second. */
function pictureMethods(parts: AdminParts): RpcMethods {
  const { control } = parts;
  const methods = {
    status: () => statusOf(parts),
    calls: () => control.calls.map(describeCall),
    seats: () => control.seats.list(),
    trunks: () => trunksOf(control),
    queue: () => control.waiting,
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
    const call = control.calls.find((one) => one.callId === callId);
    if (call === undefined) throw applianceErrors.CALLS_NO_SUCH_CALL({ callId });
    return call;
  };
  return {
    ...pictureMethods(parts),
    commandSeat: (params) => commandSeat(control, params),
    directory: () => directoryOf(telephony, control.routing, control.seats.nodes),
    trigger: (params) => {
      const { callId, place } = callOf(params);
      const told = control.triggers.trigger(callId, triggerOf(params, place?.departmentId ?? ''));
      // Not the one of the rule when that is closed and another stands in for it.
      const departmentId = control.calls.find((one) => one.callId === callId)?.departmentId;
      return { ...told, departmentId };
    },
    ...routingMethods(routing),
    ...settingsMethods(settings),
    changePeople: (params) => changePeople(people, params),
    drain: ({ isDraining }) => {
      if (typeof isDraining !== 'boolean')
        throw applianceErrors.CALLS_BAD_ORDER({
          field: 'isDraining',
          problem: 'it is neither true nor false',
          fix: 'Give one of the two.',
        });
      control.drain(isDraining);
      return { isDraining, calls: control.calls.length };
    },
    testCalls: () => ({ isOn: telephony.testCallsEverySeconds > 0, tests: control.tests.list() }),
    runTestCall: (params) => control.tests.run(textOf(params, 'number'), textOf(params, 'trunk')),
    undoEmergency: (params) => ({ isUndone: control.triggers.undo(callOf(params).callId) }),
    endCallback: (params) => ({ isEnded: control.callbacks.giveUp(textOf(params, 'call')) }),
  };
}
