/** An SMB or NFS share, as the panel names it to the host service and to the other nodes. */
import { object, oneOf, optional, text } from '../base/params.js';

export interface ShareLocation {
  readonly kind: 'smb' | 'nfs';
  /** `//server/share/folder` or `server:/export`. */
  readonly share: string;
  /** For SMB: `user` or `DOMAIN\user`. */
  readonly username?: string;
  readonly password?: string;
}

export interface ShareMount {
  readonly location: ShareLocation;
  /** The server's IP address, which has passed the outbound address rule. */
  readonly address: string;
}

export const shareLocation = object({
  kind: oneOf('smb', 'nfs'),
  share: text(300),
  username: optional(text(128)),
  password: optional(text(256)),
});
