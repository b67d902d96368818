/** Chinese translations of the validation hints that no other feature has. */
export const CLINIC_FIXES = {
  'Choose a session that has not ended.': '请选择尚未结束的门诊。',
  'Choose a session that is not cancelled yet.': '该时段已发布停诊通知，请选择其他时段。',
  'List the patients again, because the HIS has changed their appointments.':
    'HIS 中的预约已变更，请重新查看患者名单。',
  'Select the patients of the doctor whose session is cancelled.': '请勾选停诊医生的患者。',
  'Use the page Clinic cancellations, whose notices cannot be edited.':
    '请使用“停诊通知”页面；已发布的停诊通知不能修改。',
};
