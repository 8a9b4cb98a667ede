/**
 * Goals that are not reached, by the name of their row, with the measured cost divided by the goal. They still fail the
 * benchmark, but with another exit code than a regression. `docs/validation/speed.md` says what bounds each.
 */
export const OPEN_GOALS: Readonly<Record<string, number>> = {};
