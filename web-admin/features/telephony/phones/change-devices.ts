/** Passes a change of the phones or trunks to call control, which validates and stores it. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { PhoneSecrets } from '#cluster/contracts/call-control-devices.js';
import type { DeviceChange } from '#cluster/schema/devices.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import type { Session } from '#web-admin/auth/identity.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import type { Parts } from './feature.js';
import { provisioningPathOf } from './model/phone-files.js';
import { rollOut } from './rollout.js';
import type { Applied, Credentials } from './schemas.js';

type DeviceParts = Pick<
  Parts,
  'clock' | 'commands' | 'connector' | 'identity' | 'live' | 'peers' | 'settings'
>;

export type Changed = Applied & { readonly phones: readonly Credentials[] };

export function credentialsOf(phone: PhoneSecrets): Credentials {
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
export async function change(
  parts: DeviceParts,
  { account }: Session,
  command: DeviceChange,
  [action, subject]: readonly [string, string],
): Promise<Changed> {
  const { commands, identity } = parts;
  await checkDestinations(parts, account, hostsOf(command));
  const { version, phones } = await withWeakeningApproval(parts, account, (approved) =>
    commands.ask('calls', 'changeDevices', { change: command, by: account.name, approved }),
  );
  identity.audit(account.accountId, action, subject, 'done', { deviceVersion: String(version) });
  return { ...(await rollOut(parts, version)), phones: phones.map(credentialsOf) };
}

/** Returns the problems of an addition, whose paths are `<index>.<field>`; undefined for any other error. */
export function problemsOf(error: unknown) {
  if (!isOperatingError(error) || !['CONFIG_INVALID', 'OUTBOUND_REFUSED'].includes(error.code))
    return undefined;
  const problems = error.details['problems'] as readonly { path: string; problem: string; fix: string }[];
  return problems.map(({ path, problem, fix }) => {
    const [, index, field = path] = /^(\d+)\.(.*)$/.exec(path) ?? [];
    return { index: Number(index), path: field, problem, fix };
  });
}

/** Returns all that `change` would refuse in an addition. Nothing is saved. */
export async function listConflicts(
  parts: DeviceParts,
  { account }: Pick<Session, 'account'>,
  command: DeviceChange,
) {
  const checks = await Promise.allSettled([
    ...Object.entries(hostsOf(command)).map(([path, host]) =>
      checkDestinations(parts, account, { [path]: host }),
    ),
    parts.commands.ask('calls', 'changeDevices', { change: command, by: account.name, isDryRun: true }),
  ]);
  return checks.flatMap((check) => {
    if (check.status === 'fulfilled') return [];
    const problems = problemsOf(check.reason);
    if (problems === undefined) throw check.reason;
    return problems;
  });
}
