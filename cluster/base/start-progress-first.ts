/** The first import of each service, so that its start deadline is also extended while its other modules load. */
import { watchOwnStart } from './start-progress.js';

watchOwnStart();
