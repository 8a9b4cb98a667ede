/** The networks of opened points on one colour scale, with a button for each limiting cable. */
import type { Cable, SourceLine } from '../../../runtime/api/explanation.ts';
import type { NetworkPlot } from '../../../runtime/api/network-picture.ts';
import type { NetworksModel } from '../../../runtime/api/report.ts';
import { type MarkedCable, networkShapes } from '../../../runtime/charts/network/network-shapes.ts';
import { networksInWords } from '../../../runtime/charts/network/networks-in-words.ts';
import { byteUnitOf, cableFacts, limitingCables, shortName } from '../../../runtime/report/explanation/words.ts';
import { createShapesCanvas } from '../charts/shapes-canvas.ts';
import { element } from '../element.ts';
import { keepUnits } from '../keep-units.ts';
import { folded } from './explanation-parts.ts';
import { explanationOf, type OpenedPoint } from './opened-point.ts';

/** Further cables are in a list. */
const MAX_BUTTONS = 4;
const MAX_LISTED = 500;
/** px */
const PLOT_SIZE = { minWidth: 150, maxHeight: 260 } as const;
const UTILIZATION = { label: 'payload utilization', unit: '', shownAs: 'percent', scale: 'linear' } as const;
/** For two points, because utilizations would make the faster one look more loaded. */
const BUSY_TIME = { label: 'busy time', unit: 's', scale: 'linear' } as const;

export interface PointNetworks {
  readonly element: HTMLElement;
  show(points: readonly OpenedPoint[]): void;
  /** Marks a cable in the drawing, and shows its statement. */
  select(point: OpenedPoint, cable: Cable): void;
  redraw(): void;
}

const plainName = (cable: Cable): string => shortName(cable).replaceAll('`', '');

export function createPointNetworks(onReveal: (point: OpenedPoint, source: SourceLine) => void): PointNetworks {
  let plots = new Map<OpenedPoint, NetworkPlot>();
  let isPair = false;
  let byteUnit = 'B';
  let marked: MarkedCable | undefined;
  const model = (): NetworksModel => ({ plots: [...plots.values()], value: isPair ? BUSY_TIME : UTILIZATION });
  const drawing = createShapesCanvas((width, texts) =>
    networkShapes(model(), width, texts, { ...PLOT_SIZE, marked, fullScale: isPair ? undefined : 1 }),
  );
  const lists = element('div');
  const facts = element('p', { class: 'detail', role: 'status' });
  const root = element('div', { class: 'point-networks' });
  const fold = folded('Drawing of the network', drawing.element);
  fold.addEventListener('toggle', () => drawing.redraw());

  function select(point: OpenedPoint, cable: Cable): void {
    const plot = plots.get(point);
    marked = plot && { plot, vertices: cable.vertices };
    facts.textContent = keepUnits(`${plainName(cable)}: ${cableFacts(cable, byteUnit)}`);
    fold.open = true;
    drawing.redraw();
    root.scrollIntoView({ block: 'nearest' });
    if (cable.source) onReveal(point, cable.source);
  }

  return {
    element: root,
    select,
    redraw: drawing.redraw,
    show(points) {
      isPair = points.length > 1;
      byteUnit = byteUnitOf(...points.flatMap((point) => explanationOf(point) ?? []));
      plots = new Map();
      for (const point of points) {
        if (point.explained?.kind !== 'explanation') continue;
        const { network, explanation } = point.explained;
        const values = network?.values?.map((share) => (isPair ? share * explanation.time : share));
        if (network) plots.set(point, { ...network, title: point.name, values });
      }
      fold.open = !isPair;
      marked = undefined;
      facts.textContent = '';
      lists.replaceChildren(...points.flatMap((point) => cableList(point, (cable) => select(point, cable)) ?? []));
      root.replaceChildren(lists, facts, ...(plots.size > 0 ? [fold] : []));
      drawing.canvas.setAttribute('aria-label', `Drawing of networks. ${networksInWords(model()).join('. ')}.`);
      drawing.redraw();
    },
  };
}

function cableList(point: OpenedPoint, onSelect: (cable: Cable) => void): HTMLElement | undefined {
  const explanation = explanationOf(point);
  const cables = explanation ? limitingCables(explanation) : [];
  if (cables.length === 0) return undefined;
  const title = `Limiting ${cables.length > 1 ? 'cables' : 'cable'}${point.name && ` of ${point.name}`}:`;
  const buttons = cables.slice(0, MAX_BUTTONS).map((cable) => {
    const hint = `Show it in the drawing${cable.source ? ' and in the file' : ''}`;
    const button = element('button', { type: 'button', class: 'link', title: hint }, plainName(cable));
    button.addEventListener('click', () => onSelect(cable));
    return button;
  });
  const rest = cables.slice(MAX_BUTTONS, MAX_LISTED);
  const more = element(
    'select',
    { 'aria-label': 'More limiting cables' },
    element('option', { disabled: true, selected: true }, `${cables.length - MAX_BUTTONS} more`),
    ...rest.map((cable) => element('option', {}, plainName(cable))),
  );
  more.addEventListener('change', () => onSelect(rest[more.selectedIndex - 1]));
  return element('p', { class: 'limiting-cables' }, title, ...buttons, ...(rest.length > 0 ? [more] : []));
}
