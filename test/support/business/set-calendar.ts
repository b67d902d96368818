import { RealClock } from '#cluster/base/clock.js';
import type { CalendarEntry } from '#cluster/base/hospital-calendar.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';

/** Activates the example routing with this calendar. */
export async function setCalendar(store: StorePort, ...calendar: readonly CalendarEntry[]): Promise<void> {
  const versions = new RqliteConfigVersions({ store, clock: new RealClock(), deadlineMs: 10_000 });
  const { version } = await versions.add(
    'routing',
    withChecksum('routing', parseRouting({ ...exampleRouting, calendar })),
    'test',
  );
  await versions.activate('routing', version, 'test');
}
