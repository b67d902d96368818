/** Puts the callers who wait for a call on the task list: messages, callbacks and missed calls. */
import { scopeParameterOf } from '#appliance/business/base/model/actor.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import type { TaskPart, TaskReader, TaskSources } from '#appliance/business/patients/tasks/index.js';
import {
  dismissCallback,
  dismissMissedCall,
  listMissedCalls,
  listVoicemails,
  resolveVoicemailTicket,
  type MissedCall,
  type Voicemail,
} from '#appliance/business/patients/voicemail/index.js';
import { MISSED_CALLS_MAX, VOICEMAILS_MAX } from '#appliance/business/patients/voicemail/model/limits.js';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';
import { handleVoicemail } from '../tickets/handle-voicemail.js';
import type { Parts } from './feature.js';

/** The query of missed calls reads a week of CDRs, so the idle agents of a department share its result. */
const SHARED_MS = 15_000;

function returning(callId: string, number: string) {
  return {
    cause: `call ${callId}`,
    callId,
    number,
    results: ['handled', 'noAnswer', 'release'],
    dial: () => Promise.resolve({ number, reason: { returns: callId } }),
  } as const;
}

function messagePart(parts: Parts, { context, account }: TaskReader, message: Voicemail): TaskPart {
  const { callId, caller, wallMs, department, durationMs, callback, handledBy } = message;
  const seconds = String(Math.round((durationMs ?? 0) / 1000));
  return {
    ...returning(callId, caller),
    id: callId,
    nature: 'message',
    wallMs,
    department,
    assignee: handledBy,
    facts: [
      durationMs === null ? { text: 'voicemail.noAudio' } : { text: 'voicemail.length', values: { seconds } },
      ...(callback === 'done' || callback === 'givenUp' ? [{ text: `voicemailCallback.${callback}` }] : []),
    ],
    async finish() {
      await handleVoicemail(parts, account, callId);
      await resolveVoicemailTicket(context, account, callId);
    },
  };
}

function callbackPart(parts: Parts, { context, account }: TaskReader, callback: SnapshotCall): TaskPart {
  const {
    callId: call,
    ofCallId = call,
    node,
    caller,
    openedWallMs,
    departmentId,
    ringingSeatIds,
  } = callback;
  return {
    ...returning(ofCallId, caller.number),
    id: call,
    nature: 'ring',
    wallMs: openedWallMs,
    department: departmentId ?? undefined,
    obstacle: ringingSeatIds.length > 0 ? 'busy' : undefined,
    facts: [{ text: callback.callback === 'lost' ? 'voicemail.callLost' : 'voicemailCallback.waiting' }],
    reserve: async (forMs) => (await sendCallCommand(parts, node, 'holdCallback', { call, forMs })).isHeld,
    async finish() {
      if (!(await sendCallCommand(parts, node, 'endCallback', { call })).isEnded) return;
      context.audit(account.accountId, 'callbackEnded', call, 'done', {});
      await dismissCallback(context, account, ofCallId);
    },
  };
}

function missedPart({ context, account }: TaskReader, missed: MissedCall): TaskPart {
  const { callId, firstCallId, caller, wallMs, department, endReason, isEmergency, calls, attempts } = missed;
  return {
    ...returning(callId, caller),
    // The agent keeps the task if the caller calls again.
    cause: `call ${firstCallId}`,
    id: callId,
    nature: 'ring',
    wallMs,
    department,
    isUrgent: isEmergency,
    facts: [
      ...(isEmergency ? [{ text: 'common.emergency' }] : []),
      { text: `end.${endReason}` },
      ...(calls > 1 ? [{ text: 'missedCalls.calls', values: { count: String(calls) } }] : []),
      ...(attempts > 0 ? [{ text: 'missedCalls.attempts', values: { count: String(attempts) } }] : []),
    ],
    finish: () => dismissMissedCall(context, account, callId),
  };
}

export function taskSources(parts: Parts): TaskSources {
  const { live, clock } = parts;
  const shared = new Map<string | null, { readonly atMs: number; readonly calls: Promise<MissedCall[]> }>();
  /** A caller who is still leaving the message, or whom a callback has reached, is not called by a second agent. */
  const unlessOnTheLine = (listed: readonly TaskPart[]): TaskPart[] => {
    const calls = live.siteSnapshot().calls.filter(({ callback }) => callback === undefined);
    const ids = new Set(calls.map(({ callId, ofCallId = callId }) => ofCallId));
    return listed.map((part) => (ids.has(part.callId ?? '') ? { ...part, obstacle: 'busy' } : part));
  };
  const listMessages = async (reader: TaskReader, list: 'open' | 'handled'): Promise<TaskPart[]> =>
    (await listVoicemails(reader.context, reader.account, list)).map((one) =>
      messagePart(parts, reader, one),
    );
  return {
    voicemail: {
      async list(reader) {
        const listed = await listMessages(reader, 'open');
        return { parts: unlessOnTheLine(listed), isCut: listed.length >= VOICEMAILS_MAX };
      },
      listDone: (reader) => listMessages(reader, 'handled'),
    },
    callback: {
      // An emergency's callback belongs to the list of emergencies.
      list(reader) {
        const scope = callerScopeOf(reader.account);
        const waiting = live
          .siteSnapshot()
          .calls.filter(
            ({ callback, emergency, departmentId }) =>
              callback !== undefined && emergency === null && isInScope(scope, departmentId),
          );
        return Promise.resolve({
          parts: unlessOnTheLine(waiting.map((one) => callbackPart(parts, reader, one))),
        });
      },
    },
    missedCall: {
      async list(reader) {
        const { context, account, toleratesLag } = reader;
        const [scope, atMs] = [scopeParameterOf(account), clock.monotonicMs()];
        let known = shared.get(scope);
        if (known === undefined || toleratesLag !== true || atMs - known.atMs >= SHARED_MS)
          shared.set(scope, (known = { atMs, calls: listMissedCalls(context, account) }));
        const calls = await known.calls;
        return {
          parts: calls.map((one) => missedPart(reader, one)),
          isCut: calls.length >= MISSED_CALLS_MAX,
        };
      },
    },
  };
}
