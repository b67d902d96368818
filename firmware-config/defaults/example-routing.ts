/** Routing config of the lab's demo hospital. It adds departments and numbers to the starting configuration. */
import { planTopicRule, type TopicId } from '#cluster/rules/assistant/model/topics.js';
import { planDefaultOutbound } from '../schema/default-outbound.js';
import { EMERGENCY_RULE, FEVER_PHRASES, STARTING_KEYS } from './starting-config.js';

function topic(id: TopicId, departmentId: string, disposition: string) {
  return { ...planTopicRule(id), action: { kind: 'department', departmentId }, disposition };
}

export const exampleRouting = {
  version: 1,
  numberPlan: {
    countryCode: '86',
    areaCode: '10',
    nationalPrefix: '0',
    internationalPrefix: '00',
    shortDigitsMax: 5,
  },
  departments: [
    {
      id: 'emergency',
      names: { zh: '急诊', en: 'Emergency' },
      recording: { mode: 'always', retentionClass: 'emergency' },
    },
    {
      id: 'reception',
      names: { zh: '总机', en: 'Reception' },
      recording: { mode: 'always', retentionClass: 'outpatient' },
    },
    {
      id: 'appointments',
      names: { zh: '预约挂号', en: 'Appointments' },
      hours: { weekly: [{ days: [1, 2, 3, 4, 5, 6], from: '07:30', to: '18:00' }], exceptions: [] },
      closedTo: 'reception',
      recording: { mode: 'always', retentionClass: 'outpatient' },
    },
    {
      id: 'fever-clinic',
      names: { zh: '发热门诊', en: 'Fever clinic' },
      recording: { mode: 'onDemand', retentionClass: 'outpatient' },
    },
    {
      id: 'complaints',
      names: { zh: '投诉与建议', en: 'Complaints' },
      hours: { weekly: [{ days: [1, 2, 3, 4, 5], from: '08:30', to: '17:00' }], exceptions: [] },
      recording: { mode: 'never', retentionClass: 'outpatient' },
    },
    {
      id: 'pharmacy',
      names: { zh: '用药咨询', en: 'Pharmacy' },
      recording: { mode: 'always', retentionClass: 'outpatient' },
    },
    {
      id: 'gastroenterology',
      names: { zh: '消化内科', en: 'Gastroenterology' },
      recording: { mode: 'always', retentionClass: 'outpatient' },
    },
    {
      id: 'paediatrics',
      names: { zh: '儿科', en: 'Paediatrics' },
      recording: { mode: 'always', retentionClass: 'outpatient' },
    },
  ],
  numbers: [
    { id: 'emergency-line', number: '+861065129120', departmentId: 'emergency', isEmergency: true },
    { id: 'emergency-inside', number: '120', departmentId: 'emergency', isEmergency: true },
    { id: 'main-line', number: '+861065129000', departmentId: 'reception' },
    { id: 'appointment-line', number: '+861065129114', departmentId: 'appointments' },
    { id: 'complaint-line', number: '+861065129315', departmentId: 'complaints' },
    { id: 'self-service-line', number: '+861065129100', departmentId: 'reception', flowId: 'hospital' },
  ],
  dtmf: [
    ...STARTING_KEYS,
    { id: 'key-fever', key: '3', action: { kind: 'department', departmentId: 'fever-clinic' } },
  ],
  keywords: [
    EMERGENCY_RULE,
    {
      ...FEVER_PHRASES,
      action: { kind: 'department', departmentId: 'fever-clinic' },
      disposition: '4',
    },
    topic('complaint', 'complaints', '4'),
    topic('medication', 'pharmacy', '1'),
    topic('report', 'reception', '1'),
    topic('symptom', 'reception', '3'),
    topic('appointment', 'appointments', '2'),
    topic('operator', 'reception', '1'),
  ],
  outbound: planDefaultOutbound('86', ['main', 'backup']),
};
