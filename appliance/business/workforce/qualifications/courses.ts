/** Courses, quizzes and completion records. */
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { Statement } from '#cluster/store/store-port.js';
import { QUIZ_ATTEMPTS_PER_DAY } from '#cluster/schema/qualifications.js';
import type { DataContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { getOwnAgent } from '../../base/model/directory-lookups.js';
import { checkImpact, getAgent, refuseSelfApproval, type QualificationContext } from './access.js';
import { qualificationErrors } from './errors.js';
import { VERIFIERS } from './model/roles.js';
import { readFacts, TOUCH } from './qualification-store.js';
import { CourseInput, type CourseView } from './schemas.js';
import { qualificationHints } from './model/hints.js';

interface Attempt {
  readonly attemptId: string;
  readonly agentId: string;
  readonly courseId: string;
  readonly wallMs: number;
  /** Null for a completion that is recorded by hand. */
  readonly percent: number | null;
  readonly isPassed: boolean;
  readonly recordedBy: string;
}

const SAVE = `INSERT INTO courses (changed_wall_ms, course_id, title, valid_days, pass_percent, is_archived, material, questions)
  VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT (course_id) DO UPDATE
  SET (changed_wall_ms, title, valid_days, pass_percent, is_archived, material, questions) = (?1, ?3, ?4, ?5, ?6, ?7, ?8)
  WHERE changed_wall_ms = ?9`;
/** One statement checks the limit and counts the attempt, so parallel requests gain nothing. */
const ATTEMPT = `INSERT INTO course_attempts (changed_wall_ms, attempt_id, agent_id, course_id, wall_ms, percent, is_passed, recorded_by)
  SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8 WHERE ?6 IS NULL OR ${String(QUIZ_ATTEMPTS_PER_DAY)} > (SELECT COUNT(*) FROM course_attempts
    WHERE agent_id = ?3 AND course_id = ?4 AND wall_ms > ?5 - ${String(DAY_MS)} AND percent IS NOT NULL AND NOT is_passed)
  ON CONFLICT DO NOTHING`;

/** The change time is the course's revision. */
export function planCourse(courseId: string, course: CourseInput, changedWallMs: number): Statement {
  const { title, validDays = null, passPercent, isArchived, material, questions, revision } = course;
  const content = [title, validDays, passPercent, Number(isArchived), material, JSON.stringify(questions)];
  return [SAVE, changedWallMs, courseId, ...content, revision];
}

export function planAttempt(attempt: Attempt, nowWallMs: number): Statement {
  const { attemptId, agentId, courseId, wallMs, percent, isPassed, recordedBy } = attempt;
  return [ATTEMPT, nowWallMs, attemptId, agentId, courseId, wallMs, percent, Number(isPassed), recordedBy];
}

export async function findCourse(context: DataContext, courseId: string): Promise<CourseView | undefined> {
  const [row] = await context.store.readLatest(['SELECT * FROM courses WHERE course_id = ?', courseId]);
  if (row === undefined) return undefined;
  return {
    title: row.title,
    material: row.material,
    ...(row.valid_days !== null && { validDays: row.valid_days }),
    passPercent: row.pass_percent,
    isArchived: row.is_archived === 1,
    revision: row.changed_wall_ms,
    questions: JSON.parse(row.questions) as CourseView['questions'],
  };
}

async function getCourse(context: DataContext, courseId: string): Promise<CourseView> {
  const course = await findCourse(context, courseId);
  if (course === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'course', id: courseId });
  return course;
}

/** Hides the answers from those who only take the quiz. */
export async function viewCourse(context: DataContext, { roles }: Actor, id: string): Promise<CourseView> {
  const course = await getCourse(context, id);
  if (VERIFIERS.some((role) => roles.includes(role))) return course;
  return { ...course, questions: course.questions.map(({ text, options }) => ({ text, options })) };
}

/** @returns The number of agents whom the change bars from a queue. */
export async function saveCourse(
  context: QualificationContext,
  courseId: string,
  course: CourseInput,
): Promise<string> {
  const index = course.questions.findIndex(({ options, answer }) => answer >= options.length);
  if (index >= 0)
    throw badField(
      `questions.${String(index)}.answer`,
      'there is no such option',
      qualificationHints.answer.en,
    );
  const { rules } = await readFacts(context);
  const isRequired = rules.some(
    ({ departmentId, courseIds }) =>
      courseIds.includes(courseId) && context.directory().departments.some(({ id }) => id === departmentId),
  );
  if (course.isArchived && isRequired)
    throw badField('isArchived', 'a queue requires the course', qualificationHints.courseInUse.en);
  const barredAgents = await checkImpact(
    context,
    ({ courses }) => ({ courses: [{ courseId, validDays: course.validDays ?? null }, ...courses] }),
    course.isConfirmed,
  );
  const revision = Math.max(nowOf(context.clock), course.revision + 1);
  await context.store.write([planCourse(courseId, course, revision)]);
  const saved = 'SELECT 1 AS found FROM courses WHERE course_id = ? AND changed_wall_ms = ?';
  if ((await context.store.read([saved, courseId, revision])).length === 0)
    throw requestErrors.PANEL_CONFLICT({ what: 'the course' });
  return barredAgents;
}

/** Marks the answers of the account's agent, and records the attempt. */
export async function submitQuiz(
  context: QualificationContext,
  { name, accountId: recordedBy }: Actor,
  courseId: string,
  quiz: { readonly revision: number; readonly answers: readonly number[] },
): Promise<Attempt & { readonly percent: number; readonly title: string }> {
  const { store, clock, directory, nextId } = context;
  const agentId = getOwnAgent(directory(), name).id;
  const { title, questions, passPercent, revision, isArchived } = await getCourse(context, courseId);
  if (isArchived || questions.length === 0)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'quiz', id: courseId });
  if (quiz.revision !== revision) throw requestErrors.PANEL_CONFLICT({ what: 'the course' });
  if (quiz.answers.length !== questions.length)
    throw badField('answers', 'the number of answers is wrong', qualificationHints.allAnswers.en);
  const correct = questions.filter(({ answer }, index) => answer === quiz.answers[index]).length;
  const percent = Math.floor((100 * correct) / questions.length);
  const isPassed = percent >= passPercent;
  const wallMs = nowOf(clock);
  const attempt = { attemptId: nextId(), agentId, courseId, wallMs, percent, isPassed, recordedBy };
  await store.write([planAttempt(attempt, wallMs)]);
  const saved = 'SELECT 1 AS found FROM course_attempts WHERE attempt_id = ?';
  if ((await store.read([saved, attempt.attemptId])).length === 0)
    throw qualificationErrors.QUIZ_ATTEMPTS_USED();
  return { ...attempt, title };
}

export async function listAttempts(context: QualificationContext, actor: Actor, agentId: string) {
  const { store, accounts } = context;
  getAgent(context, actor, agentId);
  const sql = `SELECT attempt_id AS attemptId, course_id AS courseId, wall_ms AS wallMs, percent, is_passed AS isPassed,
    recorded_by AS recordedBy FROM course_attempts WHERE agent_id = ? ORDER BY wall_ms DESC, rowid DESC LIMIT 200`;
  const rows = await store.readLatest([sql, agentId]);
  return rows.map((row) => ({
    ...row,
    isPassed: row.isPassed === 1,
    recordedBy: accounts.nameOf(row.recordedBy),
  }));
}

/** Records a course that was completed elsewhere, and returns its title. */
export async function recordCompletion(
  context: QualificationContext,
  actor: Actor,
  { agentId, courseId, completedOn }: Record<'agentId' | 'courseId' | 'completedOn', string>,
): Promise<string> {
  const { store, clock, timeZone, nextId } = context;
  if (getAgent(context, actor, agentId).isOwn)
    throw refuseSelfApproval(context, actor, 'completionRecorded', agentId);
  const { title } = await getCourse(context, courseId);
  const midnightWallMs = endOfDay(completedOn, timeZone) - DAY_MS;
  if (midnightWallMs > nowOf(clock))
    throw badField('completedOn', 'it is in the future', qualificationHints.notInFuture.en);
  const wallMs = Math.min(midnightWallMs + DAY_MS / 2, nowOf(clock));
  const attempt = { attemptId: nextId(), agentId, courseId, wallMs, recordedBy: actor.accountId };
  await store.write([planAttempt({ ...attempt, percent: null, isPassed: true }, nowOf(clock))]);
  return title;
}

/** Withdraws a completion that was recorded by hand, and returns the title of its course. */
export async function withdrawCompletion(
  context: QualificationContext,
  actor: Actor,
  { agentId, attemptId }: Pick<Attempt, 'agentId' | 'attemptId'>,
): Promise<string> {
  getAgent(context, actor, agentId);
  const find =
    'SELECT title FROM course_attempts JOIN courses USING (course_id) WHERE attempt_id = ? AND agent_id = ? AND percent IS NULL';
  const [row] = await context.store.readLatest([find, attemptId, agentId]);
  if (row === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'recorded completion', id: attemptId });
  const sql = `UPDATE course_attempts SET is_passed = 0, ${TOUCH} WHERE attempt_id = ?2`;
  await context.store.write([[sql, nowOf(context.clock), attemptId]]);
  return row.title;
}
