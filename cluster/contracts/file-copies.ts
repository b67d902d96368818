/** The methods of the panel's local socket that tell which nodes have the archive's files and the attachments. */
import { method } from '../base/contract.js';
import { text } from '../base/params.js';

export const FILE_COPIES_CONTRACT = {
  /** Lists the SHA-256 of this node's files of one kind that start with a hexadecimal digit. */
  listLocalFiles: method({ kind: text(40), firstDigit: text(1) }).returns<readonly string[]>(),
  /** Counts this node's files that no other node confirms. Kinds without such a file are omitted. */
  countUncopiedFiles: method({}).returns<readonly { readonly kind: string; readonly count: number }[]>(),
};

export type FileCopiesContract = typeof FILE_COPIES_CONTRACT;
