/**
 * The one limit, in ms, for everything that a test waits for. It only ends a test that hangs, and is far above any wait
 * on a slow or suspended machine. The timeout of Mocha is twice as long, so that the error can name what was awaited.
 */
export const HANG_LIMIT = 300_000;
