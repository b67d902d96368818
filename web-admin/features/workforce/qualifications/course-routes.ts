/** Routes for courses, quizzes and completion records. */
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { QUIZ_ATTEMPTS_PER_DAY } from '#firmware-config/schema/qualifications.js';
import type { Body } from '#web-admin/http/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { checkImpact, getAgent, refuseSelfApproval } from './access.js';
import type { CourseView } from './api.js';
import { qualificationErrors } from './errors.js';
import { VERIFIERS } from './model/roles.js';
import { readFacts, TOUCH } from './qualification-store.js';

export type CourseInput = Body<'PUT /api/courses/:courseId'>;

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

export function planAttempt(parts: RouteParts, attempt: Attempt): Statement {
  const { attemptId, agentId, courseId, wallMs, percent, isPassed, recordedBy } = attempt;
  return [
    ATTEMPT,
    nowOf(parts.clock),
    attemptId,
    agentId,
    courseId,
    wallMs,
    percent,
    Number(isPassed),
    recordedBy,
  ];
}

export async function findCourse(parts: RouteParts, courseId: string): Promise<CourseView | undefined> {
  const [row] = await parts.store.readLatest(['SELECT * FROM courses WHERE course_id = ?', courseId]);
  if (row === undefined) return undefined;
  return {
    title: String(row['title']),
    material: String(row['material']),
    ...(row['valid_days'] !== null && { validDays: Number(row['valid_days']) }),
    passPercent: Number(row['pass_percent']),
    isArchived: row['is_archived'] === 1,
    revision: Number(row['changed_wall_ms']),
    questions: JSON.parse(String(row['questions'])) as CourseView['questions'],
  };
}

async function getCourse(parts: RouteParts, courseId: string): Promise<CourseView> {
  const course = await findCourse(parts, courseId);
  if (course === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'course', id: courseId });
  return course;
}

async function saveCourse(
  parts: RouteParts,
  account: AccountRecord,
  courseId: string,
  course: CourseInput,
): Promise<void> {
  const index = course.questions.findIndex(({ options, answer }) => answer >= options.length);
  if (index >= 0)
    throw badField(
      `questions.${String(index)}.answer`,
      'there is no such option',
      'Choose one of the options.',
    );
  const { rules } = await readFacts(parts);
  const isRequired = rules.some(
    ({ departmentId, courseIds }) =>
      courseIds.includes(courseId) && parts.live.directory.departments.some(({ id }) => id === departmentId),
  );
  if (course.isArchived && isRequired)
    throw badField(
      'isArchived',
      'a queue requires the course',
      'Remove the course from every queue that requires it first.',
    );
  const barredAgents = await checkImpact(
    parts,
    ({ courses }) => ({ courses: [{ courseId, validDays: course.validDays ?? null }, ...courses] }),
    course.isConfirmed,
  );
  const revision = Math.max(nowOf(parts.clock), course.revision + 1);
  await parts.store.write([planCourse(courseId, course, revision)]);
  const [saved] = await parts.store.read([
    'SELECT changed_wall_ms FROM courses WHERE course_id = ?',
    courseId,
  ]);
  if (saved?.['changed_wall_ms'] !== revision) throw requestErrors.PANEL_CONFLICT({ what: 'the course' });
  parts.identity.audit(account.accountId, 'courseSaved', course.title, 'done', { barredAgents });
}

function addQuizRoute(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live } = parts;
  routes.add(
    'POST /api/courses/:courseId/attempts',
    async ({ params: { courseId }, body, session: { account } }) => {
      const agentId = findAgent(live.directory, account.name)?.id;
      if (agentId === undefined)
        throw requestErrors.PANEL_NOT_FOUND({ what: 'agent with the account', id: account.name });
      const { title, questions, passPercent, revision, isArchived } = await getCourse(parts, courseId);
      if (isArchived || questions.length === 0)
        throw requestErrors.PANEL_NOT_FOUND({ what: 'quiz', id: courseId });
      if (body.revision !== revision) throw requestErrors.PANEL_CONFLICT({ what: 'the course' });
      if (body.answers.length !== questions.length)
        throw badField('answers', 'the number of answers is wrong', 'Answer every question.');
      const correct = questions.filter(({ answer }, index) => answer === body.answers[index]).length;
      const percent = Math.floor((100 * correct) / questions.length);
      const result = { percent, isPassed: percent >= passPercent };
      const attemptId = identity.options.nextId();
      const recordedBy = account.accountId;
      await parts.store.write([
        planAttempt(parts, {
          ...result,
          attemptId,
          agentId,
          courseId,
          wallMs: nowOf(parts.clock),
          recordedBy,
        }),
      ]);
      const saved = await parts.store.read([
        'SELECT 1 AS found FROM course_attempts WHERE attempt_id = ?',
        attemptId,
      ]);
      if (saved.length === 0) throw qualificationErrors.QUIZ_ATTEMPTS_USED();
      identity.audit(recordedBy, 'quizSubmitted', agentId, 'done', {
        course: title,
        quizPercent: String(percent),
      });
      return result;
    },
  );
}

function addRecordRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, settings } = parts;
  routes.add('GET /api/qualifications/agents/:agentId/attempts', async ({ params, session: { account } }) => {
    const { agentId } = getAgent(parts, account, params.agentId);
    const sql =
      'SELECT * FROM course_attempts WHERE agent_id = ? ORDER BY wall_ms DESC, rowid DESC LIMIT 200';
    return (await parts.store.readLatest([sql, agentId])).map((row) => ({
      attemptId: String(row['attempt_id']),
      courseId: String(row['course_id']),
      wallMs: Number(row['wall_ms']),
      percent: row['percent'] === null ? null : Number(row['percent']),
      isPassed: row['is_passed'] === 1,
      recordedBy: identity.options.cache.nameOf(String(row['recorded_by'])),
    }));
  });
  routes.add(
    'POST /api/qualifications/agents/:agentId/attempts',
    async ({ params, body, session: { account } }) => {
      const { agentId, isOwn } = getAgent(parts, account, params.agentId);
      if (isOwn) throw refuseSelfApproval(parts, account, 'completionRecorded', agentId);
      const { courseId, completedOn } = body;
      const { title } = await getCourse(parts, courseId);
      const wallMs = endOfDay(completedOn, settings.zone) - DAY_MS / 2;
      if (wallMs - DAY_MS / 2 > nowOf(parts.clock))
        throw badField('completedOn', 'it is in the future', 'Enter today or an earlier date.');
      const attempt = {
        attemptId: identity.options.nextId(),
        agentId,
        courseId,
        recordedBy: account.accountId,
      };
      await parts.store.write([
        planAttempt(parts, {
          ...attempt,
          wallMs: Math.min(wallMs, nowOf(parts.clock)),
          percent: null,
          isPassed: true,
        }),
      ]);
      identity.audit(account.accountId, 'completionRecorded', agentId, 'done', {
        course: title,
        completedOn,
      });
      return { done: true };
    },
  );
  routes.add(
    'DELETE /api/qualifications/agents/:agentId/attempts/:attemptId',
    async ({ params, session: { account } }) => {
      const { attemptId } = params;
      const { agentId } = getAgent(parts, account, params.agentId);
      const find =
        'SELECT title FROM course_attempts JOIN courses USING (course_id) WHERE attempt_id = ? AND agent_id = ? AND percent IS NULL';
      const [row] = await parts.store.readLatest([find, attemptId, agentId]);
      if (row === undefined)
        throw requestErrors.PANEL_NOT_FOUND({ what: 'recorded completion', id: attemptId });
      await parts.store.write([
        [
          `UPDATE course_attempts SET is_passed = 0, ${TOUCH} WHERE attempt_id = ?2`,
          nowOf(parts.clock),
          attemptId,
        ],
      ]);
      identity.audit(account.accountId, 'completionWithdrawn', agentId, 'done', {
        course: String(row['title']),
      });
      return { done: true };
    },
  );
}

export function addCourseRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('GET /api/courses/:courseId', async ({ params, session: { account } }) => {
    const course = await getCourse(parts, params.courseId);
    if (VERIFIERS.some((role) => account.roles.includes(role))) return course;
    return { ...course, questions: course.questions.map(({ text, options }) => ({ text, options })) };
  });
  routes.add('PUT /api/courses/:courseId', async ({ params, body, session }) => {
    await saveCourse(parts, session.account, params.courseId, body);
    return { done: true };
  });
  addQuizRoute(routes, parts);
  addRecordRoutes(routes, parts);
}
