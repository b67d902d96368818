/** Dialogs for taking, editing and recording a course. */
import { Alert, Button, Form, Input, Modal } from 'antd';
import { useState, type ReactNode } from 'react';
import type { CourseView } from '#appliance/business/workforce/qualifications/schemas.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import {
  CheckboxField,
  Field,
  IntegerField,
  RadioField,
  TextAreaField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { ConfirmField, useChange } from './parts.tsx';
import { DateField } from '#web-admin/ui/date-fields.tsx';

interface DialogProps {
  readonly courseId: string;
  readonly close: () => void;
}

type CourseProps = DialogProps & { readonly course: CourseView };

/** Options are edited one per line, and the answer counts from 1. */
interface CourseValues extends Pick<CourseView, 'title' | 'material' | 'passPercent' | 'isArchived'> {
  readonly validDays: number | null;
  readonly questions: { readonly text: string; readonly options: string; readonly answer: number }[];
  readonly isConfirmed: boolean;
}

export const NEW_COURSE: CourseView = {
  title: '',
  material: '',
  validDays: 365,
  passPercent: 80,
  isArchived: false,
  revision: 0,
  questions: [],
};

/** Loads a course once, so that the revision which is sent back is the one that the user has seen. */
export function WithCourse(props: {
  readonly courseId: string;
  readonly children: (course: CourseView) => ReactNode;
}): ReactNode {
  const { courseId, children } = props;
  const query = useApi('GET /api/courses/:courseId', { params: { courseId } });
  return <QueryResult query={query}>{children}</QueryResult>;
}

export function QuizDialog({ courseId, course, close }: CourseProps): ReactNode {
  const { title, material, questions, revision, passPercent } = course;
  const t = useTexts();
  const change = useChange();
  const [form] = Form.useForm<{ answers: number[] }>();
  const { isBusy, notice, send } = useSubmission({ form });
  const [result, setResult] = useState<{ readonly percent: number; readonly isPassed: boolean }>();
  const submit = ({ answers }: { answers: number[] }): void => {
    setResult(undefined);
    const body = { revision, answers };
    send(
      () => change(callApi('POST /api/courses/:courseId/attempts', { params: { courseId }, body })),
      setResult,
    );
  };
  const isDone = questions.length === 0 || result?.isPassed === true;
  const footer = (
    <Button type="primary" loading={isBusy} onClick={isDone ? close : () => form.submit()}>
      {t(isDone ? 'course.close' : 'course.submit')}
    </Button>
  );
  return (
    <Modal open title={title} width={720} mask={{ closable: false }} footer={footer} onCancel={close}>
      <p className="typed-text">{material}</p>
      <p className="hint">
        {questions.length === 0 ? t('course.noQuiz') : t('course.quizHelp', { percent: passPercent })}
      </p>
      <Form form={form} layout="vertical" requiredMark={false} onFinish={submit}>
        {questions.map(({ text, options }, index) => (
          <RadioField
            key={index}
            name={['answers', index]}
            label={`${String(index + 1)}. ${text}`}
            rules={[{ required: true, message: t('course.unanswered') }]}
            vertical
            aria-label={text}
            options={options.map((label, value) => ({ label, value }))}
          />
        ))}
      </Form>
      {result === undefined ? null : (
        <Alert
          showIcon
          type={result.isPassed ? 'success' : 'warning'}
          title={t(result.isPassed ? 'course.passed' : 'course.failed', { percent: result.percent })}
        />
      )}
      {notice}
    </Modal>
  );
}

export function CourseEditor({ courseId, course, close }: CourseProps): ReactNode {
  const t = useTexts();
  const change = useChange();
  const { revision, ...content } = course;
  const initial = {
    ...content,
    validDays: content.validDays ?? null,
    questions: content.questions.map(({ text, options, answer = 0 }) => ({
      text,
      options: options.join('\n'),
      answer: answer + 1,
    })),
    isConfirmed: false,
  };
  const send = ({ validDays, questions, ...values }: CourseValues): Promise<unknown> => {
    const body = {
      ...values,
      ...(validDays !== null && { validDays }),
      questions: questions.map(({ text, options, answer }) => ({
        text,
        options: options.split('\n').filter((line) => line.trim() !== ''),
        answer: answer - 1,
      })),
      revision,
    };
    return change(callApi('PUT /api/courses/:courseId', { params: { courseId }, body }));
  };
  return (
    <FormFrame<CourseValues>
      title={t(revision === 0 ? 'course.add' : 'course.edit')}
      width={860}
      initial={initial}
      send={send}
      close={close}
    >
      <TextField name="title" label={t('course.title')} maxLength={120} />
      <TextAreaField name="material" label={t('course.material')} rows={4} maxLength={20_000} />
      <div className="form-row">
        <IntegerField
          name="validDays"
          label={t('course.validDays')}
          extra={t('course.validDaysHelp')}
          min={1}
        />
        <IntegerField name="passPercent" label={t('course.passPercent')} min={1} max={100} />
      </div>
      <p className="hint">{t('course.questionsHelp')}</p>
      <FormRows name="questions" add="course.addQuestion" fresh={{ text: '', options: '', answer: 1 }}>
        {(row) => (
          <>
            <Field name={[row, 'text']} label={t('course.question')} className="form-days">
              <Input.TextArea rows={3} maxLength={500} />
            </Field>
            <Field name={[row, 'options']} label={t('course.options')} className="form-days">
              <Input.TextArea rows={3} />
            </Field>
            <IntegerField name={[row, 'answer']} label={t('course.answer')} min={1} max={6} />
          </>
        )}
      </FormRows>
      <div hidden={revision === 0}>
        <CheckboxField name="isArchived" label={t('course.archive')} />
        <ConfirmField />
      </div>
    </FormFrame>
  );
}

export function CompletionDialog(props: DialogProps & { readonly agentId: string }): ReactNode {
  const { agentId, courseId, close } = props;
  const t = useTexts();
  const { settings } = useSite();
  const change = useChange();
  return (
    <FormFrame<{ completedOn: string }>
      title={t('course.record')}
      initial={{ completedOn: dayOf(nodeNowMs(), settings.zone) }}
      send={({ completedOn }) =>
        change(
          callApi('POST /api/qualifications/agents/:agentId/attempts', {
            params: { agentId },
            body: { courseId, completedOn },
          }),
        )
      }
      close={close}
    >
      <DateField name="completedOn" label={t('course.completedOn')} />
    </FormFrame>
  );
}
