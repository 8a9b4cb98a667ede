/**
 * Diagnoses times on a machine that is not fully known. A verdict holds for every machine that the log allows, or it
 * says for which it holds and asks the question that decides.
 */
import type { LogFacts } from '../../api/cause.ts';
import { formatQuantity } from '../../base/units/format.ts';
import { quoted } from '../facts/describe-facts.ts';
import type { Transport } from '../model/machine.ts';
import type { Curve } from './curve.ts';
import { type Context, diagnose, runOf } from './diagnose.ts';
import { asUsualCauses, type Findings, type Suspect } from './diagnosis.ts';
import { isStated, rankCauses } from './rank-causes.ts';
import { suspectsOf } from './suspects.ts';
import { type Candidate, type Measurement, type Tried, tryOn } from './try-on.ts';
import { percent, systemText } from './words.ts';

export interface Answer {
  readonly candidate: Candidate;
  readonly curve: Curve;
  readonly findings: Findings;
  readonly assumed: readonly string[];
}

/** A slower machine is no explanation if the times are less than this part of its own. Hosts with PCIe differ more. */
const NOT_FASTER = { onPcie: 0.6, otherwise: 0.8 };

/** B/s of a node. */
const COMMON_NETWORK = 12.5e9;

/**
 * `candidates`: at least one; the usual one before slower ones. `transport`: absent if neither log nor user tells it.
 */
export function diagnoseAmong(
  candidates: readonly Candidate[],
  measured: Measurement,
  context: Context & { readonly transport?: Transport; readonly isGuessed: boolean },
): Answer {
  const all = candidates.map((one) => tryOn(one, measured, context.facts, context.transport));
  const possible = all.filter(({ judged }) => !judged.exceeds);
  const first = all.find(isUsual) ?? all[0];
  const isAny = first.candidate.is === 'any';
  const sound = possible.filter(({ judged }) => !judged.slow);
  const answerOn = ({ curve, condition, candidate: { nNics } }: Tried): Findings =>
    diagnose(curve, { ...context, nCards: nNics }, { ...context, condition });
  // A low rate can also be a fault in a common network.
  const [common] = all
    .filter((one) => one.judged.slow === 'large' && networkRateOf(one) >= COMMON_NETWORK)
    .sort((a, b) => networkRateOf(a) - networkRateOf(b));
  // Of networks that are all equally likely, the one that is nearest to the times.
  const [nearest] = isAny ? possible.toSorted((a, b) => missOf(a) - missOf(b)) : [];
  const fitted = nearest?.judged.slow === 'large' ? (common ?? nearest) : nearest;
  const faster = first.judged.exceeds ? (sound[0] ?? possible.find(isUsual) ?? possible[0]) : undefined;
  const chosen = fitted ?? faster ?? withListedNics(possible, context.facts, () => answerOn(first)) ?? first;
  const findings = answerOn(chosen);
  const answer = { ...chosen, findings, assumed: [...listed(chosen.candidate.holds), ...chosen.assumed] };
  const stated = statedCauses(chosen, findings, context);
  // The network does not matter if no faster one would help.
  const matters = stated.suspects.length > 0 || sound.length < possible.length;
  // Slow networks are Ethernet with TCP, whose messages are late.
  const isLate =
    findings.verdict === 'slow' && chosen.judged.slow !== 'large' && networkRateOf(chosen) < COMMON_NETWORK;
  if (isAny && matters && (findings.verdict === 'asExpected' || isLate)) {
    const { holds, question } = chosen.candidate;
    const faults = (common ? answerOn(common).suspects : []).filter(({ cause }) =>
      stated.suspects.every((one) => one.cause !== cause),
    );
    const otherwise = faults.length > 0 ? ` If ${common?.candidate.holds}, see the causes below.` : '';
    const sentence =
      `You get ${rateText(findings)}, which is as expected if ${holds}. ` +
      `The log does not show the network speed.${otherwise}`;
    const causes = asUsualCauses([...stated.suspects, ...faults]);
    return { ...answer, findings: { ...findings, verdict: 'open', sentence, question, ...causes } };
  }
  // Other collectives of the log that are as they should be have shown the machine.
  const isShown = (context.sound ?? []).length > 0;
  const notFaster = NOT_FASTER[chosen.curve.machine.fabric === 'pcie' ? 'onPcie' : 'otherwise'];
  const lesser = sound.find(
    ({ candidate, judged }) => !isShown && candidate.is === 'lesser' && judged.tellsRate && judged.large > notFaster,
  );
  // A cause that the log states needs no question, unless it is the lesser machine itself.
  if (findings.verdict !== 'slow' || chosen.judged.slow !== 'large' || !lesser) return answer;
  if (stated.suspects.some(({ error }) => error !== undefined) && !isStatedBy(lesser, stated, context)) return answer;
  const { holds, question, topology } = lesser.candidate;
  // A topology does not say whether GPUs copy directly.
  const decision =
    topology === chosen.candidate.topology
      ? 'A log with `NCCL_DEBUG=INFO` also shows this.'
      : `Then name the machine, as in \`--on '${topology}'\` or \`--on '${chosen.candidate.topology}'\`.`;
  const otherwise =
    `If ${chosen.candidate.holds ?? 'it is the usual machine'}, ` +
    `you get ${percent(1 / chosen.judged.large)} of what ${systemText(chosen.curve.machine)} should reach`;
  return {
    ...answer,
    findings: {
      ...findings,
      verdict: 'open',
      sentence:
        `As expected if ${holds}. ` + `${otherwise}${findings.suspects.length > 0 ? '; see the causes below' : ''}.`,
      question: `${question} ${decision}`,
    },
  };
}

/** The machine with only the NICs that the log lists, if it is slow too and their number does not explain that. */
function withListedNics(
  machines: readonly Tried[],
  { cards: nics }: LogFacts,
  onUsual: () => Findings,
): Tried | undefined {
  const found = machines.find(({ candidate }) => nics && candidate.nNics === nics.value);
  if (!nics || found?.judged.slow !== 'large' || found === machines[0]) return undefined;
  const explains = ({ error, evidence }: Suspect): boolean =>
    error !== undefined && evidence.some((text) => text.includes(quoted(nics.said)));
  return onUsual().suspects.slice(0, 1).some(explains) ? undefined : found;
}

const networkRateOf = ({ curve: { machine } }: Tried): number => machine.card * machine.gpus;
const listed = (text: string | undefined): readonly string[] => (text === undefined ? [] : [text]);
const isUsual = ({ candidate }: Tried): boolean => candidate.is !== 'rare';
const missOf = ({ judged }: Tried): number => Math.abs(Math.log(judged.large));
const rateText = ({ rows }: Findings): string =>
  `a bus bandwidth of ${formatQuantity(rows[rows.length - 1].busBandwidth, 'B/s', 3)}`;

function statedCauses(
  { curve, candidate }: Tried,
  { rows, suspects }: Findings,
  context: Context,
): Pick<Findings, 'suspects'> {
  const run = runOf(curve.machine, curve.collective, rows, { ...context, nCards: candidate.nNics });
  const stated = rankCauses({ causes: context.causes, run }).filter(isStated);
  const shown = suspects.filter(({ cause }) => stated.some((one) => one.cause === cause));
  return shown.length > 0 ? { suspects: shown } : suspectsOf(stated, run);
}

/** Whether the lines that state the causes only describe this machine, and no setting of the user is among them. */
function isStatedBy({ candidate }: Tried, { suspects }: Pick<Findings, 'suspects'>, { facts }: Context): boolean {
  const lines = [candidate.machine.peerToPeer ? facts.cards : facts.inside].flatMap((fact) => fact?.said ?? []);
  return suspects.every(({ evidence }) => lines.some((line) => evidence.some((text) => text.includes(quoted(line)))));
}
