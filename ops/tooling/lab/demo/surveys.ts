/** Gives the demo hospital 90 days of survey responses. Their contact IDs start with `demo-`. */
import { lastDays, periodOf } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { seededRng } from '#cluster/base/rng.js';
import type { DemoContext } from './context.js';

const DAYS = 90;
const SURVEYS_PER_DAY = 48;
/** Each channel with its response rate. */
const CHANNELS = [
  ['call', 0.7],
  ['call', 0.7],
  ['chat', 0.55],
  ['sms', 0.3],
] as const;
/** By score, from 1 to 5. */
const COMMENTS = [
  '转接了三次，问题还是没解决。',
  '等了很久才接通。',
  '希望晚上也能改约。',
  '解释得很清楚。',
  '态度很好，谢谢！',
];

const INSERT = `INSERT OR IGNORE INTO survey_responses
  (contact_id, channel, department, agent, questionnaire_id, offered_wall_ms, answered_wall_ms, score, answers, sealed)
  SELECT value ->> 0, value ->> 1, value ->> 2, value ->> 3, 'standard', value ->> 4,
    iif(value ->> 5 IS NULL, NULL, value ->> 4), value ->> 5, value ->> 6, value ->> 7 FROM json_each(?)`;

export async function addDemoSurveys({
  store,
  dataKey,
  directory,
  timeZone,
  clock,
}: DemoContext): Promise<void> {
  const exists = "SELECT 1 FROM survey_responses WHERE contact_id = 'demo-1-0'";
  if ((await store.readOnce([exists])).length > 0) return;
  const staff = directory().agents.flatMap(({ id, departments }, rank) =>
    departments.filter((one) => one !== 'emergency').map((department) => ({ id, department, rank })),
  );
  const midnightMs = periodOf(lastDays(1, clock.wallMs(), timeZone), timeZone).from;
  const rng = seededRng('surveys');
  const draw = (): number => Buffer.from(rng.bytes(2)).readUInt16BE() / 65_536;
  const rows = Array.from({ length: DAYS * SURVEYS_PER_DAY }, (_, at) => {
    const [daysAgo, index] = [1 + Math.floor(at / SURVEYS_PER_DAY), at % SURVEYS_PER_DAY];
    const agent = staff[Math.floor(draw() * staff.length)];
    if (agent === undefined) throw new Error('the site has no agents');
    const [channel, responseRate] = CHANNELS[index % CHANNELS.length] ?? CHANNELS[0];
    const wallMs = Math.floor(midnightMs - daysAgo * DAY_MS + (8 + 10 * draw()) * HOUR_MS);
    const survey = [`demo-${String(daysAgo)}-${String(index)}`, channel, agent.department, agent.id, wallMs];
    if (draw() > responseRate) return survey;
    // The chance of each step down from 5. Agents differ, complaints are rated worse, and the service slowly improves.
    const risk =
      0.2 + (agent.rank % 5) * 0.05 + (agent.department === 'complaints' ? 0.2 : 0) + daysAgo / 1000;
    const score = Math.max(1, 5 - Math.floor(Math.log(1 - draw()) / Math.log(risk)));
    const answers = { overall: score, resolved: Number(draw() * 5.2 < score) };
    const comment = channel !== 'call' && daysAgo < 15 && draw() < 0.4 ? COMMENTS[score - 1] : undefined;
    const encrypted =
      comment && dataKey.encrypt('survey_responses.sealed', JSON.stringify({ phone: '', comment }));
    return [...survey, score, JSON.stringify(answers), encrypted];
  });
  await store.writeOnce([[INSERT, JSON.stringify(rows)]]);
}
