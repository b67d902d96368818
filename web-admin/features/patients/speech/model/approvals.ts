import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const SPEECH_APPROVALS = {
  // A model receives what callers say, decides which emergencies are heard, and is parsed by native code.
  speechPack: settingRule('dataFlow', (pack) => `install the speech pack ${pack}`),
} satisfies ApprovalRules;
