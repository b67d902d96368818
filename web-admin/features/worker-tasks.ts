/**
 * The computations that run in the panel's worker threads (docs/developer/panel-speed.md). Each takes and returns plain
 * data, and is loaded on first use, so that a thread starts quickly.
 */
const loadPlanning = () => import('#appliance/business/workforce/staffing/model/plan-week.js');

export const WORKER_TASKS = {
  sheets: async () => (await import('#web-admin/jobs/write-sheets.js')).writeSheets,
  readTables: async () => (await import('#cluster/tabular/read-tables.js')).readTables,
  operationPdf: async () => (await import('./platform/operations/report-pdf.js')).renderPdf,
  reportPdf: async () => (await import('./workforce/reports/write-pdf.js')).writePdf,
  accessReport: async () => (await import('./governance/access-report/render-report.js')).renderReport,
  compliancePdf: async () => (await import('./governance/compliance/render-report.js')).renderReport,
  sizeDepartment: async () => (await loadPlanning()).sizeDepartment,
  describeCoverage: async () => (await loadPlanning()).describeCoverage,
  proposeShifts: async () => (await loadPlanning()).proposeShifts,
};

declare module '#web-admin/jobs/workers.js' {
  interface WorkerTasks extends Readonly<typeof WORKER_TASKS> {}
}
