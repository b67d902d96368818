/** An agreement's terms in plain words, beside the Cedar policies that enforce them. */
import { Col, Row } from 'antd';
import type { ReactNode } from 'react';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import type { Terms } from '#appliance/business/governance/sharing/model/terms.ts';

export function TermsView(props: {
  readonly partnerName: string;
  readonly terms: Terms;
  readonly policy: string;
}): ReactNode {
  const { partnerName, terms, policy } = props;
  const { t, language } = useI18n();
  const list = (words: readonly string[]): string => words.join(language === 'zh' ? '；' : '; ');
  const { data, purposes, consentMethods, firstDay, lastDay, condition } = terms;
  return (
    <Row gutter={24}>
      <Col xs={24} lg={11}>
        <h2 className="form-heading">{t('sharing.inWords')}</h2>
        <ul>
          <li>
            {t('sharingTerm.data', { partnerName, data: list(data.map((one) => t(`sharingData.${one}`))) })}
          </li>
          <li>
            {t('sharingTerm.purpose', { purposes: list(purposes.map((one) => t(`purposeOfUse.${one}`))) })}
          </li>
          <li>{t('sharingTerm.period', { firstDay, lastDay })}</li>
          <li>
            {t('sharingTerm.consent', {
              methods: list(consentMethods.map((one) => t(`sharingMethod.${one}`))),
            })}
          </li>
          {data.includes('recordings') && <li>{t('sharingTerm.recordings')}</li>}
          {condition !== '' && <li>{t('sharingTerm.condition', { condition })}</li>}
          <li>{t('sharingTerm.audit')}</li>
        </ul>
      </Col>
      <Col xs={24} lg={13}>
        <h2 className="form-heading">{t('sharing.policy')}</h2>
        <pre className="sample message-text sharing-policy" tabIndex={0}>
          {policy}
        </pre>
      </Col>
    </Row>
  );
}
