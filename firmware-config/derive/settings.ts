/**
 * How callers are served: the part of a telephony document that the hospital changes as a whole while the site runs. What
 * belongs to one person or seat is in staff.ts. Pure.
 */
import type { Routing } from '../schema/routing.js';
import type { Settings } from '../schema/settings.js';
import type { Telephony } from '../schema/telephony.js';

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
  // A hospital that the settings do not name has no name, whatever was said at installation.
  const { hospital, ...served } = { ...telephony, hospital: undefined, ...settings };
  return hospital === undefined ? served : { ...served, hospital };
}

/** Somebody may remove a department without thinking of how long its callers waited. */
export function withoutLostQueues(telephony: Telephony, { departments }: Routing): Telephony {
  const known = new Set(departments.map(({ id }) => id));
  return { ...telephony, queues: telephony.queues.filter(({ departmentId }) => known.has(departmentId)) };
}
