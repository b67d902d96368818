/**
 * The hardware token that root has chosen at a machine's console. It is a drop-in of the vault's unit and not part of the
 * site config, so no other machine can change it, and only the vault restarts for it. Pure.
 */
import type { NodeConfig } from '../schema/node.js';
import { planVault } from '../services/plan-recording.js';
import { sandboxLines } from './systemd-sandbox.js';
import { commandLine } from './systemd-unit.js';

export const TOKEN_DROP_IN = '/etc/systemd/system/wardline-vault.service.d/wardline-token.conf';

/** The forms admit nothing that systemd would expand or split. The last three settings may be empty. */
export const TOKEN_FORMS = {
  module: /^\/[\w./+-]+$/,
  label: /^(?!.*["%\\])[ -~]{1,32}$/,
  /** For the driver, as NAME=VALUE separated by spaces. */
  variables: /^(?:[A-Za-z_]\w*=[\w./:,@+-]+(?: +|$))*$/,
  writableFolder: /^(?:\/[\w./+-]+)?$/,
  deviceGroup: /^(?!root$|wardline|rqlite$)(?:[a-z_][\w-]*)?$/,
};

export type TokenSettings = Readonly<Record<keyof typeof TOKEN_FORMS, string>>;

const DEVICE_ACCESS = [
  'PrivateDevices=no',
  'PrivateUsers=no',
  // It implies a list of allowed devices. The vault has no capability to set the clock in any case.
  'ProtectClock=no',
  // libusb follows udev over netlink.
  'RestrictAddressFamilies=AF_NETLINK',
];

export function renderTokenDropIn({
  module,
  label,
  variables,
  writableFolder,
  deviceGroup,
}: TokenSettings): string {
  return [
    '[Service]',
    ...(variables === '' ? [] : [`Environment=${variables}`]),
    `Environment=WARDLINE_TOKEN_MODULE=${module} "WARDLINE_TOKEN_LABEL=${label}"`,
    ...(writableFolder === '' ? [] : [`ReadWritePaths=-${writableFolder}`]),
    ...(deviceGroup === '' ? [] : [`SupplementaryGroups=${deviceGroup}`, ...DEVICE_ACCESS]),
    '',
  ].join('\n');
}

/**
 * Renders a unit that tests a token as the vault's user and in its sandbox, while the vault keeps running.
 * @param folder Has the PIN as `input`, and receives `output`.
 */
export function renderTokenTrial(node: NodeConfig, settings: TokenSettings, folder: string): string {
  const vault = planVault(node);
  return [
    '[Service]',
    'Type=oneshot',
    'TimeoutStartSec=120',
    `User=${vault.user}`,
    `Group=${vault.group}`,
    `ExecStart=${commandLine([...vault.command, '--test-token'])}`,
    `StandardInput=file:${folder}/input`,
    `StandardOutput=append:${folder}/output`,
    'StandardError=inherit',
    ...sandboxLines(vault),
    renderTokenDropIn(settings),
  ].join('\n');
}
