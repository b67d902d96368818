export { readContactLimit, saveContactLimit } from './contact-limit.js';
