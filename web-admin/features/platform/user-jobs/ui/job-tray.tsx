/** The progress of this tab's exports and other jobs, on top of every page and dialog. */
import { Button } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { cancelJobs, useRunningJobs } from '#web-admin/ui/running-jobs.ts';
import './job-tray.css';

export function JobTray(): ReactNode {
  const t = useTexts();
  const jobs = useRunningJobs();
  // A file must not arrive after a logout.
  useEffect(() => cancelJobs, []);
  if (jobs.length === 0) return null;
  const countText = (done: number, total: number | null): string =>
    t(total === null ? 'userJobs.count' : 'userJobs.countOf', {
      done,
      total: total ?? '',
    });
  return (
    <section className="job-tray" aria-label={t('userJobs.title')}>
      {jobs.map(({ id, title, done, total, cancel }) => (
        <div key={id} className="job">
          <b>{title}</b>
          <progress aria-label={title} {...(total !== null && { value: done, max: total })} />
          <span>{done === 0 ? t('userJobs.preparing') : countText(done, total)}</span>
          <Button size="small" onClick={cancel}>
            {t('userJobs.cancel')}
          </Button>
        </div>
      ))}
      <small>{t('userJobs.help')}</small>
    </section>
  );
}
