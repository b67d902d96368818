/** The fields of the setup wizard. Their names are those of the answers file (ops/init/answers.ts). */
import { Button, Col, Form, Input, InputNumber, Row, Select } from 'antd';
import type { ReactNode } from 'react';
import { CheckboxField, Field } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';

type Name = readonly (string | number)[];

function SetupField(props: {
  readonly name: Name;
  readonly label: string;
  readonly isRequired?: boolean;
  readonly hint?: string;
  /** The width in a grid of 24 columns. */
  readonly span?: number;
  readonly children?: ReactNode;
}): ReactNode {
  const { name, label, isRequired = false, hint, span = 12, children = <Input /> } = props;
  return (
    <Col xs={24} md={span}>
      <Field name={[...name]} label={label} extra={hint} required={isRequired}>
        {children}
      </Field>
    </Col>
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
      <SetupField {...props}>
        <Input.Password autoComplete="new-password" />
      </SetupField>
      <Col xs={24} md={12}>
        <Field
          name={['repeated', ...name]}
          label={t('setup.repeat')}
          dependencies={[name]}
          rules={[{ validator }]}
        >
          <Input.Password autoComplete="new-password" />
        </Field>
      </Col>
    </>
  );
}

const LIST = <Select mode="tags" open={false} suffix={null} tokenSeparators={[' ', ',', '，']} />;

function Network(): ReactNode {
  const t = useTexts();
  return (
    <Row gutter={16}>
      <SetupField name={['address']} label={t('setup.address')} isRequired span={8} />
      <SetupField name={['subnet']} label={t('setup.subnet')} isRequired span={8} />
      <SetupField name={['gateway']} label={t('setup.gateway')} isRequired span={8} />
      <SetupField
        name={['serviceAddress']}
        label={t('setup.serviceAddress')}
        hint={t('setup.serviceAddressHint')}
      />
      <SetupField name={['publicAddress']} label={t('setup.publicAddress')} />
      <SetupField
        name={['phoneNetworks']}
        label={t('setup.phoneNetworks')}
        hint={t('setup.phoneNetworksHint')}
        span={24}
      >
        {LIST}
      </SetupField>
      <SetupField name={['hostName']} label={t('setup.hostName')} span={8} />
      <SetupField name={['timeServer']} label={t('setup.timeServer')} span={8} />
      <SetupField name={['timeZone']} label={t('setup.timeZone')} isRequired span={8} />
    </Row>
  );
}

function Departments(): ReactNode {
  const t = useTexts();
  return (
    <>
      <Row gutter={16}>
        <SetupField name={['countryCode']} label={t('setup.countryCode')} isRequired />
        <SetupField name={['areaCode']} label={t('setup.areaCode')} isRequired />
      </Row>
      <Form.List name="departments">
        {(rows, { add, remove }) => (
          <>
            {rows.map(({ key, name: row }) => (
              <Row key={key} gutter={16}>
                <SetupField name={[row, 'id']} label={t('setup.departmentId')} isRequired span={5} />
                <SetupField name={[row, 'names', 'zh']} label={t('setup.nameZh')} isRequired span={5} />
                <SetupField name={[row, 'names', 'en']} label={t('setup.nameEn')} isRequired span={5} />
                <SetupField name={[row, 'numbers']} label={t('setup.numbers')} isRequired span={9}>
                  {LIST}
                </SetupField>
                <Col>
                  <CheckboxField name={[row, 'isEmergency']} label={t('common.emergency')} />
                </Col>
                <Col>
                  <CheckboxField name={[row, 'isRecorded']} label={t('setup.isRecorded')} />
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
      <SetupField name={['trunk', 'host']} label={t('setup.trunkHost')} />
      <SetupField name={['trunk', 'allowedSources']} label={t('setup.trunkSources')}>
        {LIST}
      </SetupField>
      <SetupField name={['trunk', 'mediaNetworks']} label={t('setup.trunkMedia')} span={24}>
        {LIST}
      </SetupField>
      <SetupField name={['trunk', 'callerId']} label={t('setup.callerId')} isRequired={isUsed} />
      <SetupField name={['trunk', 'transport']} label={t('setup.trunkTransport')} span={4}>
        <Select options={['udp', 'tcp', 'tls'].map((value) => ({ value, label: value.toUpperCase() }))} />
      </SetupField>
      <SetupField name={['trunk', 'port']} label={t('setup.trunkPort')} span={4}>
        <InputNumber min={1} max={65_535} />
      </SetupField>
      <SetupField name={['trunk', 'callsMax']} label={t('setup.callsMax')} span={4}>
        <InputNumber min={1} />
      </SetupField>
      <SetupField name={['trunk', 'user']} label={t('setup.trunkUser')} />
      <SetupField name={['trunk', 'password']} label={t('setup.trunkPassword')}>
        <Input.Password autoComplete="new-password" />
      </SetupField>
      <Col span={24}>
        <Notice type="info" title={t('setup.externalNumber')} />
      </Col>
    </Row>
  );
}

function Administrator(): ReactNode {
  const t = useTexts();
  const isUsed = Boolean(Form.useWatch(['administrator', 'name']));
  return (
    <Row gutter={16}>
      <SetupField name={['administrator', 'name']} label={t('setup.name')} />
      <SetupField
        name={['administrator', 'displayName']}
        label={t('setup.displayName')}
        isRequired={isUsed}
      />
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
        <SetupField
          key={index}
          name={['keys', 'custodians', index]}
          label={t('setup.custodian', { number: index + 1 })}
          isRequired={isUsed}
        />
      ))}
      <Secret name={['keys', 'pin']} label={t('setup.pin')} isRequired={isUsed} />
      <CheckboxField span={24} name={['keys', 'isPinStored']} label={t('setup.isPinStored')} />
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
