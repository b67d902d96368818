/** The editor of the canned replies. */
import { DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, useSite } from '#web-admin/ui/site-context.ts';
import { supervises } from '#web-admin/auth/model/supervised.ts';
import type { CannedReply, CannedSet } from '../api.ts';
import { CANNED_REPLIES_MAX, REPLY_LENGTH_MAX } from '../model/limits.ts';

function ReplyRows(): ReactNode {
  const t = useTexts();
  const rules = [{ required: true, whitespace: true, message: t('login.needed') }];
  return (
    <Form.List name="replies">
      {(fields, { add, remove }) => (
        <>
          {fields.map(({ key, name }) => (
            <div key={key} className="canned-row">
              <Form.Item name={[name, 'title']} rules={rules}>
                <Input aria-label={t('canned.name')} placeholder={t('canned.name')} maxLength={30} />
              </Form.Item>
              <Form.Item name={[name, 'text']} rules={rules}>
                <Input.TextArea
                  aria-label={t('canned.text')}
                  placeholder={t('canned.text')}
                  maxLength={REPLY_LENGTH_MAX}
                  rows={2}
                />
              </Form.Item>
              <Button
                aria-label={t('canned.remove')}
                icon={<DeleteOutlined />}
                onClick={() => remove(name)}
              />
            </div>
          ))}
          <Button
            icon={<PlusOutlined aria-hidden />}
            disabled={fields.length >= CANNED_REPLIES_MAX}
            onClick={() => add()}
          >
            {t('canned.add')}
          </Button>
        </>
      )}
    </Form.List>
  );
}

export function CannedReplies(): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const [edited, setEdited] = useState<CannedSet>();
  const query = useQuery({ queryKey: ['cannedReplies'], queryFn: () => callApi('GET /api/canned-replies') });
  const titleOf = ({ departmentId }: CannedSet): string =>
    departmentId === '' ? t('canned.hospital') : departmentName(directory, departmentId, language);
  const mayEdit = ({ departmentId }: CannedSet): boolean => supervises(account, [departmentId]);
  const renderSet = (set: CannedSet): ReactNode => (
    <Card
      key={set.departmentId}
      size="small"
      className="gap-below"
      title={titleOf(set)}
      extra={
        mayEdit(set) ? (
          <Button
            size="small"
            aria-label={`${t('canned.edit')} ${titleOf(set)}`}
            onClick={() => setEdited(set)}
          >
            {t('canned.edit')}
          </Button>
        ) : (
          <span className="hint">{t('canned.dutyManagerOnly')}</span>
        )
      }
    >
      {set.replies.length === 0 ? <span className="hint">{t('canned.none')}</span> : null}
      {set.replies.map(({ title, text }, index) => (
        <div key={`${String(index)} ${title}`} className="canned-row">
          <b>{title}</b>
          <span>{text}</span>
        </div>
      ))}
    </Card>
  );
  return (
    <QueryResult query={query}>
      {({ sets }) => (
        <>
          <p className="hint">{t('canned.help')}</p>
          {sets.filter((set) => set.departmentId === '' || mayEdit(set)).map(renderSet)}
          {edited === undefined ? null : (
            <FormFrame<{ replies: CannedReply[] }>
              title={titleOf(edited)}
              width={760}
              initial={{ replies: [...edited.replies] }}
              send={({ replies }) =>
                callApi('PUT /api/canned-replies', { body: { ...edited, replies } }).finally(
                  () => void query.refetch(),
                )
              }
              close={() => setEdited(undefined)}
            >
              <ReplyRows />
            </FormFrame>
          )}
        </>
      )}
    </QueryResult>
  );
}
