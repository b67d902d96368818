/** A SIPp scenario for an IMS carrier: a reliable 183, then an UPDATE with other media, then a 200 without SDP. */

const CONTACT = 'Contact: <sip:carrier@[local_ip]:[local_port]>';
const LAST = ['[last_Via:]', '[last_From:]', '[last_To:]', '[last_Call-ID:]', '[last_CSeq:]'];
const OF_INVITE = [
  'Via:[$via]',
  'From:[$from]',
  'To:[$to];tag=ims',
  'Call-ID: [call_id]',
  'CSeq:[$cseq]',
  CONTACT,
];

function send(lines: readonly string[], body: readonly string[] = []): string {
  const type = body.length === 0 ? [] : ['Content-Type: application/sdp'];
  return `<send><![CDATA[\n\n${[...lines, ...type, 'Content-Length: [len]', '', ...body].join('\n')}\n\n]]></send>`;
}

function keep(header: string, regexp: string, variable: string): string {
  return `<ereg regexp="${regexp}" search_in="hdr" header="${header}:" check_it="true" assign_to="${variable}"/>`;
}

/** The UPDATE moves the audio to PCMU at this address and port. */
export function earlyUpdateCallee(address: string, port: number): string {
  const sdp = (version: number, media: string): readonly string[] => [
    'v=0',
    `o=- 4711 ${String(version)} IN IP4 ${address}`,
    's=-',
    `c=IN IP4 ${address}`,
    't=0 0',
    `m=audio ${media}`,
  ];
  const update = [
    'UPDATE [next_url] SIP/2.0',
    'Via: SIP/2.0/UDP [local_ip]:[local_port];branch=[branch]',
    'Max-Forwards: 70',
    'From:[$to];tag=ims',
    'To:[$from]',
    'Call-ID: [call_id]',
    'CSeq: 1 UPDATE',
    CONTACT,
  ];
  return [
    '<?xml version="1.0"?>',
    '<scenario name="early update">',
    '<recv request="INVITE" rrs="true"><action>',
    keep('Supported', '100rel', 'reliable'),
    ...['Via', 'From', 'To', 'CSeq'].map((header) => keep(header, '.*', header.toLowerCase())),
    '</action></recv>',
    send(['SIP/2.0 183 Session Progress', ...OF_INVITE, 'Require: 100rel', 'RSeq: 7'], sdp(1, '9 RTP/AVP 8')),
    `<recv request="PRACK"><action>${keep('RAck', '7 [0-9]+ INVITE', 'rack')}</action></recv>`,
    send(['SIP/2.0 200 OK', ...LAST]),
    send(update, sdp(2, `${String(port)} RTP/AVP 0`)),
    '<recv response="200"><action>',
    '<ereg regexp="RTP/AVP 0[^ ]" search_in="body" check_it="true" assign_to="codec"/>',
    '</action></recv>',
    send(['SIP/2.0 200 OK', ...OF_INVITE]),
    '<recv request="ACK"/>',
    '<recv request="BYE"/>',
    send(['SIP/2.0 200 OK', ...LAST]),
    '<Reference variables="reliable,rack,codec"/>',
    '</scenario>',
  ].join('\n');
}
