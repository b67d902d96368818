/** API contract for the go-live check. Its progress, history and report are those of the operation `goLive`. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';

export const GO_LIVE_API = {
  'POST /api/go-live': {
    summary: 'Start the go-live check, which places test calls and sends test alerts; audited',
    access: OPERATOR_ROLES,
    response: Type.Object({ operationId: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof GO_LIVE_API> {}
}
