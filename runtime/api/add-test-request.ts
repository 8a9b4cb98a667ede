/** The request behind **Add a Test**, which writes experiments for an optimizer, compressor or aggregator with a body. */

export const ADD_TEST_REQUEST = 'syncline/addTest';
/** A client command that asks for the choices. Its arguments are a URI and a line. */
export const ADD_TEST_COMMAND = 'syncline.addTest';

export interface TestChoices {
  /** Names of offered properties. */
  readonly properties?: readonly string[];
  /** A call of a built-in kind that must give the same results. */
  readonly reference?: string;
}

export interface AddTestQuestion extends TestChoices {
  readonly uri: string;
  /** A line of the declaration, from 0. */
  readonly line: number;
}

export interface OfferedProperty {
  readonly name: string;
  /** Follows the name of the method: `is unbiased`. */
  readonly predicate: string;
}

export interface OfferedReference {
  readonly name: string;
  readonly call: string;
  readonly summary: string;
}

export interface AddedTest {
  readonly method: string;
  /** To be appended to the file. */
  readonly text: string;
  readonly properties: readonly OfferedProperty[];
  /** The most similar kind comes first. */
  readonly references: readonly OfferedReference[];
}

/** `refusal` is a sentence for the user. */
export type AddTestAnswer = AddedTest | { readonly refusal: string };
