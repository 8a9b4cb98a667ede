/**
 * Answers the requests `syncline/network` and `syncline/schedule`: the network at a place of a file, and the schedule
 * on it.
 */
import { DocumentState, type LangiumDocument, URI } from 'langium';
import type { LangiumSharedServices } from 'langium/lsp';
import type { CancellationToken } from 'vscode-languageserver';
import type { KindValue } from '../../../runtime/api/expr.ts';
import type {
  NetworkAnswer,
  NetworkQuestion,
  PointKinds,
  ScheduleAnswer,
} from '../../../runtime/api/network-picture.ts';
import { withRealSwitches } from '../../../runtime/bodies/with-real-switches.ts';
import type { Catalogs } from '../../catalogs.ts';
import { writtenBandwidthUnit } from '../../semantics/lines/written-unit.ts';
import { mistakeAt } from './mistake-at.ts';
import { declarationAt, experimentAt, networksAt, ownNetworksAt, type Shown } from './network-at.ts';
import { pictureOf } from './picture.ts';
import { playedSchedule } from './played-schedule.ts';
import { trafficOf } from './traffic.ts';

export const NETWORK_REQUEST = 'syncline/network';

export async function answerNetwork(
  question: NetworkQuestion,
  { workspace }: Pick<LangiumSharedServices, 'workspace'>,
  catalogs: Catalogs,
  token: CancellationToken,
): Promise<NetworkAnswer> {
  const uri = URI.parse(question.uri);
  // Without a lock, which the build of a newer text needs.
  await workspace.DocumentBuilder.waitUntil(DocumentState.Validated, uri, token);
  const document = workspace.LangiumDocuments.getDocument(uri);
  const { shown, variants, experiment, point } = document
    ? chosen(document, question, catalogs)
    : { shown: undefined, variants: [] };
  const catalog = document && catalogs(document);
  const mistake =
    document && catalog && mistakeAt(document, question.position, ownNetworksAt(document, question.position, catalog));
  if (mistake) return { variants, variant: shown?.title ?? '', mistake };
  if (!document || !catalog || !shown) return { variants, variant: '', reason: 'This file has no network yet.' };
  const drawn = pictureOf(shown.topology, catalog);
  const answer = {
    ...{ variants, variant: shown.title },
    ...(experiment !== undefined && { experiment }),
    ...(point !== undefined && { point }),
  };
  if (!drawn.picture) return { ...answer, ...drawn };
  const declaration = declarationAt(document, question.position);
  // An algorithm has no bandwidths, so the whole file decides.
  const shownAs =
    (declaration && writtenBandwidthUnit(declaration)) ?? writtenBandwidthUnit(document.parseResult.value);
  const traffic = !drawn.reason && (await trafficOf(shown, catalog, token));
  return {
    ...answer,
    ...drawn,
    picture: { ...drawn.picture, ...(shownAs && { shownAs }), ...(traffic && { traffic }) },
  };
}

export const SCHEDULE_REQUEST = 'syncline/schedule';

/** The steps of the algorithm on the network that `answerNetwork` gives for the same question. */
export async function answerSchedule(
  question: NetworkQuestion,
  { workspace }: Pick<LangiumSharedServices, 'workspace'>,
  catalogs: Catalogs,
  token: CancellationToken,
): Promise<ScheduleAnswer> {
  const document = workspace.LangiumDocuments.getDocument(URI.parse(question.uri));
  const { shown, point } = document ? chosen(document, question, catalogs) : {};
  if (!document || !shown) return { reason: 'This file has no network yet.' };
  // A declared topology has the colours of a run, and plays the algorithm of that run.
  const ran = point === undefined ? undefined : question.points?.[point].algorithm;
  return playedSchedule({ ...shown, algorithm: shown.algorithm ?? ran }, catalogs(document), token);
}

interface Chosen extends Pick<NetworkAnswer, 'variants' | 'experiment' | 'point'> {
  readonly shown: Shown | undefined;
}

/** The selected network at the place, or that of a point that has run, and the titles of all. */
export function chosen(
  document: LangiumDocument,
  { position, variant, points = [] }: NetworkQuestion,
  catalogs: Catalogs,
): Chosen {
  const all = networksAt(document, position, catalogs(document));
  const experiment = experimentAt(document, position);
  const pointOn = (shown: Shown): number =>
    points.findIndex((point) => (experiment ?? point.experiment) === point.experiment && isOf(point, shown));
  const shown = all.find(({ title }) => title === variant) ?? all.find((one) => pointOn(one) >= 0) ?? all[0];
  const point = shown ? pointOn(shown) : -1;
  const line = shown && { topology: shown.topology, algorithm: shown.algorithm ?? points[point]?.algorithm };
  return {
    shown: line && { ...shown, topology: withRealSwitches(line, catalogs(document)).topology },
    variants: all.map(({ title }) => title),
    ...(experiment !== undefined && { experiment }),
    ...(point >= 0 && { point }),
  };
}

/** A declared topology has no algorithm: any that ran on it counts. */
function isOf(point: PointKinds, { topology, algorithm }: Shown): boolean {
  const isSame = (one: KindValue | undefined, other: KindValue) => JSON.stringify(one) === JSON.stringify(other);
  return isSame(point.topology, topology) && (!algorithm || isSame(point.algorithm, algorithm));
}
