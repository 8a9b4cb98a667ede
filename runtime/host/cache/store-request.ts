/** Settings of the store of finished points for a run. */
export interface StoreRequest {
  readonly folder: string;
  /** Size limit for all points in B. */
  readonly limit: number;
  /** Runs every point, and replaces stored results. */
  readonly fresh?: boolean;
  readonly resume?: Resume;
}

/** Results that the cache cannot keep, because their inputs may change unnoticed, are kept until their command ends. */
export interface Resume {
  /** Identifies the command. */
  readonly key: string;
  /** Whether the command was interrupted before. Reused results are then marked. */
  readonly isContinued: boolean;
}

export interface Resumable {
  readonly store: StoreRequest;
  /** Deletes the results of the command. */
  forget(): void;
  /** Does so unless another attempt may need them. To be called with all runs of the command, when it has ended. */
  settle(runs: readonly EndedRun[]): void;
}

export interface EndedRun {
  /** `false` if it was cancelled, or its process has died. */
  readonly isFinished: boolean;
  readonly failures: readonly { readonly code: string }[];
  readonly usesTorch: boolean;
}
