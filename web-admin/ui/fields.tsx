/** Form fields. Each takes the props of `FieldProps` and passes all others to its Ant Design control. */
import {
  Checkbox,
  Col,
  Form,
  Input,
  InputNumber,
  Radio,
  Select,
  Switch,
  type FormItemProps,
  type GetProps,
  type InputNumberProps,
  type InputProps,
  type RadioGroupProps,
  type SelectProps,
  type SwitchProps,
} from 'antd';
import { useState, type ReactNode } from 'react';
import { findPlainPhone, isMistypedMobile } from '#cluster/base/written-phones.ts';
import { useTexts } from './i18n.tsx';

interface FieldProps extends Pick<FormItemProps, 'label' | 'extra'> {
  readonly name?: string | number | readonly (string | number)[] | undefined;
  readonly rules?: FormItemProps['rules'];
  readonly required?: boolean | undefined;
  /** Like `required`, but also rejects a text that consists of spaces. */
  readonly notBlank?: boolean | undefined;
  /** The width within a `Row`, in 24ths. */
  readonly span?: number | undefined;
}

type With<Props> = FieldProps & Omit<Props, keyof FieldProps>;

/** A field with any control as its child. */
export function Field(props: With<FormItemProps>): ReactNode {
  const { required = false, notBlank = false, rules = [], span, ...rest } = props;
  const t = useTexts();
  const presence = { required: true, message: t('login.needed'), ...(notBlank && { whitespace: true }) };
  const item = <Form.Item {...rest} rules={required || notBlank ? [presence, ...rules] : rules} />;
  return span === undefined ? item : <Col span={span}>{item}</Col>;
}

export function fieldOf<Props>(render: (control: Omit<With<Props>, keyof FieldProps>) => ReactNode) {
  return function ControlField(props: With<Props>): ReactNode {
    const { name, label, extra, rules, required, notBlank, span, ...control } = props;
    const field = { name, label, extra, rules, required, notBlank, span };
    return <Field {...field}>{render(control)}</Field>;
  };
}

/**
 * Gives the form the digits of a number such as (010) 6512-9700, and shows them once the user leaves the field. Any other text
 * goes to the server as it was typed.
 */
function PhoneInput({ value, onChange, ...props }: InputProps): ReactNode {
  const [typed, setTyped] = useState('');
  const read = (text: string): string => findPlainPhone(text) ?? text;
  return (
    <Input
      {...props}
      value={typed !== '' && read(typed) === value ? typed : value}
      onBlur={() => setTyped('')}
      onChange={(event) => {
        setTyped(event.target.value);
        onChange?.({ ...event, target: { value: read(event.target.value) } as HTMLInputElement });
      }}
    />
  );
}

const PlainField = fieldOf<InputProps>((props) => <Input {...props} />);
const PhoneField = fieldOf<InputProps>((props) => <PhoneInput {...props} />);

export function TextField(props: With<InputProps>): ReactNode {
  const t = useTexts();
  if (props.inputMode !== 'tel') return <PlainField {...props} />;
  const validator = (_: unknown, text: string | null = ''): Promise<void> =>
    isMistypedMobile(text ?? '') ? Promise.reject(new Error(t('common.mobileLength'))) : Promise.resolve();
  // The rule waits for the submission, because every mobile number is too short while it is being typed.
  return <PhoneField {...props} rules={[...(props.rules ?? []), { validator, validateTrigger: [] }]} />;
}

export const TextAreaField = fieldOf<GetProps<typeof Input.TextArea>>((props) => (
  <Input.TextArea {...props} />
));
export const IntegerField = fieldOf<InputNumberProps>((props) => <InputNumber precision={0} {...props} />);
export const SelectField = fieldOf<SelectProps>((props) => <Select {...props} />);
export const RadioField = fieldOf<RadioGroupProps>((props) => <Radio.Group {...props} />);
export const SwitchField = fieldOf<SwitchProps>((props) => <Switch {...props} />);

/** By default, the browser does not fill in the user's own password. */
export const PasswordField = fieldOf<InputProps>((props) => (
  <Input.Password autoComplete="new-password" {...props} />
));

/** A checkbox with its label beside it. */
export function CheckboxField({ label, ...field }: FieldProps & Pick<FormItemProps, 'preserve'>): ReactNode {
  return (
    <Field {...field} valuePropName="checked">
      <Checkbox>{label}</Checkbox>
    </Field>
  );
}
