import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

export default function ContactSurvey({ contact: { contactId } }: ContactProps): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/contacts/:contactId/survey', { params: { contactId } });
  return (
    <QueryResult query={query}>
      {({ response }) =>
        response === null ? (
          <span className="hint">{t('surveys.notRated')}</span>
        ) : (
          <>
            <Tag>{response.score} / 5</Tag> {response.comment}
          </>
        )
      }
    </QueryResult>
  );
}
