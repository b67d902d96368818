/** Scenarios for SIPp that several files use. Messages follow RFC 3261; response time 1 is INVITE to 200. */

const VIA = 'Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]';
const OFFER = [
  'v=0',
  'o=phone 1 1 IN IP4 [local_ip]',
  's=-',
  'c=IN IP4 [local_ip]',
  't=0 0',
  'm=audio 6000 RTP/AVP 8',
  'a=rtpmap:8 PCMA/8000',
];

function message(...lines: readonly string[]): string {
  return `<![CDATA[\n\n${lines.join('\n')}\n\n]]>`;
}

function request(
  method: string,
  cseq: string,
  to: string,
  uri: string,
  body: readonly string[] = [],
): string {
  return message(
    `${method} ${uri} SIP/2.0`,
    VIA,
    'Max-Forwards: 70',
    'From: <sip:phone@[local_ip]:[local_port]>;tag=[call_number]x[pid]',
    `To: <sip:[service]@[remote_ip]:[remote_port]>${to}`,
    'Call-ID: [call_id]',
    `CSeq: ${cseq}`,
    'Contact: <sip:phone@[local_ip]:[local_port]>',
    ...(body.length === 0 ? [] : ['Content-Type: application/sdp']),
    'Content-Length: [len]',
    '',
    ...body,
  );
}

const SERVICE = 'sip:[service]@[remote_ip]:[remote_port]';
const PEER_TAG = '[peer_tag_param]';

/** INVITE, 200, ACK, pause, BYE, 200. */
export function callerScenario(holdMs = 0): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<scenario name="caller">
<send retrans="500" start_rtd="1">${request('INVITE', '1 INVITE', '', SERVICE, OFFER)}</send>
<recv response="100" optional="true"/>
<recv response="180" optional="true"/>
<recv response="183" optional="true"/>
<recv response="200" rtd="1" rrs="true"/>
<send>${request('ACK', '1 ACK', PEER_TAG, '[next_url]')}</send>
${holdMs > 0 ? `<pause milliseconds="${String(holdMs)}"/>` : ''}
<send retrans="500">${request('BYE', '2 BYE', PEER_TAG, '[next_url]')}</send>
<recv response="200"/>
</scenario>
`;
}

function response(body: readonly string[] = []): string {
  return message(
    'SIP/2.0 200 OK',
    '[last_Via:]',
    '[last_Record-Route:]',
    '[last_From:]',
    '[last_To:];tag=[pid]y[call_number]',
    '[last_Call-ID:]',
    '[last_CSeq:]',
    'Contact: <sip:[local_ip]:[local_port]>',
    ...(body.length === 0 ? [] : ['Content-Type: application/sdp']),
    'Content-Length: [len]',
    '',
    ...body,
  );
}

/** Answers at once, and waits for the BYE. */
export function calleeScenario(): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<scenario name="callee">
<recv request="INVITE" crlf="true" rrs="true"/>
<send retrans="500">${response(OFFER)}</send>
<recv request="ACK" optional="false" crlf="true"/>
<recv request="BYE"/>
<send>${response().replace('[last_To:];tag=[pid]y[call_number]', '[last_To:]')}</send>
</scenario>
`;
}

/** An offer or answer with PCMA and DTMF events. `port` is a SIPp keyword. */
function audioAt(port: string): string[] {
  const media = [
    `m=audio ${port} RTP/AVP 8 101`,
    'a=rtpmap:8 PCMA/8000',
    'a=rtpmap:101 telephone-event/8000',
  ];
  return [...OFFER.slice(0, -2), ...media];
}

/** Logs `<number> <seconds> <microseconds>`. */
function logTime(number: string): string {
  return `<gettimeofday assign_to="s,us"/><log message="${number} [$s] [$us]"/>`;
}

/**
 * Calls the address in field 0 of the injection file from the number in field 1, and sends the file `audio.alaw` until it
 * hangs up. Logs the time of the INVITE.
 */
export function talkingCallerScenario(talkMs: number): string {
  const invite = request('INVITE', '1 INVITE', '', SERVICE, audioAt('[rtpstream_audio_port]'));
  return `<?xml version="1.0" encoding="UTF-8"?>
<scenario name="talking caller">
<nop><action><setdest host="[field0]" port="5060" protocol="udp"/>${logTime('[field1]')}</action></nop>
<send retrans="500">${invite}</send>
<recv response="100" optional="true"/>
<recv response="180" optional="true"/>
<recv response="183" optional="true"/>
<recv response="200" rrs="true"/>
<send>${request('ACK', '1 ACK', PEER_TAG, '[next_url]')}</send>
<nop><action><exec rtp_stream="audio.alaw,-1,8"/></action></nop>
<pause milliseconds="${String(talkMs)}"/>
<send retrans="500">${request('BYE', '2 BYE', PEER_TAG, '[next_url]')}</send>
<recv response="200"/>
</scenario>
`.replaceAll('sip:phone@', 'sip:[field1]@');
}

/** Like `talkingCallerScenario`, but waits for the milliseconds in field 2 first, and talks for those in field 3. */
export function scheduledCallerScenario(): string {
  const pause = (field: string): string =>
    `<nop><action><assignstr assign_to="text" value="[${field}]"/><todouble assign_to="ms" variable="text"/></action></nop>
<pause variable="ms"/>`;
  return talkingCallerScenario(0)
    .replace('<nop>', `${pause('field2')}\n<nop>`)
    .replace('<pause milliseconds="0"/>', pause('field3'));
}

/** What `agentScenario` logs for an OPTIONS request, which SIPp counts as a successful call. */
export const PROBE_LOG_LINE = 'probe';

/**
 * Logs the caller's mobile number and the time of the INVITE, rings, and answers. Run it with `-rtp_echo`. It answers call
 * control's OPTIONS itself, because `-aa` would leave a call open for each, and SIPp would then never exit.
 */
export function agentScenario(ringMs: number): string {
  const findCaller = '<ereg regexp="139[0-9]{8}" search_in="hdr" header="From:" assign_to="caller"/>';
  return `<?xml version="1.0" encoding="UTF-8"?>
<scenario name="agent">
<recv request="OPTIONS" optional="true" next="probe"/>
<recv request="INVITE" rrs="true"><action>${findCaller}${logTime('[$caller]')}</action></recv>
<send>${response().replace('200 OK', '180 Ringing')}</send>
<pause milliseconds="${String(ringMs)}"/>
<send retrans="500">${response(audioAt('[media_port]'))}</send>
<recv request="ACK"/>
<recv request="BYE"/>
<send next="end">${response().replace('[last_To:];tag=[pid]y[call_number]', '[last_To:]')}</send>
<label id="probe"/>
<send>${response()}</send>
<nop><action><log message="${PROBE_LOG_LINE}"/></action></nop>
<label id="end"/>
<nop/>
</scenario>
`;
}

/** Registers the user in field 1 of the injection file at the address in field 0. Field 2 is `[authentication ...]`. */
export function registerScenario(): string {
  const register = (cseq: string, more: string): string =>
    request('REGISTER', cseq, '', 'sip:[field0]')
      .replace(/sip:(phone|\[service\])@/g, 'sip:[field1]@')
      .replace('Content-Length', `Expires: 3600\n${more}Content-Length`);
  return `<?xml version="1.0" encoding="UTF-8"?>
<scenario name="register">
<nop><action><setdest host="[field0]" port="5060" protocol="udp"/></action></nop>
<send retrans="500">${register('1 REGISTER', '')}</send>
<recv response="401" auth="true"/>
<send retrans="500">${register('2 REGISTER', '[field2]\n')}</send>
<recv response="200"/>
</scenario>
`;
}
