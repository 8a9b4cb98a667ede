/** The network that an algorithm sees: that of its topology, or the forms that follow from the links (`AlgorithmDescriptor.byLinks`). */
import type { Collective } from '../../api/collective.ts';
import type { AlgorithmCandidate, AnyValues, Catalog } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import type { Network } from '../../api/network.ts';
import { descriptorIn, valuesOf } from '../../bodies/kind-of-value.ts';
import { type FormRule, formRuleOf } from '../../collectives/build/planning-forms.ts';
import { asRated } from '../../networks/arrange/nominal-speeds.ts';

export interface CandidateInForm extends AlgorithmCandidate {
  /** The place of its network among the forms; 0 if absent. */
  readonly form?: number;
  readonly withChunks?: (nChunks: number) => CandidateInForm | undefined;
}

export function byLinksOf(catalog: Catalog, algorithm: KindValue, collective?: Collective): FormRule {
  const descriptor = descriptorIn('algorithm', algorithm, catalog);
  return descriptor && formRuleOf(descriptor, valuesOf(descriptor, algorithm) as AnyValues, collective);
}

/** The network without the slow cables that are not noticed, if these could change its forms or its routes. */
export const plannedNetwork = (network: Network, rule: FormRule): Network =>
  rule || network.shape.asWritten ? asRated(network) : network;

/** The candidates of all forms. Those of further forms name it in their label, by its sides if these tell it apart. */
export function candidatesInForms(
  forms: readonly Network[],
  candidatesOn: (form: Network) => readonly AlgorithmCandidate[],
): readonly CandidateInForm[] {
  const sides = forms.map(({ shape }) => shape.grid?.dims.join(' x '));
  return forms.flatMap((network, form) => {
    const name = sides[form] && sides.indexOf(sides[form]) === form ? sides[form] : undefined;
    const where = name ? `on ${name}` : `with ranks in another order${form > 1 ? ` (${form})` : ''}`;
    const inForm = ({ withChunks, ...one }: AlgorithmCandidate): CandidateInForm => ({
      ...one,
      ...(form > 0 && { form }),
      // A library has the same names on every network.
      ...(form > 0 && !one.protocol && { label: `${one.label ?? one.algorithm.label} ${where}` }),
      ...(withChunks && {
        withChunks: (nChunks) => {
          const other = withChunks(nChunks);
          return other && inForm(other);
        },
      }),
    });
    return candidatesOn(network).map(inForm);
  });
}
