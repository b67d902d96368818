import { Typography } from 'antd';
import type { ReactNode } from 'react';
import { shortenIds } from '#cluster/base/formats.ts';

/** For something that has no name, such as a call. Shows the end of its ID, and copies all of it for a search. */
export function ShortId({ id }: { readonly id: string }): ReactNode {
  const shown = shortenIds(id);
  return (
    <Typography.Text title={id} copyable={shown !== id && { text: id }}>
      {shown}
    </Typography.Text>
  );
}
