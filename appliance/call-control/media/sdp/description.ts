/**
 * A parsed SDP (RFC 8866). This folder does the little SDP work that is not left to rtpengine.
 *
 * SDPs are stored and sent as text, so the other modules here take and return text. Lines that they do not change keep
 * their bytes and their order, because a phone may treat any difference as a new offer. Everything is pure, and no input
 * from a peer causes an error other than MEDIA_NO_CODEC.
 */

/** No real phone sends an SDP longer than this. */
const CHARACTERS_MAX = 20_000;
const RTP_PROFILE = /^(UDP\/TLS\/)?RTP\/S?AVPF?$/;
/** Payload types that need no rtpmap (RFC 3551 table 4). */
const STATIC_CODECS: ReadonlyMap<string, string> = new Map([
  ['0', 'pcmu/8000'],
  ['3', 'gsm/8000'],
  ['4', 'g723/8000'],
  ['8', 'pcma/8000'],
  ['9', 'g722/8000'],
  ['18', 'g729/8000'],
]);
const STATIC_FORMAT_MAX = 34;

export interface PayloadType {
  /** The number in the m-line, such as `8`. */
  readonly format: string;
  /** The name and the clock rate, such as `pcma/8000`. When read from an SDP, it is in lower case, or empty if unknown. */
  readonly codec: string;
}

/** Whether the number has a meaning only through an rtpmap, and so may differ between the parties. */
export function isDynamic(format: string): boolean {
  return Number(format) > STATIC_FORMAT_MAX;
}

/** Whether the payload type carries DTMF (RFC 4733). */
export function isTelephoneEvent({ codec }: PayloadType): boolean {
  return codec.startsWith('telephone-event/');
}

/** Returns the format that an attribute line describes, if any. */
export function formatOfLine(line: string): string | undefined {
  return /^a=(?:rtpmap|fmtp|rtcp-fb):(\d+) /.exec(line)?.[1];
}

/** An m-line and the lines that follow it. Immutable. */
export class Stream {
  /** The media type, such as `audio`. */
  readonly kind: string;
  readonly port: string;
  readonly protocol: string;
  readonly formats: readonly string[];
  /** The lines after the m-line. */
  readonly lines: readonly string[];
  #codecsByFormat: ReadonlyMap<string, string> | undefined;

  constructor(fields: Pick<Stream, 'kind' | 'port' | 'protocol' | 'formats' | 'lines'>) {
    this.kind = fields.kind;
    this.port = fields.port;
    this.protocol = fields.protocol;
    this.formats = fields.formats;
    this.lines = fields.lines;
  }

  /** Whether the profile is SRTP. */
  get isSecure(): boolean {
    return this.protocol.includes('SAVP');
  }

  /** The payload types in the order of the m-line, which is the party's order of preference. */
  get payloadTypes(): readonly PayloadType[] {
    return [...this.#codecs()].map(([format, codec]) => ({ format, codec }));
  }

  get eventTypes(): readonly PayloadType[] {
    return this.payloadTypes.filter(isTelephoneEvent);
  }

  /** Returns undefined if the m-line does not have the format. */
  findCodec(format: string): string | undefined {
    return this.#codecs().get(format);
  }

  /** Returns the first format that has the codec. */
  findFormat(codec: string): string | undefined {
    for (const [format, own] of this.#codecs()) if (own === codec) return format;
    return undefined;
  }

  /** Whether the stream has this codec under this number. */
  has({ format, codec }: PayloadType): boolean {
    return this.findCodec(format) === codec;
  }

  with(changes: Partial<Pick<Stream, 'port' | 'formats' | 'lines'>>): Stream {
    const { kind, port, protocol, formats, lines } = this;
    return new Stream({ kind, port, protocol, formats, lines, ...changes });
  }

  /** Adds payload types, or redefines existing ones. */
  withPayloadTypes(types: readonly PayloadType[]): Stream {
    const formats = new Set(types.map(({ format }) => format));
    const isReplaced = (line: string): boolean =>
      line.startsWith('a=rtpmap:') && formats.has(formatOfLine(line) ?? '');
    return this.with({
      formats: [...new Set([...this.formats, ...formats])],
      lines: [
        ...this.lines.filter((line) => !isReplaced(line)),
        ...types.map(({ format, codec }) => `a=rtpmap:${format} ${codec}`),
      ],
    });
  }

  /** Returns the stream as rejected (RFC 3264 6). */
  rejected(): Stream {
    return this.with({ port: '0', lines: [] });
  }

  #codecs(): ReadonlyMap<string, string> {
    this.#codecsByFormat ??= readCodecs(this);
    return this.#codecsByFormat;
  }
}

function readCodecs({ formats, lines }: Stream): ReadonlyMap<string, string> {
  const codecs = new Map(formats.map((format) => [format, STATIC_CODECS.get(format) ?? '']));
  for (const line of lines) {
    const [, format = '', codec = ''] = /^a=rtpmap:(\d+) +([\w.-]+\/\d+)/.exec(line) ?? [];
    // Some gateways name G.729 after its annex, which has the same bit stream.
    if (codecs.has(format)) codecs.set(format, codec.toLowerCase().replace('g729a/', 'g729/'));
  }
  return codecs;
}

export interface Description {
  /** The lines before the first m-line. */
  readonly session: readonly string[];
  readonly streams: readonly Stream[];
  /** The stream that a call uses: the first audio stream over RTP that is not rejected. */
  readonly audio: Stream | undefined;
}

/** Accepts any text. */
export function readSdp(sdp: string): Description {
  const lines = sdp
    .slice(0, CHARACTERS_MAX)
    .split(/\r?\n/)
    .filter((line) => line !== '');
  const starts = lines.flatMap((line, index) => (line.startsWith('m=') ? [index] : []));
  const streams = starts.map((start, index) => readStream(lines.slice(start, starts[index + 1])));
  return {
    session: lines.slice(0, starts[0]),
    streams,
    audio: streams.find(
      ({ kind, port, protocol }) => kind === 'audio' && port !== '0' && RTP_PROFILE.test(protocol),
    ),
  };
}

function readStream([mediaLine = '', ...lines]: readonly string[]): Stream {
  const [kind = '', port = '0', protocol = '', ...formats] = mediaLine.slice('m='.length).trim().split(/ +/);
  return new Stream({ kind, port, protocol, formats, lines });
}

export function writeSdp(session: readonly string[], streams: readonly Stream[]): string {
  const media = streams.flatMap(({ kind, port, protocol, formats, lines }) => [
    `m=${kind} ${port} ${protocol} ${formats.join(' ')}`,
    ...lines,
  ]);
  return [...session, ...media, ''].join('\r\n');
}

const NO_AUDIO = new Stream({ kind: 'audio', port: '0', protocol: '', formats: [], lines: [] });

/** Returns an SDP's audio stream, or an empty one if there is no SDP or it has no audio. */
export function audioOf(sdp: string | undefined): Stream {
  return readSdp(sdp ?? '').audio ?? NO_AUDIO;
}

/** Rewrites an SDP with only its audio stream, as changed by `edit`. An SDP without one is returned unchanged. */
export function editAudio(sdp: string, edit: (audio: Stream) => Stream): string {
  const { session, audio } = readSdp(sdp);
  return audio === undefined ? sdp : writeSdp(session, [edit(audio)]);
}
