/** Tells when an algorithm that searches its rings has found no cycle of cables, so that its messages share links. */
import type { Network } from '../../api/network.ts';
import type { Note } from '../../api/note.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { descriptionNote } from '../../base/notes/note.ts';
import { cableCycle } from '../../collectives/build/cable-cycle.ts';
import { linksFrom } from '../../networks/build/links-from.ts';

const NO_CYCLE = descriptionNote(
  'algorithm/no-cycle',
  'no cycle of cables through all ranks was found, so some neighbours on the ring are several cables apart; the search is bounded, and can miss one',
);

/** `forms`: the networks for which the algorithm has planned. `schedule` has the numbers of `network`. */
export function notesOnMissingCycle(forms: readonly Network[], network: Network, schedule: Schedule): readonly Note[] {
  const isSearched = forms.some(({ shape }) => shape.searchesRings);
  if (!isSearched || network.shape.nSwitches > 0 || schedule.nSteps === 0) return [];
  let isApart = false;
  const visit: TransferSink['copy'] = (_chunk, src, dst) => {
    isApart ||= !linksFrom(network, src).some((link) => network.to[link] === dst);
  };
  schedule.emit(0, { reduce: visit, copy: visit });
  return isApart && !cableCycle(network) ? [NO_CYCLE] : [];
}
