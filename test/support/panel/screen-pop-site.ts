/** Gives an in-memory panel two agents, a call, and a business process with three invented patients. */
import type { PatientCard } from '#cluster/contracts/business.js';
import { SEAT_DEFAULTS, EMPTY_CONTROL, type OpenedPanel } from './open-panel.js';

export const FAMILY_NUMBER = '+8613800130901';
/** Only the patient `stranger` is found by this number. */
export const OWN_NUMBER = '+8613800130977';
export const FINDINGS = '空腹血糖 9.1 mmol/L';

function cardOf(ref: string, name: string, id: string, nowWallMs: number): PatientCard {
  const department = { code: 'CARD', name: '心内科' };
  return {
    ref,
    mergedRefs: [],
    patient: {
      id,
      name,
      sex: 'female',
      birthDate: '1980-05-17',
      idNumber: '990000198005171234',
      phones: [FAMILY_NUMBER],
    },
    isVerified: false,
    appointments: [
      { ref: 'a1', startWallMs: nowWallMs + 86_400_000, department, doctor: '陈明', status: 'booked' },
    ],
    reports: [{ ref: 'r1', title: '血糖', status: 'final', wallMs: nowWallMs - 86_400_000 }],
    medication: [{ ref: 'm1', name: '二甲双胍', status: 'active', wallMs: nowWallMs }],
    asOfWallMs: nowWallMs - 600_000,
    isStale: false,
  };
}

export function seatOf(extension: string, fields: object = {}): object {
  const agentId = extension.replace(/^8/, '1');
  const duties = { departmentIds: ['reception'], takesEmergencies: false, isReachable: true };
  return {
    seatId: `seat-${extension}`,
    extension,
    agentId,
    state: 'ready',
    ...SEAT_DEFAULTS,
    ...duties,
    ...fields,
  };
}

export function callOf(callId: string, fields: object): object {
  const caller = { kind: 'trunk', trunkId: 't', number: FAMILY_NUMBER };
  const base = {
    homeNodeId: 'a',
    name: 'talking',
    direction: 'inbound',
    dialled: '1',
    departmentId: 'reception',
  };
  return { callId, ...base, openedWallMs: 1, caller, ...fields };
}

export function talkingAt(extension: string): object {
  return { other: { kind: 'seat', seatId: `seat-${extension}` } };
}

/** The first two accounts that log in are the agents at 8001 and 8002. */
export async function prepareScreenPop(panel: OpenedPanel) {
  const { answers, live, clock } = panel;
  const nowWallMs = Math.floor(clock.wallMs());
  const family = [
    cardOf('mother', '王秀英', 'P0000001', nowWallMs),
    cardOf('child', '王小雪', 'P0000002', nowWallMs),
  ];
  const all = [...family, cardOf('stranger', '李弢', 'P0000003', nowWallMs)];
  const his = { verifiedRef: '', isStale: false };
  const asked = (): Readonly<Record<string, unknown>> => panel.commands.at(-1)?.params ?? {};
  answers.set('patientCards', () => {
    const { number, identifier, refresh } = asked();
    const id = number === OWN_NUMBER ? 'P0000003' : identifier;
    const cards = number === FAMILY_NUMBER ? family : all.filter(({ patient }) => patient.id === id);
    return {
      cards: cards.map((card) => ({ ...card, isVerified: card.ref === his.verifiedRef })),
      isStale: his.isStale && refresh,
    };
  });
  // Call control and the business process share the method name, and so this answer.
  answers.set('status', { ...(EMPTY_CONTROL['status'] as object), interfaces: [{ id: 'his' }] });
  answers.set('patientCard', () => all.find(({ ref }) => ref === asked()['patientRef']));
  answers.set('readReport', { ...all[0]?.reports[0], text: FINDINGS });
  answers.set('writeCallNote', { id: 'w1', state: 'waiting' });
  answers.set('outbox', { entries: [{ id: 'w1', state: 'done' }] });
  const agents = [0, 1].map((index) => ({
    id: String(1001 + index),
    name: '王芳',
    departments: ['reception'],
    skills: [],
    language: 'zh',
    revision: '1',
    account: `someone-${String(index)}`,
  }));
  answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), agents });
  /** Makes call control report these calls and seats. */
  const show = async (calls: readonly object[], seats = [seatOf('8001'), seatOf('8002')]): Promise<void> => {
    answers.set('calls', calls);
    answers.set('seats', seats);
    live.start();
    live.stop();
    await clock.advance(1);
    await live.refreshDirectory();
  };
  await show([]);
  return { his, show };
}
