/** The thread that does a `DayTask`, and responds with the statements that register its files. */
import { parentPort, workerData } from 'node:worker_threads';
import { DAY_SERIES, DayFiles, type DayTask } from './day-files.js';

const { template, daysAgo, archive } = workerData as DayTask;
const files = new DayFiles(template);
if (archive === undefined) for (const day of daysAgo) files.prepareCallers(day);
parentPort?.postMessage(
  archive === undefined
    ? []
    : daysAgo.flatMap((day) => DAY_SERIES.map((series) => files.archive(archive, series, day))),
);
