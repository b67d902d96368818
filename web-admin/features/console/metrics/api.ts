/** API contract for Prometheus. */
import Type from 'typebox';
import { VIEWERS_AND_API_CLIENTS, type Endpoint } from '#web-admin/http/endpoint.js';

export const METRICS_API = {
  'GET /metrics': {
    summary: "Get this node's metrics in the Prometheus text format",
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    produces: 'text/plain',
    response: Type.String(),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof METRICS_API> {}
}
