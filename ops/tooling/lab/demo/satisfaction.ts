/** Gives a satisfaction programme three to four months of answers. Their stays are invented, so the figures are written here too. */
import { seriesOf } from '#appliance/business/channels/programmes/model/versions.js';
import type { Plan } from '#appliance/business/channels/programmes/schemas.js';
import { addDays, dayOf, periodOf } from '#cluster/base/calendar.js';
import { seededRng } from '#cluster/base/rng.js';
import type { DemoContext } from './context.js';

const DAYS_MIN = 90;
const STAYS_PER_DAY = 24;
/** The department, the ward and the doctors. The later wards are rated worse, and the last is small. */
const WARDS = [
  ['心内科', '心内一病区', '陈明', '林晓'],
  ['骨科', '骨科病区', '周强', '何静'],
  ['消化内科', '消化病区', '孙伟', '马丽'],
  ['心内科', '心内二病区', '郑华', '高峰'],
  ['呼吸内科', '呼吸病区', '罗敏', '谢军'],
  ['普外科', '日间病房', '唐宁'],
] as const;
/** By score, from 1 to 5. */
const REMARKS = [
  '按铃后等了很久。',
  '病房晚上太吵。',
  '希望食堂多几样清淡的菜。',
  '医生解释得很耐心。',
  '护士非常细心，谢谢！',
];

const ENROLMENTS = `INSERT OR IGNORE INTO follow_up_enrolments
    (id, plan_id, version_id, department, patient_ref, day, created_wall_ms, ends_wall_ms, changed_wall_ms)
  SELECT value ->> 'id', p.id, version_id, draft ->> 'department', value ->> 'id', value ->> 'day', value ->> 'wallMs', value ->> 'wallMs', value ->> 'wallMs'
  FROM json_each(?1), follow_up_plans p WHERE p.id = ?2`;
const CONTACTS = `INSERT OR IGNORE INTO follow_up_contacts
    (id, enrolment_id, day, state, step, channel, answer_count, sealed, opens_wall_ms, expires_wall_ms, changed_wall_ms)
  SELECT value ->> 'id', value ->> 'id', 0, iif(value ->> 'sealed' IS NULL, 'missed', 'answered'), 1, value ->> 'channel',
    json_array_length(value, '$.figures'), value ->> 'sealed', value ->> 'wallMs', value ->> 'wallMs', value ->> 'wallMs' FROM json_each(?)`;
const FIGURES = `INSERT OR IGNORE INTO programme_figures
  SELECT ?2, figure.value ->> 0, stay.value ->> 'wallMs', stay.value ->> 'id', figure.value ->> 1, figure.value ->> 1,
    stay.value ->> '$.rated[0]', stay.value ->> '$.rated[1]', stay.value ->> '$.rated[2]', NULL
  FROM json_each(?1) stay, json_each(stay.value, '$.figures') figure`;

export async function addSatisfaction(
  { store, dataKey, clock, timeZone }: DemoContext,
  planId: string,
  { questions }: Plan,
): Promise<void> {
  const rng = seededRng('satisfaction');
  const draw = (): number => Buffer.from(rng.bytes(2)).readUInt16BE() / 65_536;
  // The history starts with a month, because the results withhold a group that has few answers in one.
  const days = DAYS_MIN + Number(addDays(dayOf(clock.wallMs(), timeZone), -DAYS_MIN).slice(-2)) - 1;
  const stays = Array.from({ length: days * STAYS_PER_DAY }, (_, at) => {
    const daysAgo = 1 + Math.floor(at / STAYS_PER_DAY);
    const day = addDays(dayOf(clock.wallMs(), timeZone), -daysAgo);
    const stay = {
      id: `demo-stay-${String(at)}`,
      day,
      wallMs: periodOf([day, day], timeZone).from,
      channel: 'call',
      figures: [],
    };
    if (draw() > 0.62) return stay;
    const place = at % 17 === 7 ? WARDS.length - 1 : at % (WARDS.length - 1);
    const [department, ward, ...doctors] = WARDS[place] ?? WARDS[0];
    // The chance of each step down from 5. The hospital slowly improves.
    const risk = 0.12 + place * 0.05 + daysAgo / 500;
    const rate = (): number => Math.max(1, 5 - Math.floor(Math.log(1 - draw()) / Math.log(risk)));
    const ratings = questions
      .filter(({ kind }) => kind === 'rating')
      .map((question) => ({ question, value: rate() }));
    const remark = draw() < 0.02 ? REMARKS[(ratings[0]?.value ?? 1) - 1] : undefined;
    const answers = [
      ...ratings.map(({ question, value }) => ({ questionId: question.id, value: String(value) })),
      ...(remark === undefined ? [] : [{ questionId: 'remark', value: remark, level: 'normal' }]),
    ];
    return {
      ...stay,
      channel: draw() < 0.55 ? 'link' : 'call',
      sealed: dataKey.encrypt('follow_up_contacts.sealed', JSON.stringify(answers)),
      figures: ratings.map(({ question, value }) => [seriesOf({ questions }, question), value]),
      rated: [department, ward, doctors[at % doctors.length] ?? ''].map((name) => `${name}^${name}`),
    };
  });
  const json = JSON.stringify(stays);
  await store.write([
    [ENROLMENTS, json, planId],
    [CONTACTS, json],
    [FIGURES, json, planId],
    ["DELETE FROM programme_untallied WHERE contact_id LIKE 'demo-stay-%'"],
    ["DELETE FROM follow_up_checks WHERE key LIKE 'demo-stay-%'"],
  ]);
}
