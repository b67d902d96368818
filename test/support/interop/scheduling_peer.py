"""A HIS with a schedule, behind python-hl7 (MLLP) and spyne (SOAP). It carries out a repeated request twice.

It has the patients P1 and P2, and in two days the slots S1 to S3. It prints its two ports, then each change.
"""
import asyncio
import threading
from datetime import datetime, timedelta
from wsgiref.simple_server import WSGIRequestHandler, make_server

import hl7
from hl7.mllp import start_hl7_server
from lxml import etree
from spyne import Application, ServiceBase, Unicode, rpc
from spyne.protocol.soap import Soap11
from spyne.server.wsgi import WsgiApplication

DAY = (datetime.now() + timedelta(days=2)).strftime('%Y%m%d')
SLOTS = {'S1': DAY + '0900', 'S2': DAY + '1000', 'S3': DAY + '1100'}
patients = [
    {'id': 'P1', 'name': '葉珅弢', 'born': '19800517', 'phone': '13800138000', 'card': ''},
    {'id': 'P2', 'name': '李静', 'born': '19751102', 'phone': '13900139000', 'card': ''},
]
appointments = []


def show(*values):
    print(' '.join(values), flush=True)


def list_slots():
    taken = {one['slot'] for one in appointments if one['status'] == 'Booked'}
    return [{'id': slot, 'start': start} for slot, start in SLOTS.items() if slot not in taken]


def list_appointments(patient):
    return [one for one in appointments if one['patient'] == patient]


def find_patients(phone):
    return [one for one in patients if one['phone'] == phone]


def book(patient, slot):
    """Returns the new appointment in a list, or None if the slot is not free."""
    if slot not in [one['id'] for one in list_slots()]:
        return None
    appointments.append(
        {'id': f'A{len(appointments) + 1}', 'patient': patient, 'slot': slot, 'start': SLOTS[slot], 'status': 'Booked'})
    show('book', patient, slot)
    return appointments[-1:]


def cancel(patient, appointment):
    found = [one for one in list_appointments(patient) if one['id'] == appointment]
    for one in found:
        one['status'] = 'Cancelled'
        show('cancel', patient, one['slot'])
    return found or None


def register(name, card, born, phone):
    patients.append({'id': f'P{len(patients) + 1}', 'name': name, 'born': born, 'phone': phone, 'card': card})
    show('register', name, card, born, phone)
    return []


def pid(one):
    card = f"~{one['card']}^^^CHN^NI" if one['card'] else ''
    return f"PID|1||{one['id']}^^^H^MR{card}||{one['name']}||{one['born']}||||||{one['phone']}"


def sch(one):
    identity = f"SCH||{one['id']}{'|' * 23}{one['status']}" if 'status' in one else f"SCH|||||{one['id']}"
    owner = f"PID|1||{one['patient']}^^^H^MR\r" if 'patient' in one else ''
    return f"{identity}\rTQ1|||||||{one['start']}\r{owner}RGS|1\rAIL|1||CARD^^^^^^^^心内科"


def answer_hl7(request):
    kind, event = request['MSH.F9.R1.C1'], request['MSH.F9.R1.C2']

    def reply(message_type, code, *segments):
        header = f'MSH|^~\\&|PEER||||{DAY}||{message_type}|{hl7.generate_message_control_id()}|P|2.5||||||GB 18030-2000'
        return hl7.parse('\r'.join([header, f"MSA|{code}|{request['MSH.F10']}", *segments]))

    if kind == 'QBP':
        return reply('RSP^K22', 'AA', 'QAK||OK', *map(pid, find_patients(request['QPD.F3.R1.C2'])))
    if kind == 'SQM':
        found = list_slots() if request['QRD.F9'] == 'SSA' else list_appointments(request['PID.F3.R1.C1'])
        return reply('SQR^S25', 'AA', 'QAK||OK', *map(sch, found))
    if (kind, event) == ('ADT', 'A28'):
        register(request['PID.F5'], request['PID.F3.R1.C1'], request['PID.F7'], request['PID.F13'])
        return request.create_ack()
    change, field = {'S01': (book, 'ARQ.F5'), 'S04': (cancel, 'ARQ.F2')}[event]
    changed = change(request['PID.F3.R1.C1'], request[field])
    return reply('SRR^' + event, 'AE' if changed is None else 'AA', *map(sch, changed or []))


async def serve_mllp(reader, writer):
    writer.writemessage(answer_hl7(await reader.readmessage()))
    await writer.drain()


OPERATIONS = {
    'test': lambda: [],
    'findPatients': find_patients,
    'listAppointments': list_appointments,
    'listSlots': list_slots,
    'book': book,
    'cancel': cancel,
    'register': register,
}


class Platform(ServiceBase):
    @rpc(Unicode, Unicode, _returns=Unicode)
    def HIPMessageServer(context, action, message):
        rows = OPERATIONS[action](*[value.text for value in etree.fromstring(message.encode())])
        response = etree.Element('response')
        etree.SubElement(response, 'acknowledgement', typeCode='AE' if rows is None else 'AA')
        for row in rows or []:
            etree.SubElement(response, 'row', row)
        return etree.tostring(response, encoding='unicode')


class QuietHandler(WSGIRequestHandler):
    def log_message(self, *_):
        pass


async def main():
    mllp = await start_hl7_server(serve_mllp, '127.0.0.1', 0, encoding='gb18030')
    application = Application([Platform], 'urn:hl7-org:v3', in_protocol=Soap11(validator='lxml'), out_protocol=Soap11())
    soap = make_server('127.0.0.1', 0, WsgiApplication(application), handler_class=QuietHandler)
    threading.Thread(target=soap.serve_forever, daemon=True).start()
    show('ports', str(mllp.sockets[0].getsockname()[1]), str(soap.server_port))
    await asyncio.Event().wait()


asyncio.run(main())
