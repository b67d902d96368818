/** How the clients reach a site and its peers. */
import type { DemoRole } from '#appliance/business/base/model/roles.js';
import { createClient, type Client } from '#cluster/base/contract.js';
import type { BusinessContract } from '#cluster/contracts/business.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { queryStore, type Rows } from '#test/support/box/store-query.js';
import { NODE_ADDRESSES, requestStore } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';

export interface SiteAccess {
  readonly nodes: readonly string[];
  /** The HIS and the SMS centre. */
  readonly peers: LabHis['ask'];
  /**
   * Sends a POST to a node's panel, or a GET if there is no body.
   * @throws Error `<path> answered <status>: <body>`
   */
  panel<T>(node: string, role: DemoRole, path: string, body?: object): Promise<T>;
  /** The methods that the panel calls, for the pages that need a call in progress. */
  business(node: string): Client<BusinessContract>;
  /** For a service's result before a route masks it. */
  readonly runService: Box['runService'];
  query(sql: string): Promise<Rows>;
  execute(statement: Statement): Promise<void>;
}

/** A connection to a node that has lost power never closes by itself. */
const REQUEST_DEADLINE_MS = 12_000;

export function accessLabSite(box: Box, his: LabHis): SiteAccess {
  const host = {
    site: box.site,
    stateFolder: box.stateFolder,
    runIn: (spaceId: string, command: readonly string[]) => box.runIn(spaceId, command, REQUEST_DEADLINE_MS),
  };
  const panels = new Map<string, RecordingClient>();
  return {
    nodes: Object.keys(NODE_ADDRESSES),
    peers: his.ask,
    async panel<T>(node: string, role: DemoRole, path: string, body?: object): Promise<T> {
      const client = panels.get(node) ?? (await RecordingClient.logIn(host, NODE_ADDRESSES[node]!, []));
      panels.set(node, client);
      try {
        return await client.call<T>(role, path, body);
      } catch (error) {
        // There is no session at first, after a clock step and on a new disk.
        if (!String(error).includes(' answered 401: ')) throw error;
        await client.call(role, 'session/demo', { role });
        return client.call<T>(role, path, body);
      }
    },
    business: (node) =>
      createClient<BusinessContract>(async (method, params) =>
        box.requestBusiness(node, method as never, params as never),
      ),
    runService: box.runService.bind(box),
    query: (sql) => queryStore(box, sql, 'a'),
    async execute(statement) {
      const response = await requestStore(box, 'a', { path: 'db/execute', body: [statement], user: 'admin' });
      if (!response.includes('rows_affected')) throw new Error(response);
    },
  };
}
