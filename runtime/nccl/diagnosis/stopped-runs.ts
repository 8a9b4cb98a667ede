/** Answers for runs that have no times to judge: wrong results, an error, and a log that ends before its table does. */
import type { CauseDescriptor, MeasuredRun } from '../../api/cause.ts';
import { errorsIn } from '../advice/known-errors.ts';
import { type Incident, ifShown } from '../advice/remedy.ts';
import { hasDebugOutput, lacksNics } from '../advice/situations.ts';
import { faultsOfClass, faultsOfHang, faultsOfWrongResults, SHOWN } from '../advice/usual-faults.ts';
import { heaviest, weighed, weighFaults } from '../advice/weigh-causes.ts';
import { quoted } from '../facts/describe-facts.ts';
import type { Trouble } from '../facts/read-trouble.ts';
import { asUsualCauses, type Findings } from './diagnosis.ts';
import { isStated, rankCauses } from './rank-causes.ts';
import { noTableQuestion } from './sentences.ts';
import { suspectsOf } from './suspects.ts';
import { upperFirst } from './words.ts';

const incidentOf = (run: MeasuredRun, { progress, clues }: Trouble): Incident => ({ ...run, progress, clues });

/** `undefined` if the run ended well. */
export function troubleFindings(trouble: Trouble, measured: MeasuredRun): Findings | undefined {
  const { wrong, failure, warnings } = trouble;
  const run = incidentOf(measured, trouble);
  if (wrong.length > 0) {
    const said = wrong.map(quoted).join(' and ');
    const sentence = `The collective returned wrong results, so its times are meaningless: the log says ${said}.`;
    const causes = heaviest(weighFaults(faultsOfWrongResults(run), run, 'usual'), Infinity);
    const shows = 'the column `#wrong` has only zeros';
    return { verdict: 'wrong', sentence, rows: [], ...asUsualCauses(causes.map((one) => ({ ...one, shows }))) };
  }
  if (failure === undefined) return undefined;
  const errors = errorsIn(trouble, run);
  const named = errors.filter(({ is }) => !is);
  // After a timeout, the other ranks report that their peer is gone.
  const isTimeout = /timeout/i.test(failure) && !/socket/i.test(failure);
  const causes = [
    ...(named.length > 0 ? named : errors).flatMap(({ faults, is, evidence, said }) =>
      weighFaults(faults, run, is && isTimeout ? 'unrelated' : evidence, said),
    ),
    ...weighFaults(faultsOfClass(run, failure).map(named.length > 0 ? ifShown : (fault) => fault), run, 'usual'),
  ];
  const first = named[0] ?? errors.find(({ is }) => is === 'vague');
  const telling = first ? warnings.find((warning) => first.said.endsWith(warning)) : warnings.at(-1);
  const reason = telling && telling !== failure ? `, after the warning ${quoted(telling)}` : '';
  const isTerse = named.length + warnings.length === 0 && !hasDebugOutput(run);
  const more = isTerse ? ' Rerun the command with `NCCL_DEBUG=INFO` for more details.' : '';
  const sentence = `The run ended with the error ${quoted(failure)}${reason}.${more}`;
  return { verdict: 'failed', sentence, rows: [], ...asUsualCauses(heaviest(causes)) };
}

/** Steps between sizes are at most this factor. */
const STEP = 8;
/** B up to which a run measures at least, if the log does not tell its last size. */
const USUAL_END = 2 ** 25;

/** A table that is not slow, and ends long before its last size, may be from a run that hangs. */
export function withHang(findings: Findings, measured: MeasuredRun, trouble: Trouble): Findings {
  const { isUnfinished, isFinished, progress, lastSize = USUAL_END } = trouble;
  const run = incidentOf(measured, trouble);
  const { size = lastSize } = run.rows.at(-1) ?? {};
  const isCut = isUnfinished || (progress.hasRows && !isFinished && run.rows.length > 2);
  if (!isCut || STEP * size > lastSize || findings.suspects.length > 0) return findings;
  const sentence = `${findings.sentence} The table ends early; if the run hangs there, see the causes below.`;
  return { ...findings, sentence, ...asUsualCauses(heaviest(weighFaults(faultsOfHang(run), run, 'usual'))) };
}

/** What the lines of a log say by themselves. The run may be slow or hang, so both get a place. */
export function noTableFindings(measured: MeasuredRun, trouble: Trouble, causes: readonly CauseDescriptor[]): Findings {
  const { isUnfinished, isFinished, progress } = trouble;
  const run = incidentOf(measured, trouble);
  const hasEnded = isFinished || (progress.hasEnded && !isUnfinished);
  const isRunning = hasEnded || progress.stage === 'running';
  const errors = errorsIn(trouble, run);
  const slow = rankCauses({ causes, run }).filter((cause) => isRunning || isStated(cause));
  const mayHang = !hasEnded && errors.every(({ is }) => is) && !(isRunning && slow.some(isStated));
  const isWaiting = !isRunning && ((!run.clues.connected && !lacksNics(run)) || progress.lastStep !== undefined);
  // What slows a run does not stop it.
  const isStuck = isUnfinished || isWaiting || slow.length === 0;
  const inLog = [
    ...errors.flatMap(({ faults, evidence, said }) => weighFaults(faults, run, evidence, said)),
    ...weighFaults(isRunning ? [] : SHOWN, run, 'usual'),
  ];
  const suspects = heaviest([
    ...inLog,
    ...weighFaults(mayHang ? faultsOfHang(run) : [], run, isStuck ? 'usual' : 'harmless'),
    ...weighed(suspectsOf(slow, run).suspects, isStuck && mayHang ? 'unrelated' : 'usual'),
  ]);
  const stated = [...inLog.map(({ suspect }) => suspect), ...slow.filter(isStated)].map(({ title }) => title);
  const shown = suspects.find(({ title }) => stated.includes(title));
  const said = shown ? upperFirst(shown.title) : 'It shows no known fault';
  const place = isRunning ? 'has run for a while; if it is slow or hangs now' : 'has started; if it hangs there';
  const hangs = ` The ${progress.isBenchmark ? 'benchmark' : 'program'} ${place}, see the causes below.`;
  return {
    verdict: 'unmeasured',
    sentence: `The log has no ${isFinished ? 'complete ' : ''}results table. ${said}.${mayHang ? hangs : ''}`,
    question: noTableQuestion(run, hasEnded),
    rows: [],
    ...asUsualCauses(suspects),
  };
}
