/** Routes for phones and trunks, which call control validates and applies. */
import { isDeepStrictEqual } from 'node:util';
import type { Static, TObject } from 'typebox';
import { isOperatingError, OperatingError } from '#cluster/base/errors.js';
import type { PhoneSecrets } from '#cluster/contracts/call-control-devices.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import {
  PhoneInputSchema,
  TrunkInputSchema,
  type DeviceChange,
  type DeviceOptions,
} from '#cluster/schema/devices.js';
import type { Session } from '#web-admin/auth/identity.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { Answers, Applied, Credentials } from './api.js';
import { deviceErrors } from './errors.js';
import { provisioningPathOf } from './model/phone-files.js';
import { planAdmissions } from './model/plan-admissions.js';
import { readCsv, type LineProblem } from '#cluster/tabular/read-csv.js';
import { addProvisioningRoutes } from './provisioning-routes.js';
import { askNode, callNodesOf, followMediaNetworks, rollOut, watchBlockedAudio } from './rollout.js';

type Changed = Applied & { readonly phones: readonly Credentials[] };

function credentialsOf(phone: PhoneSecrets): Credentials {
  const {
    id,
    extension,
    user,
    password = null,
    servers,
    drServers,
    port,
    isEncrypted,
    provisioningKey,
  } = phone;
  const provisioningPath = provisioningKey === undefined ? null : provisioningPathOf(provisioningKey);
  return { id, extension, user, password, servers, drServers, port, isEncrypted, provisioningPath };
}

/** Returns the trunk hosts that a change enters, keyed by the paths with which call control reports problems. */
function hostsOf(command: DeviceChange) {
  const { port } = TELEPHONY_DEFAULTS.trunk;
  if (command.kind === 'changeTrunk') return { host: { port, ...command.trunk } };
  const trunks = command.kind === 'addTrunks' ? command.trunks : [];
  return Object.fromEntries(trunks.map((trunk, index) => [`${String(index)}.host`, { port, ...trunk }]));
}

/** Saves a change, audits it, and waits briefly for the nodes to apply it. */
async function change(
  parts: RouteParts,
  { account }: Session,
  command: DeviceChange,
  [action, subject]: readonly [string, string],
): Promise<Changed> {
  const { commands, identity } = parts;
  await checkDestinations(parts, account, hostsOf(command));
  const { version, phones } = await commands.ask('calls', 'changeDevices', {
    change: command,
    by: account.name,
  });
  identity.audit(account.accountId, action, subject, 'done', { deviceVersion: String(version) });
  return { ...(await rollOut(parts, version)), phones: phones.map(credentialsOf) };
}

function withPhone({ phones: [phone], ...applied }: Changed): Applied & Credentials {
  if (phone === undefined) throw new TypeError('call control did not return the changed phone');
  return { ...applied, ...phone };
}

/** Returns the problems of an addition, whose paths are `<index>.<field>`; undefined for any other error. */
function problemsOf(error: unknown) {
  if (!isOperatingError(error) || !['CONFIG_INVALID', 'OUTBOUND_REFUSED'].includes(error.code))
    return undefined;
  const problems = error.details['problems'] as readonly { path: string; problem: string; fix: string }[];
  return problems.map(({ path, problem, fix }) => {
    const [, index, field = path] = /^(\d+)\.(.*)$/.exec(path) ?? [];
    return { index: Number(index), path: field, problem, fix };
  });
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

/**
 * Adds all entries of a file, or none.
 * @throws DEVICES_BAD_CSV with every problem and its line.
 */
async function importCsv<S extends TObject>(
  parts: RouteParts,
  session: Session,
  file: { readonly csv: string; readonly schema: S; readonly action: string },
  commandOf: (values: readonly Static<S>[]) => DeviceChange,
): Promise<Changed> {
  const { rows, problems } = await readCsv(file.csv, file.schema);
  const command = commandOf(rows.map(({ value }) => value));
  const all: LineProblem[] = [...problems];
  try {
    if (problems.length === 0)
      return await change(parts, session, command, [file.action, String(rows.length)]);
    // Report the conflicts of the well-formed lines too, so that one round of corrections is enough.
    if (rows.length > 0)
      await parts.commands.ask('calls', 'changeDevices', { change: command, by: 'dry run', isDryRun: true });
  } catch (error) {
    const conflicts = problemsOf(error);
    if (conflicts === undefined) throw error;
    for (const { index, path: column, problem, fix } of conflicts)
      all.push({ line: rows[index]?.line ?? 1, column, problem, fix });
  }
  const fields = all
    .toSorted((a, b) => a.line - b.line)
    .map(({ line, column, problem, fix }) => ({ path: `${String(line)}:${column}`, problem, fix }));
  throw deviceErrors.DEVICES_BAD_CSV({ count: fields.length, problems: fields });
}

/** Asks every reachable node. An error of this node, such as an unknown ID, fails the request. */
async function askAll<T>(
  parts: RouteParts,
  ask: (node: string) => Promise<readonly T[]>,
): Promise<readonly T[]> {
  const nodes = callNodesOf(parts).filter(({ isUp }) => isUp);
  const asked = nodes.map(({ id }) => (id === parts.settings.node ? ask(id) : ask(id).catch(() => [])));
  return (await Promise.all(asked)).flat();
}

function test(parts: RouteParts, kind: 'phone' | 'trunk', id: string): Promise<Answers> {
  return askAll(parts, async (node) => {
    const answers = await askNode(parts, node, 'calls', 'testDevice', { kind, id });
    return answers.map((answer) => ({ ...answer, node }));
  });
}

/** Uses the first node with which the phone is registered, so that it is told only once. */
async function resync(parts: RouteParts, id: string): Promise<Answers> {
  for (const { id: node } of callNodesOf(parts).filter(({ isUp }) => isUp)) {
    const asked = askNode(parts, node, 'calls', 'resyncPhone', { id });
    const answers = await (node === parts.settings.node ? asked : asked.catch(() => []));
    if (answers.length > 0) return answers.map((answer) => ({ ...answer, node }));
  }
  return [];
}

function addPhones(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity, log } = parts;
  routes.add('POST /api/phones', async ({ body, session }) =>
    withPhone(
      await addOne(parts, session, { kind: 'addPhones', phones: [body] }, ['phoneAdded', body.extension]),
    ),
  );
  routes.add('POST /api/phones/:id', ({ params: { id }, body: { revision: seen, ...phone }, session }) =>
    change(parts, session, { kind: 'changePhone', id, phone, seen }, ['phoneChanged', id]),
  );
  routes.add('DELETE /api/phones/:id', ({ params: { id }, session }) =>
    change(parts, session, { kind: 'removePhone', id }, ['phoneRemoved', id]),
  );
  routes.add('POST /api/phones/:id/credentials', async ({ params: { id }, session }) => {
    const phone = await commands.ask('calls', 'phoneSecrets', { id });
    identity.audit(session.account.accountId, 'phonePasswordShown', id, 'done', {});
    return credentialsOf(phone);
  });
  routes.add('POST /api/phones/:id/password', async ({ params: { id }, body, session }) => {
    const { isDeviceRevoked = false } = body;
    const action = isDeviceRevoked ? 'phoneRevoked' : 'phonePasswordReset';
    const phone = withPhone(
      await change(parts, session, { kind: 'resetPhone', id, isDeviceRevoked }, [action, id]),
    );
    if (!isDeviceRevoked && phone.provisioningPath !== null)
      resync(parts, id).catch((error: unknown) => {
        log.warn({ err: error, seat: id }, 'cannot tell the phone to fetch its new password');
      });
    return phone;
  });
  routes.add('POST /api/phones/:id/test', ({ params }) => test(parts, 'phone', params.id));
  routes.add('POST /api/phones/:id/resync', async ({ params: { id }, session }) => {
    const answers = await resync(parts, id);
    if (answers.length > 0) identity.audit(session.account.accountId, 'phoneResynced', id, 'done', {});
    return answers;
  });
  routes.add('POST /api/devices/import/phones', ({ body: { csv }, session }) => {
    const file = { csv, schema: PhoneInputSchema, action: 'phonesImported' };
    return importCsv(parts, session, file, (phones) => ({ kind: 'addPhones', phones }));
  });
}

function addTrunks(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('POST /api/trunks', ({ body, session }) =>
    addOne(parts, session, { kind: 'addTrunks', trunks: [body] }, ['trunkAdded', body.id]),
  );
  routes.add('POST /api/trunks/:id', ({ params: { id }, body: { revision: seen, ...trunk }, session }) =>
    change(parts, session, { kind: 'changeTrunk', id, trunk, seen }, ['trunkChanged', id]),
  );
  routes.add('DELETE /api/trunks/:id', ({ params: { id }, session }) =>
    change(parts, session, { kind: 'removeTrunk', id }, ['trunkRemoved', id]),
  );
  routes.add('POST /api/trunks/:id/test', ({ params }) => test(parts, 'trunk', params.id));
  routes.add('POST /api/devices/import/trunks', ({ body: { csv }, session }) => {
    const file = { csv, schema: TrunkInputSchema, action: 'trunksImported' };
    return importCsv(parts, session, file, (trunks) => ({ kind: 'addTrunks', trunks }));
  });
}

function addBlockedAudio(routes: RouteRegistry, parts: RouteParts): void {
  const list = async () =>
    planAdmissions(await askAll(parts, (node) => askNode(parts, node, 'calls', 'blockedAudio')));
  routes.add('GET /api/devices/blocked-audio', list);
  // The request names what the user saw, so that a source which has appeared since is not admitted unseen.
  routes.add('POST /api/devices/blocked-audio/admit', async ({ body: { networks }, session }) => {
    const admissions = (await list()).filter(({ network }) => networks.includes(network));
    const unknown = networks.find((one) => admissions.every(({ network }) => network !== one));
    if (unknown !== undefined) throw deviceErrors.DEVICE_AUDIO_NOT_BLOCKED({ network: unknown });
    return change(parts, session, { kind: 'admitMedia', admissions }, ['audioAdmitted', networks.join(' ')]);
  });
}

/** Names the decision about the external emergency number in the audit log, if the options change it. */
function describeOptionsChange(before: DeviceOptions, after: DeviceOptions): readonly [string, string] {
  const { isDeclined, number, trunkIds } = after.emergencyExternal;
  if (isDeepStrictEqual(before.emergencyExternal, after.emergencyExternal))
    return ['deviceOptionsChanged', ''];
  if (trunkIds.length > 0) return ['externalNumberSet', number];
  return [isDeclined === true ? 'externalNumberDeclined' : 'externalNumberRemoved', ''];
}

export function addDeviceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands } = parts;
  addPhones(routes, parts);
  addTrunks(routes, parts);
  addProvisioningRoutes(routes, parts);
  addBlockedAudio(routes, parts);
  followMediaNetworks(parts);
  watchBlockedAudio(parts);
  routes.add('GET /api/devices', ({ query }) => commands.ask('calls', 'devices', query));
  routes.add('GET /api/devices/status', () =>
    askAll(parts, async (node) => [{ ...(await askNode(parts, node, 'calls', 'deviceStatus')), node }]),
  );
  routes.add('GET /api/devices/versions', () => commands.ask('calls', 'deviceVersions'));
  routes.add('POST /api/devices/versions/:version/restore', ({ params: { version }, session }) =>
    change(parts, session, { kind: 'restore', version }, ['devicesRestored', String(version)]),
  );
  routes.add('POST /api/devices/options', async ({ body: { revision: seen, ...options }, session }) => {
    const { options: before } = await commands.ask('calls', 'devices', {});
    return change(
      parts,
      session,
      { kind: 'changeOptions', options, seen },
      describeOptionsChange(before, options),
    );
  });
}
