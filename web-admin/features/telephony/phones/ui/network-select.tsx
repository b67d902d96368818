import { Select, type SelectProps } from 'antd';
import type { ReactNode } from 'react';

/** An input for a list of addresses and networks. */
export function NetworkSelect(props: SelectProps): ReactNode {
  return (
    <Select {...props} mode="tags" tokenSeparators={[',', ' ', ';']} suffix={null} notFoundContent={null} />
  );
}
