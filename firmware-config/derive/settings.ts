/**
 * The settings config: the part of the telephony config that defines how callers are served, which the hospital
 * replaces as a whole at run time. Data about individual agents and seats is in staff.ts. Pure.
 */
import type { Routing } from '#cluster/schema/routing.js';
import type { Settings } from '#cluster/schema/settings.js';
import type { Telephony } from '#cluster/schema/telephony.js';

export function settingsOf(telephony: Telephony): Settings {
  const { hospital, queues, dispatch, wrapUpMs, ringFirstMs } = telephony;
  const { notReadyReasons, dispositions, prompts } = telephony;
  return {
    ...(hospital === undefined ? {} : { hospital }),
    queues,
    dispatch,
    wrapUpMs,
    ringFirstMs,
    notReadyReasons,
    dispositions,
    prompts,
  };
}

export function withSettings(telephony: Telephony, settings: Settings): Telephony {
  // If the settings omit the hospital's name, the installed name is removed too.
  const { hospital, ...served } = { ...telephony, hospital: undefined, ...settings };
  return hospital === undefined ? served : { ...served, hospital };
}

/**
 * Drops the queues of unknown departments, because a user may remove a department without removing its queue settings.
 */
export function withoutOrphanedQueues(telephony: Telephony, { departments }: Routing): Telephony {
  const known = new Set(departments.map(({ id }) => id));
  return { ...telephony, queues: telephony.queues.filter(({ departmentId }) => known.has(departmentId)) };
}
