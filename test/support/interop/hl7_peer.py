"""A HIS made of python-hl7, with mutual TLS. test/interop/hl7.test.ts describes its arguments and output."""
import asyncio
import ssl
import sys

import hl7
from hl7.mllp import open_hl7_connection, start_hl7_server

port, wardline_port, label, certificate, key = sys.argv[1:]
encoding = 'gb18030' if label.startswith('GB') else 'utf-8'


def show(*values):
    print(' '.join(values), flush=True)


def tls(protocol):
    context = ssl.SSLContext(protocol)
    context.load_cert_chain(certificate, key)
    context.load_verify_locations(certificate)
    context.verify_mode = ssl.CERT_REQUIRED
    return context


def build(kind, *segments):
    header = f'MSH|^~\\&|PEER|葉医院|||20270105090000||{kind}|{hl7.generate_message_control_id()}|P|2.5||||||{label}'
    return hl7.parse('\r'.join([header, *segments]))


PID = 'PID|1||P1^^^H^MR||葉^珅弢||19800517||||||13800138000'


def schedule(status):
    return ['SCH||A1' + '|' * 23 + status, 'TQ1|||||||202701060930']


def answer(request):
    kind, event = request['MSH.F9.R1.C1'], request['MSH.F9.R1.C2']
    accepted = 'MSA|AA|' + request['MSH.F10']
    if kind == 'QBP':
        show('query', request['QPD.F3.R1.C2'])
        return build('RSP^K22', accepted, 'QAK||OK', str(request.segment('QPD')), PID)
    if kind == 'SQM':
        show('schedule', request['QRD.F9'])
        return build('SQR^S25', accepted, 'QAK||OK', *schedule('Booked'), PID)
    if kind == 'SRM':
        show(event, request['PID.F5'], request['ARQ.F5' if event == 'S01' else 'ARQ.F2'])
        return build('SRR^' + event, accepted, *schedule('Cancelled' if event == 'S04' else 'Booked'))
    if kind == 'ORU':
        show('answers', request['PID.F5'], request['OBX1.F3.R1.C2'], request['OBX1.F5'], request['OBX1.F8'], request['OBX3.F5'])
        return request.create_ack()
    show('note', request['PID.F5'], request['OBX1.F5'].replace('\r', '/'), request['OBX3.F5.R1.C1'])
    return request.create_ack()


async def serve(reader, writer):
    writer.writemessage(answer(await reader.readmessage()))
    await writer.drain()


async def main():
    await start_hl7_server(serve, '127.0.0.1', int(port), encoding=encoding, ssl=tls(ssl.PROTOCOL_TLS_SERVER))
    reader, writer = await open_hl7_connection(
        '127.0.0.1', int(wardline_port), encoding=encoding, ssl=tls(ssl.PROTOCOL_TLS_CLIENT))
    result = build('ORU^R01', PID, 'OBR|1||O1|CT' + '|' * 21 + 'F', 'OBX|1|TX')
    result['OBX.F5'] = result.escape('a|b^c&d')
    for message in [
        build('ADT^A04', PID),
        build('ADT^A40', PID, 'MRG|P2'),
        build('SIU^S12', *schedule('Booked'), PID),
        result,
        build('ORM^O01', PID),
    ]:
        writer.writemessage(message)
        reply = await reader.readmessage()
        assert reply['MSA.F2'] == message['MSH.F10'] and reply['MSH.F6'] == '葉医院'
        show('ack', reply['MSA.F1'])
    await asyncio.Event().wait()


asyncio.run(main())
