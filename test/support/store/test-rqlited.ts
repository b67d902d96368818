import { findRqlited } from '#ops/release/find-rqlited.js';
import { projectRoot } from '../project-files.js';

/** The rqlited that the tests run: the environment variable of this name, or the build from npm. */
export const RQLITED = findRqlited(process.env['RQLITED'], projectRoot);
