/** Parses and validates the telephony and routing configuration of the example hospital. */
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { lanOf } from '#ops/tooling/lab/box-plan.js';

/**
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
  const calm = { ...(exampleTelephony(site.layout, lan) as object), testCallsEverySeconds: 0 };
  return { routing, telephony: parseTelephony(calm, { routing, site }) };
}
