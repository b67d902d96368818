/** A SIPp scenario for a caller who presses keys by SIP INFO at fixed times, and then hangs up. */

export interface IvrCallerOptions {
  readonly number: string;
  /** Where the caller receives PCMA. */
  readonly mediaPort: number;
  /** Keys to press, and pauses in milliseconds. */
  readonly script: readonly (string | number)[];
}

const KEY_INTERVAL_MS = 100;

export function ivrCaller({ number, mediaPort, script }: IvrCallerOptions): string {
  let cseq = 1;
  const send = (method: string, type?: string, ...body: readonly string[]): string => {
    const isFirst = method === 'INVITE';
    if (!isFirst && method !== 'ACK') cseq += 1;
    const lines = [
      `${method} ${isFirst ? 'sip:[service]@[remote_ip]:[remote_port]' : '[next_url]'} SIP/2.0`,
      'Via: SIP/2.0/UDP [local_ip]:[local_port];branch=[branch]',
      'Max-Forwards: 70',
      `From: <sip:${number}@[local_ip]>;tag=caller`,
      `To: <sip:[service]@[remote_ip]>${isFirst ? '' : '[peer_tag_param]'}`,
      'Call-ID: [call_id]',
      `CSeq: ${String(cseq)} ${method}`,
      `Contact: <sip:${number}@[local_ip]:[local_port]>`,
      ...(type === undefined ? [] : [`Content-Type: application/${type}`]),
      'Content-Length: [len]',
      '',
      ...body,
    ];
    return `<send${method === 'ACK' ? '' : ' retrans="500"'}><![CDATA[\n\n${lines.join('\n')}\n\n]]></send>`;
  };
  const pause = (ms: number): string => `<pause milliseconds="${String(ms)}"/>`;
  const ok = '<recv response="100" optional="true"/><recv response="200" rrs="true"/>';
  const press = (key: string): string =>
    send('INFO', 'dtmf-relay', `Signal=${key}`, 'Duration=100') + ok + pause(KEY_INTERVAL_MS);
  const sdp = ['v=0', 'o=- 1 1 IN IP4 [local_ip]', 's=-', 'c=IN IP4 [local_ip]', 't=0 0'];
  return [
    '<?xml version="1.0"?>',
    '<scenario name="IVR caller">',
    send('INVITE', 'sdp', ...sdp, `m=audio ${String(mediaPort)} RTP/AVP 8`),
    ok,
    send('ACK'),
    ...script.flatMap((one) => (typeof one === 'number' ? pause(one) : one.split('').map(press))),
    send('BYE'),
    ok,
    '</scenario>',
  ].join('\n');
}
