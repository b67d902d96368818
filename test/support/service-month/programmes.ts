/**
 * The programmes at work. Each step takes new patients, and the later ones compare the panel with what the patients have done.
 * The machines have no speech pack, so patients answer the automatic call with keys.
 */
import { addDays } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { ANSWERS, SLOW } from '../containers/operator.js';
import { assertDrillPasses, importSheet, requestFullSiteDrill } from '../first-week/actions.js';
import { numberOf } from '../first-week/hospital.js';
import type { Party } from '../first-week/phone-network.js';
import type { StaffMember } from '../first-week/staff-member.js';
import { assert } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { WARD, type Centre, type CentreSteps, type Stay } from './centre.js';
import { exportSheets } from './export-sheets.js';

const HEART_FAILURE: Stay = { ward: WARD, doctor: '陈明', clinic: ['CARD', '心内科'], diagnosis: 'I50.900' };
const FRACTURE = { clinic: ['ORTH', '骨科'], diagnosis: 'S72.000' } as const;
/** A group needs five answers for a rank. */
const RATED_STAYS = [
  [{ ...FRACTURE, ward: '本部骨科病区', doctor: '周平' }, [5, 5, 5, 5, 4]],
  [{ ...FRACTURE, ward: '本部骨科病区', doctor: '马骏' }, [4, 4, 4, 3, 3]],
  [{ ...FRACTURE, ward: '东院区骨科病区', doctor: '钱伟' }, [4, 3, 3, 3, 1]],
] as const;
const DISCHARGE = `INSERT INTO stay (patient, class, clinic, clinic_name, diagnosis, ward, doctor, admitted, discharged)
  VALUES ($1, 3, $2, $3, $4, $5, $6, $7::timestamp - interval '4 days', $7)`;
/** The breathlessness is worse than at the discharge, and the patient confirms the read-back. */
const WORRYING_KEYS = ['3', '1'];
const REVIEW = '问卷答复待处理';
const DISCHARGE_EVERY_MS = 15_000;
/** Includes a change of the node that polls the HIS. */
const CONTACTED = { deadlineMs: 300_000, intervalMs: 500 };

const nameOf = (patient: number): string => demoPatient(patient).family + demoPatient(patient).given;

async function discharge({ his, history, takePatient }: Centre, stay: Stay): Promise<number> {
  const patient = takePatient();
  const { clinic, diagnosis, ward, doctor } = stay;
  await his.sql(DISCHARGE, demoPatient(patient).id, ...clinic, diagnosis, ward, doctor, his.now);
  history.stays.set(patient, stay);
  return patient;
}

const dischargeSeveral = (centre: Centre, count: number): Promise<number[]> =>
  Promise.all(Array.from({ length: count }, () => discharge(centre, HEART_FAILURE)));

const listFollowed = ({ history }: Centre): readonly number[] =>
  [...history.stays].flatMap(([patient, { ward }]) => (ward === WARD ? patient : []));

const listLinks = ({ cloud }: Centre, patient: number): readonly string[] =>
  cloud
    .smsReceived()
    .flatMap(({ to, text }) => (to === numberOf(patient) && /\/f\/\w+/.exec(text)?.[0]) || []);

/** Opens the patient's `nth` link as the reverse proxy would pass it on, and gives one answer on each page. */
async function answerLink(
  centre: Centre,
  patient: number,
  answers: readonly string[],
  nth = 0,
): Promise<void> {
  const { mobile } = centre;
  const path = await waitFor(
    `patient ${patient} has a link`,
    () => listLinks(centre, patient)[nth],
    CONTACTED,
  );
  await mobile.setExtraHTTPHeaders({ 'x-forwarded-for': `198.51.100.${patient}` });
  await mobile.goto(`https://${ANSWERS.serviceAddress}:8444${path}`);
  for (const answer of answers) {
    const field = mobile.locator(`[type=radio][value="${answer}"], textarea, input[inputmode]`);
    await ((await field.getAttribute('type')) === 'radio' ? field.check() : field.fill(answer));
    await Promise.all([mobile.waitForEvent('load'), mobile.getByRole('button', { name: '继续' }).click()]);
  }
  assert.match(await mobile.locator('body').innerText(), '问卷已提交');
}

async function rate(centre: Centre, patient: number, overall: number): Promise<void> {
  await answerLink(centre, patient, [String(overall), '5', '5', '5', '']);
  centre.history.ratings.set(patient, overall);
}

const untilCalled = ({ phones }: Centre, patient: number): Promise<Party> =>
  waitFor(`patient ${patient} is called`, () => phones.listCallsTo(numberOf(patient))[0], CONTACTED);

/** Answers the phone, has time, is the patient, and gives the date of birth. */
async function pickUp(centre: Centre, patient: number): Promise<Party> {
  const call = await untilCalled(centre, patient);
  await call.do('answer');
  for (const keys of ['1', '1', demoPatient(patient).birthDate])
    if (await call.hearsQuestion()) await call.press(keys);
  return call;
}

/** After the given keys, the patient chooses the first option, which is the harmless one, until Wardline hangs up. */
async function answerQuestions(call: Party, keys: readonly string[] = []): Promise<void> {
  for (let at = 0; await call.hearsQuestion(); at += 1) await call.press(keys[at] ?? '1');
}

/** Returns those of the patients whose follow-up questionnaire the panel does not show as complete. */
async function listUnfinished(user: StaffMember, patients: readonly number[]): Promise<readonly number[]> {
  const unfinished = [];
  await user.open('programmes/patients');
  for (const patient of patients) {
    await user.fill({ 患者编号: demoPatient(patient).id });
    await user.page.keyboard.press('Enter');
    if (!(await user.row(nameOf(patient)).innerText()).includes('第 0 天 · 已完成')) unfinished.push(patient);
  }
  await user.page.goto('about:blank');
  return unfinished;
}

async function seeOnlyTicket(nurse: StaffMember, patient: number, subject: string): Promise<void> {
  await nurse.open('tickets');
  await nurse.fill({ '关键词、工单号、电话或患者编号': demoPatient(patient).id });
  await Promise.all([nurse.page.waitForResponse('**/tickets/search'), nurse.page.keyboard.press('Enter')]);
  await nurse.see('共 1 条');
  await nurse.row(subject).waitFor();
  await nurse.page.goto('about:blank');
}

async function untilNurseHas(nurse: StaffMember, count: number): Promise<void> {
  const isListed = async () => {
    await nurse.open('tasks');
    const text = await nurse.page.getByText(/^\d+ 位待呼叫/).innerText({ timeout: 10_000 });
    return Number.parseInt(text, 10) === count || notYet(text);
  };
  await waitFor(`${count} patients wait for the nurse's call`, isListed, SLOW);
  await nurse.page.goto('about:blank');
}

/** Each discharged patient must have had one link, and one call if the stay was for heart failure. */
function assertContactedOnce(centre: Centre): void {
  const { history, phones } = centre;
  const followed = listFollowed(centre);
  const patients = [...history.stays.keys()];
  assert.equal(
    patients.map((one) => [one, listLinks(centre, one).length, phones.listCallsTo(numberOf(one)).length]),
    patients.map((one) => [one, 1, followed.includes(one) ? 1 : 0]),
  );
}

const cardOf = ({ page }: StaffMember, node: string) =>
  page.locator('.site-nodes > .ant-card', {
    has: page.locator('.ant-card-head-title', { hasText: new RegExp(`^\\s*${node}\\s`, 'i') }),
  });

async function countCalls(operator: StaffMember, node: string): Promise<number> {
  return Number.parseInt(
    await cardOf(operator, node)
      .getByText(/^\d+ 路通话 ·/)
      .innerText(),
    10,
  );
}

/** Returns the rows that the export must have for the first question: rank, name, answers and average. */
function rankBy({ history }: Centre, group: 'ward' | 'doctor'): readonly (readonly unknown[])[] {
  const groups = [
    ...Map.groupBy([...history.ratings], ([patient]) => history.stays.get(patient)![group]),
  ].map(([name, own]) => ({
    name,
    count: own.length,
    average: sum(own.map(([, rating]) => rating)) / own.length,
  }));
  return groups
    .toSorted((a, b) => b.average - a.average)
    .map(({ name, count, average }, at) => [at + 1, name, count, average.toFixed(2)]);
}

export const steps: CentreSteps = {
  'asks the patients of three doctors for a rating, and a low one becomes a complaint': async (centre) => {
    const ratings = new Map<number, number>();
    for (const [stay, overalls] of RATED_STAYS)
      for (const overall of overalls) ratings.set(await discharge(centre, stay), overall);
    for (const [patient, overall] of ratings) await rate(centre, patient, overall);
    await seeOnlyTicket(centre.agent, [...ratings.keys()].at(-1)!, '满意度低分');
  },

  'calls discharged patients, and a worrying answer reaches the nurse': async (centre) => {
    const { agent, manager } = centre;
    const [well = 0, unwell = 0, absent = 0] = await dischargeSeveral(centre, 3);
    await Promise.all([
      pickUp(centre, well).then(answerQuestions),
      pickUp(centre, unwell).then((call) => answerQuestions(call, WORRYING_KEYS)),
      untilCalled(centre, absent).then((call) =>
        call.until('stops ringing', ({ progress }) => progress === 'over'),
      ),
    ]);
    assert.equal(await listUnfinished(manager, [well, unwell, absent]), [absent]);
    await agent.open('tasks');
    await agent.see(REVIEW);
    await seeOnlyTicket(agent, unwell, REVIEW);
  },

  'keeps calling and texting through the full-site drill': async (centre) => {
    const { operator, manager, clock } = centre;
    await requestFullSiteDrill(operator);
    // This patient's questions last longer than the drill's announcement.
    const interrupted = await discharge(centre, HEART_FAILURE);
    const calls: Promise<unknown>[] = [answerQuestions(await pickUp(centre, interrupted)).catch(String)];
    const patients = [interrupted];
    const drill = { isOver: false };
    const keepDischarging = async (): Promise<void> => {
      while (!drill.isOver) {
        const patient = await discharge(centre, HEART_FAILURE);
        patients.push(patient);
        calls.push(pickUp(centre, patient).then(answerQuestions).catch(String));
        await clock.sleep(DISCHARGE_EVERY_MS);
      }
    };
    const runDrill = () => manager.approve().then(() => assertDrillPasses(operator));
    await Promise.all([keepDischarging(), runDrill().finally(() => (drill.isOver = true))]);
    await operator.page.goto('about:blank');
    assert.equal((await Promise.all(calls)).filter(Boolean), []);
    for (const patient of patients) await rate(centre, patient, 4);
    assertContactedOnce(centre);
    // The promotion closes the primary site's store, which ends the questionnaires that are under way there.
    const unfinished = await listUnfinished(manager, patients);
    console.log(`the drill has ended ${unfinished.length} of ${patients.length} calls early`);
    assert.ok(unfinished.includes(interrupted) && unfinished.length < patients.length);
    await untilNurseHas(centre.agent, unfinished.length);
  },

  'continues its calls after a power cut, and makes new ones without that node': async (centre) => {
    const { operator, manager, agent, phones, getMachine } = centre;
    await operator.open('nodes');
    const before = await dischargeSeveral(centre, 4);
    const calls = await Promise.all(before.map((patient) => pickUp(centre, patient)));
    await Promise.all(calls.map((call) => call.hearsQuestion()));
    const [onA, onB] = [await countCalls(operator, 'a'), await countCalls(operator, 'b')];
    assert.ok(onA + onB >= calls.length);
    const machine = getMachine(onA >= onB ? 'a' : 'b');
    await Promise.all([machine.powerOff(), phones.unplug(machine), operator.page.goto('about:blank')]);
    try {
      const after = await dischargeSeveral(centre, 2);
      await Promise.all([
        ...calls.map((call) => answerQuestions(call, WORRYING_KEYS)),
        ...after.map((patient) => pickUp(centre, patient).then(answerQuestions)),
      ]);
      for (const patient of [...before, ...after]) await rate(centre, patient, 4);
      assert.equal(await listUnfinished(manager, [...before, ...after]), []);
      for (const patient of before) await seeOnlyTicket(agent, patient, REVIEW);
    } finally {
      await machine.powerOn();
      await phones.plugIn(machine);
    }
  },

  'takes the node back': async ({ operator }) => {
    const failBack = async () => {
      await operator.open('nodes');
      await operator.page.locator('.site-nodes .dot-good').nth(2).waitFor();
      if ((await operator.page.locator('.held .ant-tag-gold').count()) === 0) return true;
      await operator.click('回切');
      await operator.click('确定');
      return notYet(
        await operator.page.locator('.ant-message-notice, .ant-notification-notice').first().innerText(),
      );
    };
    await waitFor('each node holds its own address', failBack, { deadlineMs: 300_000, intervalMs: 10_000 });
    await operator.page.goto('about:blank');
  },

  'gives the nurse each unreached patient on the next day, and has contacted none twice': async (centre) => {
    const { clock, manager, agent } = centre;
    const unfinished = await listUnfinished(manager, listFollowed(centre));
    await clock.skipTo(addDays(clock.today, 1), 14);
    await untilNurseHas(agent, unfinished.length);
    assertContactedOnce(centre);
  },

  'imports the quarterly list, and asks its patients': async (centre) => {
    const { manager, history, clock, takePatient } = centre;
    const patients = [takePatient(), takePatient()];
    await manager.open('programmes');
    const rows = patients.map((patient) => [demoPatient(patient).id, nameOf(patient)]);
    await importSheet(manager, '导入名单', [['患者编号', '姓名'], ...rows]);
    history.listed = { day: clock.today, patients };
    for (const patient of patients)
      await answerLink(centre, patient, [demoPatient(patient).birthDate, '1', '130', '80', '1', '']);
  },

  'ranks wards and doctors in Excel on the same day, and after the month has closed': async (centre) => {
    const { manager, clock } = centre;
    const readRankings = async () => {
      await manager.open('programmes');
      await manager.page.getByRole('link', { name: '住院满意度' }).click();
      await manager.see('触达与应答');
      const sheets = await exportSheets(manager, '导出 Excel');
      return ['病区', '医生'].map((sheet) =>
        (sheets.get(sheet) ?? [])
          .filter(([question]) => question?.includes('总体满意'))
          .map(([, rank, name, count, average]) => [
            Number(rank),
            name,
            Number(count),
            Number(average).toFixed(2),
          ]),
      );
    };
    assert.equal(await readRankings(), [rankBy(centre, 'ward'), rankBy(centre, 'doctor')]);
    // The month's last questionnaire is open for five days.
    const nextMonth = addDays(`${clock.today.slice(0, 7)}-01`, 31).slice(0, 7);
    await clock.skipTo(`${nextMonth}-06`, 10);
    assert.equal(await readRankings(), [rankBy(centre, 'ward'), rankBy(centre, 'doctor')]);
  },

  'asks the list again after 90 days, except a patient who has died': async (centre) => {
    const { clock, his, history, agent, manager } = centre;
    const [living = 0, dead = 0] = history.listed.patients;
    // The row's time of change stays, so no poll finds the death.
    await his.sql('UPDATE patient SET is_dead = 1 WHERE id = $1', demoPatient(dead).id);
    assert.is(listLinks(centre, living).length, 1);
    await clock.skipTo(addDays(history.listed.day, 90), 10);
    await answerLink(centre, living, [demoPatient(living).birthDate, '1', '165', '85', '1', ''], 1);
    await seeOnlyTicket(agent, living, REVIEW);
    await manager.open('programmes/patients');
    await manager.row(new RegExp(`${nameOf(dead)}.*患者已故`)).waitFor();
    assert.equal(
      [living, dead].map((patient) => listLinks(centre, patient).length),
      [2, 1],
    );
    assertContactedOnce(centre);
  },
};
