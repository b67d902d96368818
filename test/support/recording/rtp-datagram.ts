/** Builds RTP packets for the recorder. */
export function rtpDatagram(
  header: { readonly ssrc: number; readonly timestamp: number; readonly payloadType?: number },
  payload: Uint8Array,
): Buffer {
  const bytes = Buffer.alloc(12);
  bytes.writeUInt8(0x80, 0);
  bytes.writeUInt8(header.payloadType ?? 8, 1);
  bytes.writeUInt32BE(header.timestamp >>> 0, 4);
  bytes.writeUInt32BE(header.ssrc, 8);
  return Buffer.concat([bytes, payload]);
}
