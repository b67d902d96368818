/** The part of the package `smpp` that Wardline uses. */
declare module 'smpp' {
  import type { EventEmitter } from 'node:events';
  import type { Server, Socket } from 'node:net';

  export interface ShortMessage {
    /** The information elements of the user data header, each with its identifier and length. */
    readonly udh?: readonly Buffer[];
    /** A buffer if the package does not know the encoding. */
    readonly message: string | Buffer;
  }

  export interface Pdu {
    readonly command: string;
    readonly command_status: number;
    readonly sequence_number: number;
    readonly system_id?: string;
    readonly password?: string;
    readonly message_id?: string;
    readonly source_addr?: string;
    readonly destination_addr?: string;
    readonly data_coding?: number;
    readonly esm_class?: number;
    readonly short_message?: ShortMessage;
    readonly message_payload?: ShortMessage;
    readonly receipted_message_id?: string;
    readonly message_state?: number;
    readonly sar_msg_ref_num?: number;
    readonly sar_total_segments?: number;
    readonly sar_segment_seqnum?: number;
    isResponse(): boolean;
    response(fields?: object): Pdu;
    toBuffer(): Buffer;
  }

  export interface Session extends EventEmitter {
    readonly socket: Socket;
    /** @returns False if the connection is closed. */
    send(pdu: Pdu, onResponse?: (response: Pdu) => void): boolean;
    destroy(): void;
  }

  const smpp: {
    readonly PDU: {
      new (command: string, fields: object): Pdu;
      /** @throws If the bytes are malformed. */
      new (bytes: Buffer): Pdu;
      maxLength: number;
    };
    readonly errors: Readonly<Record<string, number>>;
    readonly commands: Readonly<Record<string, { readonly id: number }>>;
    readonly tlvs: Readonly<Record<string, { readonly id: number }>>;
    /** `connect` is left out, because the socket must come from cluster/outbound. */
    createServer(onSession: (session: Session) => void): Server;
  };
  export default smpp;
}
