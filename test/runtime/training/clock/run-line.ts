/** Runs one `train` line on a small problem. */
import { assertNear, type Trained, trainEach } from '../../bodies/methods/run-file.ts';

export const DECLARATIONS = `topology star = switched(8, bandwidth: 1 GB/s)
topology four = switched(4, bandwidth: 1 GB/s)
topology pod = leafSpine(2, 4, 2, bandwidth: 1 GB/s)
workers team = workers(8, computeTime: 1 s, gradient: 1 GB)
optimizer between(a: count, b: count) { x = x - 0.1 * average(gradientAt(x), weight: worker == a or worker == b) }`;

/** `line` follows `with`. In it, `rule` stands for each of `values`. */
export const runLine = (line: string, values: readonly (string | number)[], more = ''): Promise<readonly Trained[]> =>
  trainEach(`${DECLARATIONS}\n${more}`, `train quadratic([1, 4]) with ${line}`, values.map(String));

export const timesOf = async (...args: Parameters<typeof runLine>): Promise<readonly number[]> =>
  (await runLine(...args)).map(({ metrics }) => metrics.wallClock as number);

/** `expected`: the seconds for each value of `rule`. */
export async function assertTimes(line: string, expected: Readonly<Record<string, number>>, more = ''): Promise<void> {
  const times = await timesOf(line, Object.keys(expected), more);
  for (const [k, [value, time]] of Object.entries(expected).entries()) assertNear(times[k], time, value, 1e-9);
}
