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
