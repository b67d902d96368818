/** The fields of the setup wizard. Their names are those of the answers file (ops/init/answers.ts). */
import { Button, Checkbox, Col, Form, Input, InputNumber, Row, Select } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';

type Name = readonly (string | number)[];

function Field(props: {
  readonly name: Name;
  readonly label: string;
  readonly isRequired?: boolean;
  readonly hint?: string;
  /** The width in a grid of 24 columns. */
  readonly span?: number;
  readonly children?: ReactNode;
}): ReactNode {
  const { name, label, isRequired = false, hint, span = 12, children = <Input /> } = props;
  const t = useTexts();
  return (
    <Col xs={24} md={span}>
      <Form.Item
        name={[...name]}
        label={label}
        extra={hint}
        rules={[{ required: isRequired, message: t('login.needed') }]}
      >
        {children}
      </Form.Item>
    </Col>
  );
}

function Flag({ name, label }: { readonly name: Name; readonly label: string }): ReactNode {
  return (
    <Form.Item name={[...name]} valuePropName="checked">
      <Checkbox>{label}</Checkbox>
    </Form.Item>
  );
}

/** A secret and its repetition, because a typing mistake in it could not be corrected later. */
function Secret(props: {
  readonly name: Name;
  readonly label: string;
  readonly isRequired: boolean;
}): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance();
  const name = [...props.name];
  const validator = (_rule: unknown, value: unknown): Promise<void> =>
    (value ?? '') === (form.getFieldValue(name) ?? '')
      ? Promise.resolve()
      : Promise.reject(new Error(t('setup.differs')));
  return (
    <>
      <Field {...props}>
        <Input.Password autoComplete="new-password" />
      </Field>
      <Col xs={24} md={12}>
        <Form.Item
          name={['repeated', ...name]}
          label={t('setup.repeat')}
          dependencies={[name]}
          rules={[{ validator }]}
        >
          <Input.Password autoComplete="new-password" />
        </Form.Item>
      </Col>
    </>
  );
}

const LIST = <Select mode="tags" open={false} suffix={null} tokenSeparators={[' ', ',', '，']} />;

function Network(): ReactNode {
  const t = useTexts();
  return (
    <Row gutter={16}>
      <Field name={['address']} label={t('setup.address')} isRequired span={8} />
      <Field name={['subnet']} label={t('setup.subnet')} isRequired span={8} />
      <Field name={['gateway']} label={t('setup.gateway')} isRequired span={8} />
      <Field
        name={['serviceAddress']}
        label={t('setup.serviceAddress')}
        hint={t('setup.serviceAddressHint')}
      />
      <Field name={['publicAddress']} label={t('setup.publicAddress')} />
      <Field name={['hostName']} label={t('setup.hostName')} span={8} />
      <Field name={['timeServer']} label={t('setup.timeServer')} span={8} />
      <Field name={['timeZone']} label={t('setup.timeZone')} isRequired span={8} />
    </Row>
  );
}

function Departments(): ReactNode {
  const t = useTexts();
  return (
    <>
      <Row gutter={16}>
        <Field name={['countryCode']} label={t('setup.countryCode')} isRequired />
        <Field name={['areaCode']} label={t('setup.areaCode')} isRequired />
      </Row>
      <Form.List name="departments">
        {(rows, { add, remove }) => (
          <>
            {rows.map(({ key, name: row }) => (
              <Row key={key} gutter={16}>
                <Field name={[row, 'id']} label={t('setup.departmentId')} isRequired span={5} />
                <Field name={[row, 'names', 'zh']} label={t('setup.nameZh')} isRequired span={5} />
                <Field name={[row, 'names', 'en']} label={t('setup.nameEn')} isRequired span={5} />
                <Field name={[row, 'numbers']} label={t('setup.numbers')} isRequired span={9}>
                  {LIST}
                </Field>
                <Col>
                  <Flag name={[row, 'isEmergency']} label={t('setup.isEmergency')} />
                </Col>
                <Col>
                  <Flag name={[row, 'isRecorded']} label={t('setup.isRecorded')} />
                </Col>
                <Col>
                  <Button
                    disabled={rows.length === 1}
                    onClick={() => {
                      remove(row);
                    }}
                  >
                    {t('setup.removeDepartment')}
                  </Button>
                </Col>
              </Row>
            ))}
            <Button
              className="gap-below"
              onClick={() => {
                add();
              }}
            >
              {t('setup.addDepartment')}
            </Button>
          </>
        )}
      </Form.List>
    </>
  );
}

function Trunk(): ReactNode {
  const t = useTexts();
  const isUsed = Boolean(Form.useWatch(['trunk', 'host']));
  return (
    <Row gutter={16}>
      <Field name={['trunk', 'host']} label={t('setup.trunkHost')} />
      <Field name={['trunk', 'allowedSources']} label={t('setup.trunkSources')}>
        {LIST}
      </Field>
      <Field name={['trunk', 'callerId']} label={t('setup.callerId')} isRequired={isUsed} />
      <Field name={['trunk', 'transport']} label={t('setup.trunkTransport')} span={4}>
        <Select options={['udp', 'tcp', 'tls'].map((value) => ({ value, label: value.toUpperCase() }))} />
      </Field>
      <Field name={['trunk', 'port']} label={t('setup.trunkPort')} span={4}>
        <InputNumber min={1} max={65_535} />
      </Field>
      <Field name={['trunk', 'callsMax']} label={t('setup.callsMax')} span={4}>
        <InputNumber min={1} />
      </Field>
      <Field name={['trunk', 'user']} label={t('setup.trunkUser')} />
      <Field name={['trunk', 'password']} label={t('setup.trunkPassword')}>
        <Input.Password autoComplete="new-password" />
      </Field>
    </Row>
  );
}

function Administrator(): ReactNode {
  const t = useTexts();
  const isUsed = Boolean(Form.useWatch(['administrator', 'name']));
  return (
    <Row gutter={16}>
      <Field name={['administrator', 'name']} label={t('setup.name')} />
      <Field name={['administrator', 'displayName']} label={t('setup.displayName')} isRequired={isUsed} />
      <Secret name={['administrator', 'password']} label={t('setup.password')} isRequired={isUsed} />
    </Row>
  );
}

function Keys(): ReactNode {
  const t = useTexts();
  const isUsed = Form.useWatch((values: { keys?: { pin?: string; custodians?: string[] } }) =>
    [values.keys?.pin, ...(values.keys?.custodians ?? [])].some(Boolean),
  );
  return (
    <Row gutter={16}>
      {[0, 1].map((index) => (
        <Field
          key={index}
          name={['keys', 'custodians', index]}
          label={t('setup.custodian', { number: index + 1 })}
          isRequired={isUsed}
        />
      ))}
      <Secret name={['keys', 'pin']} label={t('setup.pin')} isRequired={isUsed} />
      <Col span={24}>
        <Flag name={['keys', 'isPinStored']} label={t('setup.isPinStored')} />
      </Col>
    </Row>
  );
}

/** `names` are the top-level answers of a step; the first step has all the others. */
export const STEPS = [
  { id: 'network', Fields: Network, names: [] },
  { id: 'departments', Fields: Departments, names: ['countryCode', 'areaCode', 'departments'] },
  { id: 'trunk', Fields: Trunk, names: ['trunk'] },
  { id: 'administrator', Fields: Administrator, names: ['administrator'] },
  { id: 'keys', Fields: Keys, names: ['keys'] },
] as const;
