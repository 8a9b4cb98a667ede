/** The resources and weights of flows in flat arrays, which the computation of rates reads millions of times. */

import { enlarged } from '../../base/numbers/enlarged.ts';
import { NumberList } from '../../base/numbers/number-list.ts';

export class FlowTable {
  /** Flow f has the entries `spans[2 f] .. spans[2 f + 1] - 1`. */
  spans = new Int32Array(0);
  resources = new Int32Array(0);
  weights = new Float64Array(0);
  private length = 0;
  /** By number of entries: the starts of unused spans. */
  private readonly unused = [new NumberList()];

  /** Without `weights`, all are 1. */
  add(flow: number, resources: Int32Array, weights: Float64Array | undefined): void {
    while (2 * flow >= this.spans.length) this.spans = enlarged(this.spans);
    while (resources.length >= this.unused.length) this.unused.push(new NumberList());
    const unused = this.unused[resources.length];
    const start = unused.length > 0 ? unused.items[--unused.length] : this.append(resources.length);
    this.spans[2 * flow] = start;
    this.spans[2 * flow + 1] = start + resources.length;
    for (let i = 0; i < resources.length; i++) {
      this.resources[start + i] = resources[i];
      this.weights[start + i] = weights ? weights[i] : 1;
    }
  }

  remove(flow: number): void {
    const start = this.spans[2 * flow];
    const count = this.spans[2 * flow + 1] - start;
    this.unused[count].add(start);
  }

  private append(count: number): number {
    this.length += count;
    while (this.length > this.resources.length) {
      this.resources = enlarged(this.resources);
      this.weights = enlarged(this.weights);
    }
    return this.length - count;
  }
}
