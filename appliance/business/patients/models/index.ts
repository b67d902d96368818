/** The hospital's own language model and voice (docs/administrator/speech.md). */
export { HospitalModels } from './hospital-models.js';
export {
  findNewModelDestination,
  loadModelSettings,
  readModelSettings,
  saveModelSettings,
} from './model-settings.js';
