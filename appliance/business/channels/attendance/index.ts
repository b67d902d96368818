export { planSaveAttendance, readAttendance } from './attendance.js';
