import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const SPEECH_APPROVALS = {
  // A model receives what callers say, decides which emergencies are heard, and is parsed by native code.
  // Only the requester's node has the pack, so the approver's could not install it.
  speechPack: { ...settingRule('dataFlow', (pack) => `install the speech pack ${pack}`), isApplied: false },
} satisfies ApprovalRules;
