/** The service of quality reviews. */
export { planChange, planSample } from './review-store.js';
export {
  listOwnPending,
  readForm,
  readScores,
  sampleCalls,
  saveForm,
  scoreReview,
  skipReview,
  viewReview,
} from './reviews.js';
