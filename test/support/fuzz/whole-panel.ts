/** A panel with a real store and a real business process, so that generated requests reach the SQL. */
import { mkdirSync } from 'node:fs';
import { Socket } from 'node:net';
import { baseErrors } from '#cluster/base/base-errors.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { HisScene } from '../business/his-scene.js';
import { openPanel, type OpenedPanel, type PanelSetup } from '../panel/open-panel.js';
import { prepareScreenPop } from '../panel/screen-pop-site.js';
import type { TestContext } from '../spec.js';
import { makePackNode } from '../speech/fake-pack.js';
import { makeFolder } from '../store/make-folder.js';
import { HOST } from './send.js';

/** Generated settings name arbitrary hosts, which the test must not contact. */
export function refuseOtherHosts(t: TestContext): void {
  const connect = Reflect.get(Socket.prototype, 'connect') as (...args: unknown[]) => Socket;
  const guarded = function (this: Socket, ...args: unknown[]): Socket {
    const [options] = args.flat() as [{ readonly host?: string }];
    if (options.host === HOST) return connect.apply(this, args);
    setImmediate(() =>
      this.destroy(Object.assign(new Error('refused by the test'), { code: 'ECONNREFUSED' })),
    );
    return Object.assign(this, { connecting: true });
  };
  Reflect.set(Socket.prototype, 'connect', guarded);
  t.defer(() => void Reflect.set(Socket.prototype, 'connect', connect));
}

/** Call control answers only the panel's polls. Its commands, and those of the other processes, fail as unreachable. */
export async function openWholePanel(
  t: TestContext,
  database: StorePort,
  setup: PanelSetup = {},
): Promise<OpenedPanel> {
  refuseOtherHosts(t);
  const { a: business } = await HisScene.open(t, database);
  const dataFolder = makeFolder(t);
  mkdirSync(`${dataFolder}/admin`);
  const clock = new FakeClock({ wallMs: Date.now() });
  const panel: OpenedPanel = await openPanel({
    ...setup,
    database,
    clock,
    archiveFolder: makeFolder(t),
    attachmentFolder: makeFolder(t),
    dataFolder,
    speechPacks: makePackNode(t).speechPacks,
    serve: async (service, method, params) => {
      // Its timer would outlast the test.
      if (method === 'waitForConversations') return new Promise(() => undefined);
      if (service === 'business') return business.business.panelMethods[method]?.(params);
      const answer = panel.answers.get(method);
      if (answer === undefined) throw baseErrors.RPC_UNREACHABLE({ path: service });
      return typeof answer === 'function' ? (answer as (params: unknown) => unknown)(params) : answer;
    },
  });
  await prepareScreenPop(panel);
  // Long polls must end, and limits per second must start again.
  let advanced = Promise.resolve();
  const ticker = setInterval(() => {
    advanced = advanced.then(() => clock.advance(250));
  }, 50);
  t.defer(() => clearInterval(ticker));
  return panel;
}

/** Returns true for a response that shows a defect. 503 is correct while another process is unreachable. */
export function isFault(status: number, body: string): boolean {
  if (status >= 500 && status !== 503) return true;
  return /\{"error":\{"code":"(?:\w*INTERNAL|STORE_REFUSED|BUSINESS_BAD_PARAM)"/.test(body);
}
