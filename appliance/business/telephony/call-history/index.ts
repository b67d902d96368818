export { findVisibleCall, findVisibleCalls, type HistorySources } from './call-history.js';
