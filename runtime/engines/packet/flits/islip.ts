/**
 * iSLIP with one iteration: matches inputs and outputs with rotating priorities. Each output grants the first request after its pointer,
 * and each input accepts the first grant after its own. Both pointers then move behind the accepted one, so that they differ under load and
 * no request waits forever. N. McKeown, The iSLIP Scheduling Algorithm for Input-Queued Switches, IEEE/ACM Transactions on Networking 7(2),
 * 1999.
 *
 * The inputs and outputs of all routers have consecutive numbers in one record. Pointers are indices within a router.
 */
export interface Matching {
  /** Pointers per output and per input: the index at which the search begins. */
  readonly grantFrom: Int32Array;
  readonly acceptFrom: Int32Array;
  /** Per output, in this cycle: the granted input, or -1, and its distance from the pointer. */
  readonly granted: Int32Array;
  readonly grantDistance: Int32Array;
  readonly outputs: Int32Array;
  nOutputs: number;
  /** Per input: the accepted output, and its distance. `inputs[0 .. nInputs-1]` are the inputs with grants. */
  readonly accepted: Int32Array;
  readonly acceptDistance: Int32Array;
  readonly inputs: Int32Array;
  nInputs: number;
}

/** For inputs and outputs with numbers below `n`. */
export function createMatching(n: number): Matching {
  return {
    grantFrom: new Int32Array(n),
    acceptFrom: new Int32Array(n),
    granted: new Int32Array(n).fill(-1),
    grantDistance: new Int32Array(n),
    outputs: new Int32Array(n),
    nOutputs: 0,
    accepted: new Int32Array(n).fill(-1),
    acceptDistance: new Int32Array(n),
    inputs: new Int32Array(n),
    nInputs: 0,
  };
}

/** An input requests an output. `place` is the index of the input among the `n` inputs of the router. */
export function request(matching: Matching, input: number, output: number, place: number, n: number): void {
  const { granted, grantDistance } = matching;
  let distance = place - matching.grantFrom[output];
  if (distance < 0) distance += n;
  if (granted[output] < 0) matching.outputs[matching.nOutputs++] = output;
  else if (distance >= grantDistance[output]) return;
  granted[output] = input;
  grantDistance[output] = distance;
}

/** Every input accepts one of its grants. `placeOf`: the index of each output among the `n` outputs of the router. */
export function accept(matching: Matching, placeOf: Int32Array, n: number): void {
  const { granted, accepted, acceptDistance } = matching;
  matching.nInputs = 0;
  for (let i = 0; i < matching.nOutputs; i++) {
    const output = matching.outputs[i];
    const input = granted[output];
    granted[output] = -1;
    let distance = placeOf[output] - matching.acceptFrom[input];
    if (distance < 0) distance += n;
    if (accepted[input] < 0) matching.inputs[matching.nInputs++] = input;
    else if (distance >= acceptDistance[input]) continue;
    accepted[input] = output;
    acceptDistance[input] = distance;
  }
  matching.nOutputs = 0;
}

/** Returns the output that an input has accepted, only once, and moves both pointers behind it. */
export function take(
  matching: Matching,
  input: number,
  { inputPlace, outputPlace }: { readonly inputPlace: Int32Array; readonly outputPlace: Int32Array },
  nIn: number,
  nOut: number,
): number {
  const output = matching.accepted[input];
  matching.accepted[input] = -1;
  matching.grantFrom[output] = (inputPlace[input] + 1) % nIn;
  matching.acceptFrom[input] = (outputPlace[output] + 1) % nOut;
  return output;
}
