/**
 * Observes calls and writes their CDRs. Each call has one CDR, opened when its first INVITE is routed and closed with
 * the call. Each change in between is written once.
 */
import { hash } from 'node:crypto';
import { detailOfReport, type CallReport } from '#cluster/schema/call-report.js';
import { diagnoseOwnRefusal, POOR_MOS } from '#cluster/schema/diagnosis.js';
import type { CallAttributes, CdrPort, OpenedCall, RefusedCall } from '#cluster/store/cdr/cdr-port.js';
import { findTalkEndWallMs } from '../calls/model/call-survey.js';
import type { CallState, CallStep, EndReason, Leg, Party } from '../calls/model/call-types.js';
import { profileOf } from '../media/sdp/srtp.js';
import type { NotedTrigger, TriggerDecision } from '../routing/model/decide-trigger.js';
import type { CallbackUpdate, CallObserver } from './call-observer.js';
import { reportPartyOf } from './model/findings.js';

export interface CdrWriterOptions {
  readonly records: CdrPort;
  /** The generation of the service address that owns these calls. It increases with each takeover. */
  readonly generation: () => number;
  readonly agentOf: (seatId: string) => string | undefined;
  readonly nextId: () => string;
  /** Whether a leg's signalling uses TLS; undefined if that is not known. */
  readonly usesTls: (legId: string) => boolean | undefined;
}

type CdrFields = CallAttributes & Pick<OpenedCall, 'openedWallMs'>;

const AUTOMATED_CALLER = 'dialer';

function nameOf(party: Party): string {
  return party.kind === 'trunk' ? party.number : party.seatId;
}

/** A Call-ID can be long, and some gateways put the caller's number into it. */
function inviteKeyOf(sipCallId: string): string {
  return hash('sha256', sipCallId, 'base64url').slice(0, 12);
}

export class CdrWriter implements CallObserver {
  readonly #options: CdrWriterOptions;
  /** The current CDR fields of each open call, keyed by call ID. */
  readonly #known = new Map<string, CdrFields>();
  /** The calls whose CDR already gives the encryption of the caller's leg. */
  readonly #described = new Set<string>();
  /** The details of each call's `ended` step, which is written when the CDR is closed. */
  readonly #endDetails = new Map<string, CallStep['detail']>();
  /** The department behind the number that each caller has dialled. Reports need it for a call that reaches no queue. */
  readonly #dialledDepartments = new Map<string, string>();

  constructor(options: CdrWriterOptions) {
    this.#options = options;
  }

  onState(state: CallState): void {
    const { callId, name } = state;
    const before = this.#known.get(callId);
    const fields = this.#fieldsOf(state, before);
    const { records } = this.#options;
    // A late update must not reopen the CDR of an ended call.
    if (before === undefined && name === 'ended') return;
    if (state.fallback !== undefined) this.#dialledDepartments.set(callId, state.fallback.departmentId);
    // A clock step shifts all times of a call. Rewrite them together so that waiting and talk durations stay correct.
    if (before?.openedWallMs !== fields.openedWallMs) {
      this.#known.set(callId, fields);
      this.#open(state, fields);
      return;
    }
    const keys = Object.keys(fields) as (keyof CdrFields)[];
    const changed = keys.filter((key) => fields[key] !== before[key]);
    if (changed.length === 0) return;
    this.#known.set(callId, fields);
    records.change(callId, Object.fromEntries(changed.map((key) => [key, fields[key]])));
  }

  onStep({ callId, caller, other }: CallState, { kind, detail }: CallStep): void {
    const { records, agentOf } = this.#options;
    const agent = kind === 'answered' ? agentOf(detail['seat'] ?? '') : undefined;
    const callerEncryption = this.#described.has(callId) ? undefined : this.#encryptionOf(caller);
    const encryption = kind === 'answered' ? this.#encryptionOf(other) : undefined;
    if (callerEncryption !== undefined && this.#known.has(callId)) this.#described.add(callId);
    const added = Object.entries({ agent, callerEncryption, encryption }).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, value] as const],
    );
    const whole = { ...detail, ...Object.fromEntries(added) };
    if (kind === 'ended') this.#endDetails.set(callId, whole);
    else records.step(callId, { kind, detail: whole });
  }

  /** Returns `tls+srtp`, `tls+rtp`, `sip+srtp` or `sip+rtp`. */
  #encryptionOf(leg: Leg | undefined): string | undefined {
    const usesTls = leg && this.#options.usesTls(leg.legId);
    return leg === undefined || usesTls === undefined
      ? undefined
      : `${usesTls ? 'tls' : 'sip'}+${profileOf(leg.sdp)}`;
  }

  onClosed(state: CallState, reason: EndReason, report: CallReport | undefined): void {
    const { callId } = state;
    this.#described.delete(callId);
    if (!this.#known.delete(callId)) this.#openLate(state);
    const mos = worstMos(report);
    const noted = this.#endDetails.get(callId) ?? {};
    const stored = noted['status'] === undefined ? report : reportOfRejection(state, Number(noted['status']));
    const dialledDepartment = this.#dialledDepartments.get(callId);
    const detail = {
      ...noted,
      reason,
      ...(dialledDepartment !== undefined && { dialledDepartment }),
      ...(stored && detailOfReport(stored)),
    };
    this.#dialledDepartments.delete(callId);
    this.#endDetails.delete(callId);
    const talkEndWallMs = findTalkEndWallMs(state);
    this.#options.records.close(callId, {
      reason,
      detail,
      ...(mos === undefined ? {} : { mos }),
      ...(talkEndWallMs === undefined ? {} : { talkEndWallMs }),
    });
  }

  #open(state: CallState, fields: Partial<CdrFields>): void {
    const { callId, direction, caller, dialled, openedWallMs } = state;
    const { records, generation } = this.#options;
    const from = state.automated === undefined ? nameOf(caller.party) : AUTOMATED_CALLER;
    const opened = { callId, direction, dialled, openedWallMs, caller: from };
    const trunk =
      caller.party.kind === 'trunk'
        ? { trunkId: caller.party.trunkId, inviteKey: inviteKeyOf(state.sipCallId) }
        : {};
    records.open({ ...opened, ...trunk, generation: generation(), ...fields });
  }

  /**
   * Opens the CDR of a call that ended just before its process crashed. Fields that are no longer known keep their
   * stored values.
   */
  #openLate(state: CallState): void {
    const fields = Object.entries(this.#fieldsOf({ ...state, name: 'talking' }, undefined));
    this.#open(state, Object.fromEntries(fields.filter(([, value]) => Boolean(value))));
  }

  onRefused(sipCallId: string, call: Omit<RefusedCall, 'inviteKey'>): void {
    this.#options.records.refused({ ...call, inviteKey: inviteKeyOf(sipCallId) });
  }

  onHandedOff(callId: string): void {
    this.#dialledDepartments.delete(callId);
    this.#endDetails.delete(callId);
    this.#known.delete(callId);
    this.#described.delete(callId);
    this.#options.records.leave(callId);
  }

  onTrigger(callId: string, input: NotedTrigger, { reason }: TriggerDecision, outcome: string): string {
    const triggerId = this.#options.nextId();
    this.#options.records.trigger({
      triggerId,
      callId,
      outcome,
      input: input.kind,
      word: reason.values['word'] ?? reason.values['key'] ?? reason.values['number'] ?? '',
      source: sourceOf(input),
      confidence: input.kind === 'text' ? input.confidence : 1,
      reason: reason.ruleId ?? reason.key,
    });
    return triggerId;
  }

  onUndone(triggerId: string): void {
    this.#options.records.undoTrigger(triggerId);
  }

  onDisposition(callId: string, code: string | undefined): void {
    if (code !== undefined) this.#options.records.disposition(callId, code);
  }

  onCallback(record: CallbackUpdate): void {
    this.#options.records.callback({ generation: this.#options.generation(), ...record });
  }

  /** Derives the CDR fields from the call state. The last connected seat stays in the CDR after the call ends. */
  #fieldsOf(
    {
      name,
      queuePosition,
      isEmergency,
      departmentId,
      openedWallMs,
      answeredWallMs,
      other,
      caller,
      recording,
      survey,
    }: CallState,
    before: CdrFields | undefined,
  ): CdrFields {
    const seat = [other, caller].find((leg) => leg?.party.kind === 'seat')?.party;
    const seatId = seat?.kind === 'seat' ? seat.seatId : (before?.seat ?? survey?.seatId ?? null);
    const known = before?.seat === seatId ? before.agent : null;
    return {
      department: departmentId ?? null,
      priority: queuePosition?.priority ?? before?.priority ?? 0,
      // An abandoned call has no queue entry any more but must stay marked as an emergency.
      isEmergency:
        queuePosition === undefined && name !== 'talking'
          ? (before?.isEmergency ?? false)
          : isEmergency || queuePosition?.trigger !== undefined,
      openedWallMs,
      answeredWallMs: answeredWallMs ?? null,
      seat: seatId,
      agent: seatId === null ? null : (this.#options.agentOf(seatId) ?? known),
      recording: recording?.retentionClass !== undefined,
    };
  }
}

function sourceOf(input: NotedTrigger): string {
  if (input.kind === 'speech') return input.place;
  return input.kind === 'text' ? input.source : 'call';
}

/** The report of a call that Wardline itself has rejected with this status. */
function reportOfRejection(call: CallState, status: number): CallReport {
  const finding = { ...reportPartyOf(call, call.caller), diagnosis: diagnoseOwnRefusal(status), status };
  return { findings: [finding], legs: [] };
}

function worstMos(report: CallReport | undefined): number | undefined {
  const all = report?.legs.flatMap(({ mos }) => mos ?? []) ?? [];
  // A clean phone says nothing about a line whose audio was too uneven to measure.
  const isUnknown = report?.legs.some(({ trunk, mos }) => trunk !== undefined && mos === undefined) === true;
  const worst = Math.min(...all);
  return all.length === 0 || (isUnknown && worst >= POOR_MOS) ? undefined : worst;
}
