/** Prints by how many MiB a process grows when it loads the assistant's rules and reads the labelled requests. */
import process from 'node:process';
import { readReadings } from '#firmware-config/load/read-readings.js';
import { readRequests, SAMPLE_TODAY } from '#ops/assistant/request-file.js';
import { REQUESTS_FILE } from '#test/support/assistant/request-files.js';
import { projectRoot } from '#test/support/project-files.js';

// The business process has the readings with or without the assistant.
const policy = { readings: await readReadings(projectRoot) };
const requests = await readRequests(REQUESTS_FILE);
const beforeBytes = process.memoryUsage.rss();
const { checkRequest } = await import('#ops/assistant/check-request.js');
for (const request of requests) checkRequest(request, SAMPLE_TODAY, policy);
process.stdout.write(String((process.memoryUsage.rss() - beforeBytes) / 2 ** 20));
