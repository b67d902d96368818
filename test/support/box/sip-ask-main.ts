/**
 * Sends one SIP request from inside a namespace and prints the status line of the final response.
 *
 * Arguments: method, udp or tcp, local address, server address, server port, and optionally `RequestDetails` as JSON.
 */
import { RawSipPeer } from '../sip/raw-sip-peer.js';
import { sdp, token, writeSipText, type SipText } from '../sip/sip-text.js';
import type { RequestDetails } from './test-box.js';

const [method = '', transport = '', own = '', address = '', port = '', details = '{}'] =
  process.argv.slice(2);
// The default number is not in any dial plan.
const { dialled = '0000', caller = 'carrier', headers: more = {} } = JSON.parse(details) as RequestDetails;
const protocol = transport === 'tcp' ? 'tcp' : 'udp';
const peer = await RawSipPeer.open({ protocol, address: own });
const uri = `sip:${dialled}@${address}:${port}`;
const headers: [string, string][] = [
  ['Via', peer.via()],
  ['Max-Forwards', '70'],
  ['From', `<${peer.uri(caller)}>;tag=${token()}`],
  ['To', `<${uri}>`],
  ['Call-ID', token(12)],
  ['CSeq', `1 ${method}`],
  ['Contact', `<${peer.uri('carrier')}>`],
  ...Object.entries(more),
];
const isInvite = method === 'INVITE';
const body = isInvite ? sdp() : '';
const type: [string, string][] = isInvite ? [['Content-Type', 'application/sdp']] : [];
peer.send(writeSipText(`${method} ${uri} SIP/2.0`, [...headers, ...type], body), {
  protocol,
  address,
  port: Number(port),
});
const isFinal = ({ status }: SipText): boolean => status >= 200;
const answer = await peer.expect('a final answer arrives', isFinal);
process.stdout.write(`${answer.startLine}\n`);
peer.close();
process.exit(0);
