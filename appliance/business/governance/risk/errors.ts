/** Error catalogue of the fraud and risk rules. The errors of a pack file are in cluster/rules/risk. */
import { defineErrors } from '#cluster/base/errors.js';

export const riskErrors = defineErrors({
  RISK_BAD_CSV: {
    message: 'the file has {count} problem(s), so nothing was imported',
    action: 'Correct the listed lines and import the file again.',
    retryable: false,
  },
  RISK_LISTS_FULL: {
    message: 'the lists may hold {count} numbers in all, so nothing was added',
    action: 'Remove numbers, or replace them with prefixes.',
    retryable: false,
  },
  RISK_PACK_OLD: {
    message: 'the rule pack is not newer than version {version}',
    action: 'Ask the publisher for a pack with a higher version. To return to an earlier pack, roll back.',
    retryable: false,
  },
  RISK_PACK_STATE: {
    message: 'the rule pack is not at that step',
    action: 'Reload the page. A pack is tried on history, then runs in shadow mode, and is then approved.',
    retryable: false,
  },
  RISK_SECOND_PERSON: {
    message: 'a user cannot approve a pack that they have uploaded or put into shadow mode',
    action: 'Ask another member of operations, a duty manager or a compliance officer.',
    retryable: false,
  },
  RISK_FEED_UNAVAILABLE: {
    message: 'cannot download the rule pack: {problem}',
    action: 'Check the address of the feed, or upload the pack. The active pack has not changed.',
    retryable: true,
  },
});
