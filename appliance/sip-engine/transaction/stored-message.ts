/**
 * A message stored for retransmission, as a latin1 string with one character per byte. Measured with 650 bytes: a
 * string has 16 bytes of overhead and a separate Buffer about 250, while a slice of the socket's buffer would retain up
 * to 64 kB. A string can also be stored in JSON.
 */

export type StoredMessage = string;

export function storeMessage(bytes: Buffer): StoredMessage {
  return bytes.toString('latin1');
}

export function loadMessage(stored: StoredMessage): Buffer {
  return Buffer.from(stored, 'latin1');
}
