/** The request with which an editor gets the bodies of a file as algorithm boxes in LaTeX. */
export const ALGORITHM_BOX_REQUEST = 'syncline/algorithmBoxes';

export interface AlgorithmBoxQuestion {
  readonly uri: string;
  /** The line of the cursor, from 0. If it is in a body or an experiment, only its boxes are returned. */
  readonly line?: number;
}

/** `null` if the file has errors. */
export type AlgorithmBoxAnswer = readonly { readonly name: string; readonly latex: string }[] | null;
