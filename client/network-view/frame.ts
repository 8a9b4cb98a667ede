/** The state of a schedule that is being played. */
export interface Frame {
  readonly transfers: readonly {
    readonly way: readonly number[];
    readonly adds: boolean;
    readonly label: string;
    /** Whether the proof names it as the cause of a wrong result. */
    readonly isFaulty?: boolean;
  }[];
  /** The cables that several transfers of the step use in the same direction, with the most first. */
  readonly shared?: readonly { readonly way: readonly number[]; readonly count: number }[];
  /** Paths of the chosen chunk in this phase, drawn below the transfers of the step. */
  readonly route: readonly (readonly number[])[];
  /**
   * How far transfers are along their routes, from 0 to 1. If absent, they stand on the last cable, where those of a
   * switch are apart.
   */
  readonly progress?: number;
  /** Per rank, whether it takes part in none of `transfers`. */
  readonly idle?: readonly boolean[];
  /** Per rank, the fraction of completed chunks. */
  readonly finished: readonly number[];
}
