/** Puts the callers who wait for a call on the task list: messages, callbacks and missed calls. */
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import type { TaskPart, TaskReader, TaskSources } from '#appliance/business/patients/tasks/index.js';
import {
  dismissCallback,
  dismissMissedCall,
  listMissedCalls,
  listVoicemails,
  resolveVoicemailTicket,
  selectMissedCalls,
  selectVoicemails,
  type MissedCall,
  type Voicemail,
} from '#appliance/business/patients/voicemail/index.js';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';
import { handleVoicemail } from '../tickets/handle-voicemail.js';
import type { Parts } from './feature.js';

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
    category: 'message',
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
    category: 'callRequest',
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
  const { callId, firstCallId, caller, department, endReason, isEmergency, calls, attempts } = missed;
  return {
    ...returning(callId, caller),
    // The agent keeps the task if the caller calls again.
    cause: `call ${firstCallId}`,
    id: callId,
    category: 'callRequest',
    wallMs: missed.firstWallMs,
    renewedWallMs: missed.wallMs,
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
  const { live } = parts;
  /** A caller who is still leaving the message, or whom a callback has reached, is not called by a second agent. */
  const unlessOnTheLine = (listed: readonly TaskPart[]): TaskPart[] => {
    const calls = live.siteSnapshot().calls.filter(({ callback }) => callback === undefined);
    const ids = new Set(calls.map(({ callId, ofCallId = callId }) => ofCallId));
    return listed.map((part) => (ids.has(part.callId ?? '') ? { ...part, obstacle: 'busy' } : part));
  };
  const listMessages = async (reader: TaskReader, callIds?: readonly string[]): Promise<TaskPart[]> =>
    (await listVoicemails(reader.context, reader.account, callIds)).map((one) =>
      messagePart(parts, reader, one),
    );
  return {
    voicemail: {
      select: ({ account }) => selectVoicemails(account),
      list: async (reader, ids) => unlessOnTheLine(await listMessages(reader, ids)),
      listDone: (reader) => listMessages(reader),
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
        return Promise.resolve(unlessOnTheLine(waiting.map((one) => callbackPart(parts, reader, one))));
      },
    },
    missedCall: {
      select: ({ account }) => selectMissedCalls(account),
      list: async (reader, ids) =>
        (await listMissedCalls(reader.context, reader.account, ids)).map((missed) =>
          missedPart(reader, missed),
        ),
    },
  };
}
