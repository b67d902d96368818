/** Reads the name of a share, and plans its mount. Pure. */
import { isIP } from 'node:net';
import { badField } from '#cluster/base/request-errors.js';
import type { ShareLocation, ShareMount } from '#cluster/contracts/share.js';
import type { Destination } from '#cluster/outbound/connector.js';
import { backupHints } from '../hints.js';

/** `nobody` has this ID on every node, and NFS servers map root to it. */
export const SHARE_USER_ID = 65_534;

const SHAPES = {
  smb: /^\/\/(\w[\w.-]{0,252})\/[^\p{C},/][^\p{C},]{0,299}$/u,
  nfs: /^(\w[\w.-]{0,252}):\/[^\p{C},]{0,299}$/u,
};
const PORTS = { smb: 445, nfs: 2049 };
/** A comma would start another mount option. */
const USERNAME = /^(?:([\w.-]{1,64})\\)?([^\p{C},\\/="]{1,128})$/u;

/**
 * @param current Supplies the password if the input has none and names the same share and user.
 * @throws PANEL_BAD_REQUEST
 */
export function parseShare(
  kind: ShareLocation['kind'],
  input: Readonly<Partial<Record<'share' | 'username' | 'password', string | undefined>>>,
  current?: ShareLocation,
): ShareLocation {
  const share = (input.share ?? '')
    .trim()
    .replaceAll('\\', '/')
    .replace(/^smb:(?=\/\/)/, '')
    .replace(/(?<!:)\/$/, '');
  if (!SHAPES[kind].test(share) || share.split('/').includes('..'))
    throw badField('share', '"share" is missing or invalid', backupHints.shareName.en);
  if (kind === 'nfs') return { kind, share };
  const username = input.username?.trim() ?? '';
  if (!USERNAME.test(username))
    throw badField('username', '"username" is missing or invalid', backupHints.shareUser.en);
  const kept = current?.share === share && current.username === username ? current.password : undefined;
  const password = input.password ?? kept ?? '';
  if (!/^\P{C}{1,256}$/u.test(password))
    throw badField('password', '"password" is missing or invalid', backupHints.sharePassword.en);
  return { kind, share, username, password };
}

export function serverOf({ kind, share }: ShareLocation): Destination {
  return { host: SHAPES[kind].exec(share)?.[1] ?? '', port: PORTS[kind] };
}

/**
 * Returns the arguments of mount(2), with the options to try in turn. Root runs it, so it checks its input again.
 * @throws PANEL_BAD_REQUEST, TypeError
 */
export function planMount({ location, address }: ShareMount): {
  readonly source: string;
  readonly type: string;
  readonly attempts: readonly string[];
} {
  const { kind, share: source, username = '', password = '' } = parseShare(location.kind, location);
  if (isIP(address) === 0) throw new TypeError("the share's server has no IP address");
  if (kind === 'nfs') {
    const protocol = isIP(address) === 6 ? 'tcp6' : 'tcp';
    const common = `addr=${address},proto=${protocol},soft,timeo=300,retrans=2,nosharecache,lookupcache=positive`;
    // Without locks, version 3 needs no daemon on this machine.
    const versions = ['vers=4.1', `vers=3,nolock,mountproto=${protocol}`, 'vers=4.0'];
    return { source, type: 'nfs', attempts: versions.map((version) => `${version},${common}`) };
  }
  const [, domain, user = ''] = USERNAME.exec(username) ?? [];
  const options = [
    // A DFS referral would lead to an address that has not been checked.
    `ip=${address},soft,nodfs,nosharesock,iocharset=utf8`,
    `uid=${SHARE_USER_ID},gid=${SHARE_USER_ID},file_mode=0600,dir_mode=0700`,
    ...(domain === undefined ? [] : [`domain=${domain}`]),
    `username=${user}`,
    // The kernel reads two commas as one that belongs to the password.
    `password=${password.replaceAll(',', ',,')}`,
  ];
  return { source, type: 'cifs', attempts: [options.join(',')] };
}
