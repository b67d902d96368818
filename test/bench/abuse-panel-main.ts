/** A panel for the `abuse` benchmark. It takes its set-up from its parent's first message, and answers with its port. */
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { DataKey } from '#cluster/store/data-key.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { panelWith } from '#test/support/panel/open-panel.js';

interface PanelSetUp {
  readonly storePort: number;
  readonly dataKeyFile: string;
  /** Takes a POST to `/METHOD` for the business process. */
  readonly businessUrl: string;
}

process.on('disconnect', () => process.exit(0));
// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- the process is an EventEmitter
const [{ storePort, dataKeyFile, businessUrl }] = (await once(process, 'message')) as [PanelSetUp];
const host = '127.0.0.1';
const panel = await panelWith('sms')({
  database: new RqliteClient({ host, port: storePort, access: 'plain', clock: new RealClock() }),
  dataKey: DataKey.parse(dataKeyFile),
  serve: async (_service, method, params) =>
    (await fetch(`${businessUrl}/${method}`, { method: 'POST', body: JSON.stringify(params) })).json(),
});
process.send!(new URL(await panel.server.listen({ host, port: 0 })).port);
