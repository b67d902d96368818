/** Parses and validates the telephony and routing configuration of the example hospital. */
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { lanOf } from '#ops/tooling/lab/box-plan.js';

/**
 * Returns the demo's telephony config, unparsed, for a test that changes it. Only seat 8012 keeps SRTP: the phones of
 * `CallLab.plugIn` are plain unless every seat has it, and tests can read their packets.
 */
export function plainTelephony(...site: Parameters<typeof exampleTelephony>): unknown {
  const example = exampleTelephony(...site) as { readonly seats: readonly { readonly extension: string }[] };
  const seats = example.seats.map((seat) => ({ ...seat, media: seat.extension === '8012' ? 'srtp' : 'rtp' }));
  return { ...example, seats };
}

/**
 * The seats are those of `plainTelephony`.
 * @param isAllDay Removes the business hours, so that every department is always open.
 * @param hasRecordingPolicy Keeps the demo's recording policies, under which a caller hears the notice before a seat
 *   rings. Without them only emergencies are recorded, and other calls on demand.
 */
export function parseExampleCalls(site: Site, isAllDay = false, hasRecordingPolicy = false): CallConfigs {
  const departments = exampleRouting.departments.map(({ id, names, recording, ...hours }) => ({
    id,
    names,
    ...(isAllDay ? {} : hours),
    ...(hasRecordingPolicy ? { recording } : {}),
  }));
  const routing = parseRouting({ ...exampleRouting, departments });
  const lan = site.layout === 'single' ? lanOf(site) : undefined;
  // Disable periodic test calls, which would interfere with the test.
  const calm = { ...(plainTelephony(site.layout, lan) as object), testCallsEverySeconds: 0 };
  return { routing, telephony: parseTelephony(calm, { routing, site }) };
}

export function withSeatMedia(
  { routing, telephony }: CallConfigs,
  mediaOf: (extension: string) => 'rtp' | 'srtp',
): CallConfigs {
  const seats = telephony.seats.map((seat) => ({ ...seat, media: mediaOf(seat.extension) }));
  return { routing, telephony: { ...telephony, seats } };
}
