import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { DataKey } from '#cluster/store/data-key.js';

export const dataKeyFile = createDataKeyFile();
/** The site data key of this test process. */
export const dataKey = DataKey.parse(dataKeyFile);
