/** Routes from which desk phones fetch their configuration, and the approval of a new device. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { address } from '#cluster/schema/fields.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { DEVICE_READERS } from './model/roles.js';
import { Provisioning } from './provisioning.js';
import { DeviceRequest, phoneParams } from './schemas.js';

const file = text(200, hints.fileName.en);
const provisioning = {
  access: 'public',
  produces: 'text/plain',
  response: Type.String(),
} as const;

export function setUpProvisioning(parts: Parts) {
  return { provisioning: new Provisioning(parts) };
}

const route = routeWith<Parts, ReturnType<typeof setUpProvisioning>>();

export const provisioningRoutes = {
  'POST /api/phones/:id/approve': route({
    summary: "Let the device at this IP address fetch the phone's configuration during the next 30 minutes",
    access: OPERATOR_ROLES,
    params: phoneParams,
    body: Type.Object({ address: address(hints.phoneAddress.en) }, strict),
    async handle({ provisioning, params: { id }, body: { address }, audit }) {
      const mac = await provisioning.approve(id, address);
      audit('phoneApproved', id, { mac, deviceAddress: address });
    },
  }),
  'GET /api/provisioning/requests': route({
    summary: 'List the devices that have asked for their configuration',
    access: DEVICE_READERS,
    response: frozen(Type.Array(DeviceRequest)),
    handle: ({ provisioning }) => provisioning.listRequests(),
  }),
  'GET /provision/:file': route({
    summary: "Get a phone's configuration, from an address that an operator has just approved",
    params: Type.Object({ file }, strict),
    ...provisioning,
    handle: ({ provisioning, params, request, reply }) => provisioning.serve(request, reply, params.file),
  }),
  'GET /provision/:key/:file': route({
    summary: "Get a phone's configuration with the device's own key",
    params: Type.Object({ key: file, file }, strict),
    ...provisioning,
    handle: ({ provisioning, params, request, reply }) =>
      provisioning.serve(request, reply, params.file, params.key),
  }),
};
