/** Splits an SDP (RFC 8866) into sections and joins them again. Pure; no input from a peer makes it throw. */

/** No real phone sends an SDP longer than this. */
const CHARACTERS_MAX = 20_000;
/** Payload types that need no rtpmap (RFC 3551 table 4). */
const STATIC_CODECS: ReadonlyMap<string, string> = new Map([
  ['0', 'pcmu/8000'],
  ['3', 'gsm/8000'],
  ['4', 'g723/8000'],
  ['8', 'pcma/8000'],
  ['9', 'g722/8000'],
  ['18', 'g729/8000'],
]);

export interface Section {
  /** The media type, e.g. `audio`. */
  readonly kind: string;
  readonly port: string;
  readonly protocol: string;
  readonly formats: readonly string[];
  readonly lines: readonly string[];
}

export interface Description {
  readonly session: readonly string[];
  readonly media: readonly Section[];
}

function readMedia(lines: readonly string[]): Section {
  const [kind = '', port = '0', protocol = '', ...formats] = (lines[0] ?? '').slice(2).trim().split(/ +/);
  return { kind, port, protocol, formats, lines: lines.slice(1) };
}

export function parse(sdp: string): Description {
  const lines = sdp
    .slice(0, CHARACTERS_MAX)
    .split(/\r?\n/)
    .filter((line) => line !== '');
  const starts = lines.flatMap((line, index) => (line.startsWith('m=') ? [index] : []));
  const media = starts.map((start, index) => readMedia(lines.slice(start, starts[index + 1])));
  return { session: lines.slice(0, starts[0] ?? lines.length), media };
}

export function write(session: readonly string[], ...media: readonly Section[]): string {
  const sections = media.flatMap(({ kind, port, protocol, formats, lines }) => [
    `m=${kind} ${port} ${protocol} ${formats.join(' ')}`,
    ...lines,
  ]);
  return [...session, ...sections, ''].join('\r\n');
}

export function findAudio(description: Description): Section | undefined {
  return description.media.find(({ kind, port, protocol }) => {
    return kind === 'audio' && port !== '0' && /^(UDP\/TLS\/)?RTP\/S?AVPF?$/.test(protocol);
  });
}

/** Rewrites an SDP with only its audio stream, as changed by `edit`. An SDP without one is returned unchanged. */
export function editAudio(sdp: string, edit: (audio: Section) => Section): string {
  const description = parse(sdp);
  const audio = findAudio(description);
  return audio === undefined ? sdp : write(description.session, edit(audio));
}

/** Returns a stream as rejected (RFC 3264 6). */
export function rejected(section: Section): Section {
  return { ...section, port: '0', lines: [] };
}

/** Returns lower-case codecs such as `pcma/8000`, keyed by payload type. An unknown codec is an empty string. */
export function codecsOf(section: Section | undefined): ReadonlyMap<string, string> {
  const codecs = new Map(section?.formats.map((format) => [format, STATIC_CODECS.get(format) ?? '']));
  for (const line of section?.lines ?? []) {
    const [, format = '', codec = ''] = /^a=rtpmap:(\d+) +([\w.-]+\/\d+)/.exec(line) ?? [];
    // Some gateways name G.729 after its annex, which has the same bit stream.
    if (codecs.has(format)) codecs.set(format, codec.toLowerCase().replace('g729a/', 'g729/'));
  }
  return codecs;
}

export function isDynamic(format: string): boolean {
  return Number(format) > 34;
}

export function isTelephoneEvent(codec: string): boolean {
  return codec.startsWith('telephone-event/');
}

/** Returns the payload type that an attribute line describes, if any. */
export function formatOfLine(line: string): string | undefined {
  return /^a=(?:rtpmap|fmtp|rtcp-fb):(\d+) /.exec(line)?.[1];
}

/** Adds payload types or redefines existing ones. */
export function withCodecs(section: Section, codecs: ReadonlyMap<string, string>): Section {
  const isReplaced = (line: string): boolean =>
    line.startsWith('a=rtpmap:') && codecs.has(formatOfLine(line) ?? '');
  return {
    ...section,
    formats: [...new Set([...section.formats, ...codecs.keys()])],
    lines: [
      ...section.lines.filter((line) => !isReplaced(line)),
      ...[...codecs].map(([format, codec]) => `a=rtpmap:${format} ${codec}`),
    ],
  };
}

/** Returns suite and key, e.g. `AES_CM_128_HMAC_SHA1_80 inline:...`, keyed by crypto tag (RFC 4568 4). */
export function keysOf({ lines }: Section): ReadonlyMap<string, string> {
  const keys = lines.flatMap((line) => {
    const [, tag = '', key = ''] = /^a=crypto:(\d+) +(\S+ +\S+)/.exec(line) ?? [];
    return tag === '' ? [] : [[tag, key] as const];
  });
  return new Map(keys);
}

export function suiteOf(key: string): string {
  return key.split(' ', 1)[0] ?? '';
}

/** @param crypto The only crypto line to have; none if empty. */
export function withCrypto(section: Section, crypto: string): Section {
  const lines = section.lines.filter((line) => !line.startsWith('a=crypto:'));
  return { ...section, lines: crypto === '' ? lines : [...lines, crypto] };
}
