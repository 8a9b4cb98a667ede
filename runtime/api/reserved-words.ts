/** Words that cannot be names of kinds or of the functions of plugins. A test compares the keywords with the grammar. */

/**
 * Keywords that begin a line. They are reserved so that the parser can end an incomplete line before them. The words of
 * a `choice` parameter may be among them.
 */
export const LINE_WORDS: readonly string[] = [
  ...['topology', 'algorithm', 'workload', 'problem', 'optimizer', 'let', 'fn', 'experiment', 'import'],
  ...['allreduce', 'train', 'vary', 'fidelity', 'overlap', 'repeat', 'seed', 'measure', 'chart', 'expect'],
  ...['node', 'switch', 'link', 'use', 'reduce', 'copy', 'schedule', 'state', 'require', 'if', 'else'],
];

/** Operators and literals. The words of a `choice` parameter cannot be among them either. */
export const VALUE_WORDS: readonly string[] = ['and', 'or', 'not', 'xor', 'mod', 'div', 'true', 'false'];

/** The functions of the first releases, which a plugin cannot replace. Never add a name here. */
export const OLDER_FUNCTIONS: ReadonlySet<string> = new Set(
  `abs argmax argmin average ceil classCount clip columns columnsOf contains cos degree diagonal dot eigenvalues
  eigenvectors exp featureCount features floor gather gradientAt identity incoming labels largest layer layers
  length log log2 loss lossAt matrixPower max mean median min mix norm normal ofWorker oneHot orthonormal outgoing
  permutation random receive reshape round rows rowsOf sign sin sort sorted sqrt sum tanh transpose uniform vector
  worker workers zeros`.split(/\s+/),
);
