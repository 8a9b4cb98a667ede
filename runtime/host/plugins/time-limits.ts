/** The time limits of plugins. They only stop code that probably never ends. */

/** s for loading a plugin, and for each call, in commands and runs. A large network takes some seconds to build. */
export const PLUGIN_SECONDS = 60;

/** ms */
export interface Budgets {
  /** From the start of a process until it is ready to load the plugin. This time does not count for the plugin. */
  readonly start: number;
  readonly load: number;
  readonly call: number;
}

export const budgetsOf = (seconds: number): Budgets => ({
  start: 1000 * seconds,
  load: 1000 * seconds,
  call: 1000 * seconds,
});

/**
 * The limits of the language server are shorter, because it answers no request during a call. Tests replace them
 * through `SYNCLINE_EDITOR_PLUGIN_SECONDS`.
 */
export function editorBudgets(env: NodeJS.ProcessEnv): Budgets {
  const seconds = Number(env.SYNCLINE_EDITOR_PLUGIN_SECONDS);
  return seconds > 0 ? budgetsOf(seconds) : { start: 30_000, load: 5_000, call: 1_000 };
}

/** What the watch of a run is told while a plugin is loaded. */
export const LOADING = 'loading it';
