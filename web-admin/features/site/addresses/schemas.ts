/** Shared schemas for the IP addresses page. */
import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import type { AddressPlan, LocationAddresses } from '#cluster/contracts/addresses.js';

export interface CheckedPlan extends AddressPlan {
  readonly ownSetupHostIds: readonly string[];
}

const LocationView = Type.Unsafe<LocationAddresses>(
  Type.Object({
    location: Type.String(),
    subnet: Type.String(),
    gateway: Type.String(),
    hosts: Type.Array(
      Type.Object({
        hostId: Type.String(),
        address: Type.String(),
        serviceAddress: Type.Optional(Type.String()),
      }),
    ),
  }),
);

export const PlanView = Type.Unsafe<CheckedPlan>(
  Type.Object({
    revision: Type.Integer(),
    before: LocationView,
    after: LocationView,
    panelUrls: Type.Array(Type.String(), { description: "The location's panels after the change." }),
    ownSetupHostIds: Type.Array(Type.String(), {
      description: 'The machines whose own network configuration must be changed afterwards.',
    }),
  }),
);

export const AddressesView = Type.Object({
  locations: Type.Array(LocationView, {
    description: 'Empty if the site was not set up with "wardline init".',
  }),
  latest: nullable(
    Type.Object({
      operationId: Type.String(),
      plan: PlanView,
      state: Type.Enum(['running', 'done', 'unchanged', 'unfinished'], {
        description: 'unfinished: the addresses have changed, but a later step has failed.',
      }),
    }),
  ),
});
