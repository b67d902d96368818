import { Select, type SelectProps } from 'antd';
import { fieldOf } from '#web-admin/ui/fields.tsx';

/** A list of names or addresses. */
export const ListField = fieldOf<SelectProps>((props) => (
  <Select mode="tags" open={false} suffix={null} tokenSeparators={[',', '，', ' ']} {...props} />
));
