/**
 * Recognizes sentences that only describe a run, and can be folded. Stored results and plugins provide plain text, so
 * the wording decides. Each pattern must match a whole sentence: one that is reworded or extended stays visible.
 */
import { SAVED_WEIGHTS } from '../api/torch.ts';

const DESCRIPTIONS = [
  /^(The|Its) global batch is \S+ sequences? of \S+ tokens?\.$/,
  /^The busiest link is .+, busy for \S+ % of the time( with `[^`]+`)?( at seed \d+)?\.$/,
  /^Hash collisions cost nothing in \d+ seeds\.$/,
  /^Other jobs do not slow it down\.$/,
  /^vectors: on the (host|device `[^`]+`), in float\d+$/,
  new RegExp(`^${SAVED_WEIGHTS}[^;]+\\.\\w+$`),
  /^messages take fixed routes \(`inTurn`\), (which are spread over the shortest paths but can share links|planned so that regular traffic does not collide); try [^;]+ `routes spray`$/,
  /^messages take fixed routes without hash collisions; to see what these cost, time a collective with `routes ecmp`$/,
  /^messages take the routes that the algorithm has planned; try [^;]+ `routes spray`$/,
  /^messages take the routes of `[^`]+`(, unless the algorithm names their path)?$/,
  /^messages take the paths that the algorithm names; the network routes any others$/,
  /^messages use dimension-ordered (routing|torus routing, [^;]+ equally long); `routes spray` uses all shortest paths$/,
  /^(step times|training time and cost): on [^;]+, the mean error is \S+ %; four runs in five should be within a factor of \S+$/,
  /^the all-reduce among \d+ sites takes \S+ \S+, after every (step|\d+ steps)$/,
];

/** The clauses of a note about data from which nothing was dropped or replaced. */
const DATA_CLAUSES = [
  /^data: (with .+, )?\S+ training and \S+ test samples of [\d, x]+ \w+, (real labels|\S+ class(es)?)(, from `.+`( and \d+ more)?)?$/,
  /^\S+ % filled$/,
  /^the labels are the column `[^`]*`$/,
  /^the labels .+ are the classes [\d, ]+$/,
  /^the file is channels-first$/,
];

const matches = (text: string, patterns: readonly RegExp[]): boolean => patterns.some((pattern) => pattern.test(text));

export const isDescription = (text: string): boolean =>
  matches(text, DESCRIPTIONS) || text.split('; ').every((clause) => matches(clause, DATA_CLAUSES));
