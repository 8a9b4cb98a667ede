/** Below the drawing of a fabric: the seeds to choose from, the colours of the jobs, and who shares a cable. */
import type { CableFlows, NetworkPicture } from '../../runtime/api/network-picture.ts';
import { element } from '../webview/element.ts';
import { readTheme } from '../webview/theme.ts';
import { idleColour, jobColour, SHARED } from './colours.ts';
import { describeSharing } from './describe.ts';
import { swatch } from './swatch.ts';

export interface FlowPanel {
  readonly element: HTMLElement;
  /** Begins with the busiest cable, if one stands out. */
  show(picture: NetworkPicture | undefined): void;
  list(cable: number): void;
  restyle(): void;
}

/** `onSeed` gets the index among `NetworkPicture.seeds`. */
export function createFlowPanel(onSeed: (nth: number) => void): FlowPanel {
  const seeds = element('select', { 'aria-label': 'Seed' });
  const jobs = element('span', {});
  const sharing = element('p', { class: 'sharing', role: 'status' });
  const root = element('div', {}, element('p', { class: 'key' }, seeds, jobs), sharing);
  let shown: NetworkPicture | undefined;
  seeds.addEventListener('change', () => onSeed(seeds.selectedIndex));

  const restyle = (): void => {
    const all = shown?.jobs ?? [];
    const theme = readTheme();
    const nPlaced = new Set(all.flatMap(({ ranks }) => ranks)).size;
    const isShared = shown?.traffic?.flows?.jobsOn.some(({ length }) => length > 1);
    jobs.replaceChildren(
      ...all.map(({ name, does }, job) => swatch(jobColour(theme, job), does ? `${name}: ${does}` : name, 'rank')),
      ...(shown?.jobs && nPlaced < shown.nRanks ? [swatch(idleColour(theme), 'idle ranks', 'rank')] : []),
      ...(isShared ? [swatch(jobColour(theme, SHARED), 'cables of several jobs')] : []),
    );
  };
  return {
    element: root,
    restyle,
    show(picture) {
      shown = picture;
      const { traffic, seeds: choices = [] } = picture ?? {};
      root.hidden = !traffic?.flows && !picture?.jobs;
      seeds.hidden = choices.length < 2;
      seeds.replaceChildren(
        ...choices.map((one) =>
          element('option', { selected: one.traffic.run?.point === traffic?.run?.point }, one.label),
        ),
      );
      sharing.textContent =
        picture && traffic?.flows ? `${busiestText(picture, traffic.flows)} Click a cable for its flows.` : '';
      restyle();
    },
    list(cable) {
      const picture = shown;
      const counts = picture?.traffic?.flows?.counts;
      if (!picture || !counts) return;
      const sides = [2 * cable, 2 * cable + 1].sort((a, b) => counts[b] - counts[a]);
      sharing.textContent = sides.map((side) => describeSharing(picture, side)).join(' ');
    },
  };
}

const busiestText = (picture: NetworkPicture, { busiest, isEven }: CableFlows): string =>
  isEven ? 'No single cable is the busiest.' : `Busiest cable: ${describeSharing(picture, busiest)}`;
