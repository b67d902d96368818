/** Routes for phones and trunks, which call control validates and applies. Only POST requests return secrets. */
import { isDeepStrictEqual } from 'node:util';
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { isOperatingError, OperatingError } from '#cluster/base/errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import {
  DeviceOptionsSchema,
  PhoneInputSchema,
  TrunkDigitsSchema,
  TrunkInputSchema,
  type DeviceOptions,
} from '#cluster/schema/devices.js';
import { flag } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';
import { findEditedRevision } from '#web-admin/http/edited-revision.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { version, VersionView } from '../../platform/config-versions/schemas.js';
import { askAll, askToResync, probePhone } from './ask-phone.js';
import { change, credentialsOf, problemsOf, type Changed } from './change-devices.js';
import { deviceErrors } from './errors.js';
import type { Parts } from './feature.js';
import { importRoutes } from './import.js';
import { hints } from './messages.js';
import { planAdmissions } from './model/plan-admissions.js';
import { DEVICE_READERS } from './model/roles.js';
import { provisioningRoutes, setUpProvisioning } from './provisioning-routes.js';
import { askNode } from '../../platform/config-versions/call-nodes.js';
import { followMediaNetworks, watchBlockedAudio } from './rollout.js';
import {
  Answers,
  applied,
  Applied,
  credentials,
  Credentials,
  DevicesView,
  NumberTrial,
  phoneParams,
} from './schemas.js';
import { DeviceStatuses } from './status-schemas.js';
import { watchUndoneChanges } from './undone-change.js';

const trunkParams = Type.Object({ id: text(64, requestHints.trunk.en) }, strict);
/** The revision that the client last saw. Only a new entry needs none (`findEditedRevision`). */
const revision = Type.Optional(text(64, requestHints.revision.en));
const AppliedPhone = frozen(Type.Object({ ...applied, ...credentials }));

const MediaAdmission = Type.Object({
  setting: Type.Enum(['phoneNetworks', 'unpinnedNetworks', 'mediaNetworks']),
  network: Type.String(),
  parties: Type.Array(Type.String(), { description: 'Extensions, or trunk IDs for `mediaNetworks`.' }),
});

function withPhone({ phones: [phone], ...applied }: Changed): Applied & Credentials {
  if (phone === undefined) throw new TypeError('call control did not return the changed phone');
  return { ...applied, ...phone };
}

/** Adds one phone or trunk, and reports problems with the names of the request's fields. */
async function addOne(...args: Parameters<typeof change>): Promise<Changed> {
  try {
    return await change(...args);
  } catch (error) {
    const problems = problemsOf(error);
    if (problems === undefined || !isOperatingError(error)) throw error;
    const { code, message, action, retryable } = error;
    throw new OperatingError({ code, message, action, retryable, details: { problems } });
  }
}

/** Names the decision about the external emergency number in the audit log, if the options change it. */
function describeOptionsChange(before: DeviceOptions, after: DeviceOptions): readonly [string, string] {
  const { isDeclined, number, trunkIds } = after.emergencyExternal;
  if (isDeepStrictEqual(before.emergencyExternal, after.emergencyExternal))
    return ['deviceOptionsChanged', ''];
  if (trunkIds.length > 0) return ['externalNumberSet', number];
  return [isDeclined === true ? 'externalNumberDeclined' : 'externalNumberRemoved', ''];
}

async function listAdmissions(parts: Parts) {
  return planAdmissions(await askAll(parts, (node) => askNode(parts, node, 'calls', 'blockedAudio')));
}

export function setUp(parts: Parts) {
  followMediaNetworks(parts);
  watchBlockedAudio(parts);
  watchUndoneChanges(parts);
  return setUpProvisioning(parts);
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/devices': route({
    summary:
      'List the phones, trunks and media networks, without passwords; optionally as of an earlier version',
    access: DEVICE_READERS,
    query: Type.Object({ version: Type.Optional(version) }, strict),
    response: DevicesView,
    handle: ({ commands, query }) => commands.ask('calls', 'devices', query),
  }),
  'GET /api/devices/status': route({
    summary:
      "Get each reachable node's version, its phones' registrations and faults by seat, and its calls by trunk",
    access: DEVICE_READERS,
    response: DeviceStatuses,
    handle: ({ parts, live }) =>
      askAll(parts, async (node) => {
        const { sources = [], ...status } = await askNode(parts, node, 'calls', 'deviceStatus');
        // A node tests its own certificate with a handshake, which it then breaks off.
        const own = live
          .siteSnapshot()
          .nodes.flatMap(({ address, serviceAddress }) => [address, serviceAddress]);
        return [{ ...status, sources: sources.filter(({ address }) => !own.includes(address)), node }];
      }),
  }),
  'GET /api/devices/blocked-audio': route({
    summary:
      'List the phones and trunks that cannot be heard, by the address or network that would admit them',
    access: DEVICE_READERS,
    response: frozen(Type.Array(MediaAdmission)),
    handle: ({ parts }) => listAdmissions(parts),
  }),
  // The request names what the user saw, so that a source which has appeared since is not admitted unseen.
  'POST /api/devices/blocked-audio/admit': route({
    summary: 'Add these entries of the list of blocked audio to their settings; any other network is refused',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        networks: Type.Array(TrunkInputSchema.properties.allowedSources.items, {
          minItems: 1,
          maxItems: 512,
          description: hints.admittedNetworks.en,
        }),
      },
      strict,
    ),
    response: Applied,
    async handle({ parts, session, body: { networks } }) {
      const admissions = (await listAdmissions(parts)).filter(({ network }) => networks.includes(network));
      const unknown = networks.find((one) => admissions.every(({ network }) => network !== one));
      if (unknown !== undefined) throw deviceErrors.DEVICE_AUDIO_NOT_BLOCKED({ network: unknown });
      return change(parts, session, { kind: 'admitMedia', admissions }, [
        'audioAdmitted',
        networks.join(' '),
      ]);
    },
  }),
  'GET /api/devices/versions': route({
    summary: 'List the last 50 versions of the phones, trunks and networks, newest first',
    access: DEVICE_READERS,
    response: frozen(Type.Array(VersionView)),
    handle: ({ commands }) => commands.ask('calls', 'deviceVersions'),
  }),
  'POST /api/devices/versions/:version/restore': route({
    summary: 'Return to an earlier version; phones that still exist keep their passwords',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    response: Applied,
    handle: ({ parts, session, params: { version } }) =>
      change(parts, session, { kind: 'restore', version }, ['devicesRestored', String(version)]),
  }),
  'POST /api/devices/options': route({
    summary: 'Replace the media networks, the external emergency route and the encryption policy',
    access: OPERATOR_ROLES,
    body: Type.Object({ ...DeviceOptionsSchema.properties, revision }, strict),
    response: Applied,
    async handle({ parts, commands, session, request, body: { revision, ...options } }) {
      const seen = findEditedRevision(request, revision);
      const { options: before } = await commands.ask('calls', 'devices', {});
      return change(
        parts,
        session,
        { kind: 'changeOptions', options, seen },
        describeOptionsChange(before, options),
      );
    },
  }),
  'POST /api/phones': route({
    summary: 'Add a phone; it uses TLS and SRTP unless media is "rtp"',
    access: OPERATOR_ROLES,
    body: PhoneInputSchema,
    response: AppliedPhone,
    handle: async ({ parts, session, body }) =>
      withPhone(
        await addOne(parts, session, { kind: 'addPhones', phones: [body] }, ['phoneAdded', body.extension]),
      ),
  }),
  'POST /api/phones/:id': route({
    summary: 'Edit a phone; replacing its MAC address revokes the old device and generates a password',
    access: OPERATOR_ROLES,
    params: phoneParams,
    body: Type.Object(
      { ...Type.Omit(PhoneInputSchema, ['departments', 'skills', 'takesEmergencies']).properties, revision },
      strict,
    ),
    response: Applied,
    handle: ({ parts, session, request, params: { id }, body: { revision, ...phone } }) =>
      change(
        parts,
        session,
        { kind: 'changePhone', id, phone, seen: findEditedRevision(request, revision) },
        ['phoneChanged', id],
      ),
  }),
  'DELETE /api/phones/:id': route({
    summary: 'Delete a phone; a call in progress continues',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Applied,
    handle: ({ parts, session, params: { id } }) =>
      change(parts, session, { kind: 'removePhone', id }, ['phoneRemoved', id]),
  }),
  'POST /api/phones/:id/credentials': route({
    summary: "Show a phone's password and provisioning URL; the access is audited",
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Credentials,
    async handle({ commands, params: { id }, audit }) {
      const phone = await commands.ask('calls', 'phoneSecrets', { id });
      audit('phonePasswordShown', id);
      return credentialsOf(phone);
    },
  }),
  'POST /api/phones/:id/password': route({
    summary: 'Generate a new password; a provisioned device is told to fetch it, unless it is revoked',
    access: OPERATOR_ROLES,
    params: phoneParams,
    body: Type.Object({ isDeviceRevoked: Type.Optional(flag(false)) }, strict),
    response: frozen(
      Type.Object({
        ...applied,
        ...credentials,
        needsRestart: Type.Boolean({
          description:
            'The provisioned device did not accept the resync, and keeps its old password until it restarts.',
        }),
      }),
    ),
    async handle({ parts, log, session, params: { id }, body }) {
      const { isDeviceRevoked = false } = body;
      const action = isDeviceRevoked ? 'phoneRevoked' : 'phonePasswordReset';
      const phone = withPhone(
        await change(parts, session, { kind: 'resetPhone', id, isDeviceRevoked }, [action, id]),
      );
      if (isDeviceRevoked || phone.provisioningPath === null) return { ...phone, needsRestart: false };
      const answers = await askToResync(parts, id).catch((error: unknown) => {
        log.warn({ err: error, seat: id }, 'cannot tell the phone to fetch its new password');
        return [];
      });
      return { ...phone, needsRestart: answers.every(({ status }) => status >= 300) };
    },
  }),
  'POST /api/phones/:id/test': route({
    summary: 'Send OPTIONS to the phone from each node with which it is registered',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Answers,
    handle: ({ parts, params }) => probePhone(parts, params.id),
  }),
  'POST /api/phones/:id/resync': route({
    summary: 'Tell the phone to fetch its configuration (NOTIFY check-sync)',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Answers,
    async handle({ parts, params: { id }, audit }) {
      const answers = await askToResync(parts, id);
      if (answers.length > 0) audit('phoneResynced', id);
      return answers;
    },
  }),
  'POST /api/devices/delete/phones': route({
    summary: 'Delete several phones in one version, or none; calls in progress continue',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        ids: Type.Array(phoneParams.properties.id, {
          minItems: 1,
          maxItems: 2000,
          description: requestHints.idFromList.en,
        }),
      },
      strict,
    ),
    response: Applied,
    handle: ({ parts, session, body: { ids } }) =>
      change(parts, session, { kind: 'removePhones', ids }, ['phonesRemoved', String(new Set(ids).size)]),
  }),
  ...importRoutes,
  'POST /api/digit-rules/try': route({
    summary:
      'Show what the trunk `id` would do with a number if it had these digit rules; nothing is saved or dialled',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        ...TrunkDigitsSchema.properties,
        id: Type.Optional(TrunkInputSchema.properties.id),
        number: Type.String({ pattern: '^\\+?\\d{1,24}$', description: configHints.triedNumber.en }),
      },
      strict,
    ),
    bodyBytesMax: CONFIG_BYTES_MAX,
    response: NumberTrial,
    handle: ({ commands, body: { number, id = '', ...digits } }) =>
      commands.ask('calls', 'tryNumber', { number, trunk: { ...digits, id } }),
  }),
  'POST /api/trunks': route({
    summary: 'Add a trunk',
    access: OPERATOR_ROLES,
    body: TrunkInputSchema,
    bodyBytesMax: CONFIG_BYTES_MAX,
    response: Applied,
    handle: ({ parts, session, body }) =>
      addOne(parts, session, { kind: 'addTrunks', trunks: [body] }, ['trunkAdded', body.id]),
  }),
  'POST /api/trunks/:id': route({
    summary: 'Replace the settings of a trunk; omit the password to keep it',
    access: OPERATOR_ROLES,
    params: trunkParams,
    body: Type.Object({ ...Type.Omit(TrunkInputSchema, ['id']).properties, revision }, strict),
    bodyBytesMax: CONFIG_BYTES_MAX,
    response: Applied,
    handle: ({ parts, session, request, params: { id }, body: { revision, ...trunk } }) =>
      change(
        parts,
        session,
        { kind: 'changeTrunk', id, trunk, seen: findEditedRevision(request, revision) },
        ['trunkChanged', id],
      ),
  }),
  'DELETE /api/trunks/:id': route({
    summary: 'Delete a trunk that nothing refers to; calls in progress continue',
    access: OPERATOR_ROLES,
    params: trunkParams,
    response: Applied,
    handle: ({ parts, session, params: { id } }) =>
      change(parts, session, { kind: 'removeTrunk', id }, ['trunkRemoved', id]),
  }),
  ...provisioningRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
