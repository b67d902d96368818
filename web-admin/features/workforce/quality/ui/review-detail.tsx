/** One review: the recording and the scoring form for its reviewer, and the result for everyone else. */
import { App, Button, Card, Input, Radio, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import type { ReviewView } from '#appliance/business/workforce/quality/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { durationText } from '#web-admin/ui/clock.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { RecordingAccess } from '../../../recording/recordings/ui/recording-detail.tsx';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import {
  RATINGS,
  scoreOf,
  type Criterion,
  type Rating,
} from '#appliance/business/workforce/quality/model/review-form.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { Score } from './parts.tsx';

type Row = Criterion & { readonly at: number };

function Sheet({ review }: { readonly review: ReviewView }): ReactNode {
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const [, navigate] = useLocation();
  const { callId, criteria, passMark, revision, mayScore } = review;
  const [ratings, setRatings] = useState<readonly (Rating | undefined)[]>(() =>
    criteria.map((_, at) => review.ratings[at]),
  );
  const [comment, setComment] = useState(review.comment);
  const { isBusy, notice, send } = useSubmission();
  const score = scoreOf(review, ratings) ?? null;
  const save = (): void =>
    send(
      () =>
        callApi('POST /api/quality/reviews/:callId', {
          params: { callId },
          body: { ratings: ratings.filter((one) => one !== undefined), comment, revision },
        }),
      () => {
        void message.success(t('quality.saved'));
        navigate('/quality');
      },
    );
  const columns: Column<Row>[] = [
    column(t('quality.criterion'), ({ names, isCritical }) => (
      <>
        {names[language]} {isCritical ? <Tag color="red">{t('quality.critical')}</Tag> : null}
      </>
    )),
    column(t('quality.weight'), 'weight'),
    column(t('quality.rating'), ({ at, names }) => {
      const rating = ratings[at];
      if (!mayScore) return rating === undefined ? '–' : t(`rating.${rating}`);
      return (
        <Radio.Group
          name={`rating-${String(at)}`}
          aria-label={names[language]}
          value={rating}
          options={codeOptions(t, 'rating', RATINGS)}
          onChange={({ target }) => setRatings(ratings.with(at, target.value as Rating))}
        />
      );
    }),
  ];
  return (
    <div className="quality-sheet">
      <DataTable rowKey="at" columns={columns} rows={criteria.map((one, at) => ({ ...one, at }))} />
      <Card
        size="small"
        title={t('quality.score')}
        extra={
          <output>
            <Score score={score} passMark={passMark} />
          </output>
        }
      >
        {mayScore ? (
          <>
            <Input.TextArea
              rows={5}
              maxLength={2000}
              aria-label={t('quality.comment')}
              placeholder={t('quality.comment')}
              value={comment}
              onChange={({ target }) => setComment(target.value)}
            />
            <p className="hint">{t('quality.scoreHelp')}</p>
            <div className="footer-notice">{notice}</div>
            <Button type="primary" disabled={score === null} loading={isBusy} onClick={save}>
              {t('quality.submit')}
            </Button>
          </>
        ) : (
          <>
            <p className="typed-text">{comment}</p>
            <p className="hint">{t('quality.scoreHelp')}</p>
          </>
        )}
      </Card>
    </div>
  );
}

export function ReviewDetail({ callId }: { readonly callId: string }): ReactNode {
  const { t, agent, department, dateTime } = useTranslator();
  const { account } = useSite();
  const query = useApi('GET /api/quality/reviews/:callId', { params: { callId } });
  return (
    <>
      <PageHead title={t('nav.quality')}>
        <a href="#/quality">{t('quality.back')}</a>
      </PageHead>
      <QueryResult query={query}>
        {(review) => (
          <>
            <p>
              <b>{agent(review.agentId)}</b> · {department(review.departmentId)} ·{' '}
              <ContactLink contactId={callId}>{dateTime(review.callWallMs)}</ContactLink> ·{' '}
              {durationText(review.talkedMs)} ·{' '}
              {t('quality.reviewedBy', { name: review.reviewer, passMark: review.passMark })}
            </p>
            {supervises(account, [review.departmentId]) ? <RecordingAccess callId={callId} /> : null}
            <Sheet review={review} />
          </>
        )}
      </QueryResult>
    </>
  );
}
