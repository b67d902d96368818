import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';

export default function ContactSurvey({ contact: { contactId } }: ContactProps): ReactNode {
  const query = useApi('GET /api/contacts/:contactId/survey', { params: { contactId } });
  return (
    <QueryResult query={query}>
      {({ response }) =>
        response && (
          <>
            <Tag>{response.score} / 5</Tag> {response.comment}
          </>
        )
      }
    </QueryResult>
  );
}
