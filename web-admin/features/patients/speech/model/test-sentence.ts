/** "The child has had chest pain for half of today." The go-live check says it, and the Speech page suggests it. */
export const TEST_SENTENCE = '孩子今天胸痛已经半天';
