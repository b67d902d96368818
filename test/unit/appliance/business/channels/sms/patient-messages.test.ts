import { PatientMessages } from '#appliance/business/channels/sms/patient-messages.js';
import { cases } from '#test/support/cases.js';

interface Given {
  readonly phones?: readonly string[];
  readonly isDecoy?: true;
  readonly isAvailable?: false;
}

function open({ isAvailable }: Given) {
  const sent: string[] = [];
  const sms = {
    listMobileNumbers: (phones: string[]) => phones.filter((one) => one.startsWith('1')),
    getTemplate: () => '',
    queue: async ({ purpose, messages }: { purpose: string; messages: { number: string }[] }) =>
      sent.push(`${purpose} to ${messages.map(({ number }) => number).join()}`),
  };
  const codes = {
    isAvailable: isAvailable ?? true,
    deliver: async ({ phone, isDecoy }: { phone: string; isDecoy: boolean }) =>
      sent.push(`${isDecoy ? 'decoy' : 'code'} to ${phone}`) > 0,
  };
  return { sent, messages: new PatientMessages({ timeZone: 'UTC' } as never, sms as never, codes as never) };
}

const PHONES = ['010', '138', '139'];

cases(
  'a code for self-service',
  async (given: Given) => {
    const { messages, sent } = open(given);
    return [await messages.sendCode(given.phones ?? PHONES, 'key', '123456', given.isDecoy), ...sent];
  },
  [
    ['goes to the first registered mobile', {}, [true, 'code to 138']],
    ['stays a decoy', { isDecoy: true }, [true, 'decoy to 138']],
    ['is not sent without a mobile', { phones: ['010'] }, [false]],
  ],
);

cases(
  'the notice of a cancellation through Wardline',
  async (given: Given & { readonly booked?: readonly string[] }) => {
    const { messages, sent } = open(given);
    await messages.sendChange(given.phones ?? PHONES, 'key', 'cancel', { startWallMs: 0 }, given.booked);
    return sent;
  },
  [
    ['is a reply, which no opt-out or limit suppresses', {}, ['reply to 138']],
    ['is not sent without a mobile', { phones: ['010'] }, []],
    ['is not sent without SMS', { isAvailable: false }, []],
    ["also goes to the booking's number", { booked: ['137'] }, ['reply to 138,137']],
    ['goes once to a number that is both', { booked: ['138'] }, ['reply to 138']],
  ],
);
