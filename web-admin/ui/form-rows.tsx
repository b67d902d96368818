/** A list of form rows that the user can add to and remove from. */
import { DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { Button, Form } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from './i18n.tsx';
import type { TextKey } from './messages.ts';

export function FormRows(props: {
  readonly name: string | (string | number)[];
  readonly add: TextKey;
  readonly fresh: object;
  /**
   * Renders the fields of one row.
   * @param name The row's index in the list.
   */
  readonly children: (name: number) => ReactNode;
}): ReactNode {
  const t = useTexts();
  return (
    <Form.List name={props.name}>
      {(fields, { add, remove }) => (
        <>
          {fields.map(({ key, name }) => (
            <div key={key} className="form-row">
              {props.children(name)}
              <Button
                type="text"
                icon={<DeleteOutlined />}
                aria-label={t('common.delete')}
                onClick={() => {
                  remove(name);
                }}
              />
            </div>
          ))}
          <Button
            size="small"
            icon={<PlusOutlined />}
            className="gap-below"
            onClick={() => {
              add(props.fresh);
            }}
          >
            {t(props.add)}
          </Button>
        </>
      )}
    </Form.List>
  );
}
