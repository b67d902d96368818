/** "Check this phone". A check runs on the panel that has started it, so follow it there. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { routeWith } from '#web-admin/http/route.js';
import { phoneParams } from '../phones/schemas.js';
import type { Parts } from './feature.js';
import { PhoneChecks } from './phone-checks.js';
import { PhoneCheckRun } from './schemas.js';

export function setUp(parts: Parts) {
  return { checks: new PhoneChecks(parts) };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'POST /api/phones/:id/check': route({
    summary: 'Start the check of a phone, which rings it and needs a person at it; audited',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: PhoneCheckRun,
    async handle({ checks, account, params: { id }, audit }) {
      const run = await checks.start(id, account.accountId);
      audit('phoneCheckStarted', id);
      return run;
    },
  }),
  'GET /api/phones/:id/check': route({
    summary: "Get the progress or the result of a phone's latest check on this node",
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Type.Object({ run: Type.Optional(PhoneCheckRun) }),
    handle({ checks, params: { id } }) {
      const run = checks.find(id);
      return run === undefined ? {} : { run };
    },
  }),
  'DELETE /api/phones/:id/check': route({
    summary: 'Stop the check of a phone; audited',
    access: OPERATOR_ROLES,
    params: phoneParams,
    handle({ checks, params: { id }, audit }) {
      checks.stop(id);
      audit('phoneCheckStopped', id);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
