/** Finds the CPU socket of each GPU in a table of a server, in which a direct link hides the PCIe distance of two GPUs. */

/** Whether two different GPUs are on different sockets; `undefined` if the table does not say. */
type AreApart = (a: number, b: number) => boolean | undefined;

/** By GPU. GPUs with the same label share a socket. */
type Labels = readonly (string | number | undefined)[];

/**
 * Takes the first column of `affinities` that is complete and agrees with the distances, or else infers the sockets from
 * the distances. Returns `undefined` if these are ambiguous or contradictory. As in NCCL, a NUMA node counts as a socket.
 */
export function findSockets(nGpus: number, areApart: AreApart, affinities: readonly Labels[]): Labels | undefined {
  const gpus = Array.from({ length: nGpus }, (_, gpu) => gpu);
  const isConsistent = (labels: Labels): boolean =>
    gpus.every(
      (a) => labels[a] !== undefined && gpus.slice(0, a).every((b) => areApart(a, b) !== (labels[a] === labels[b])),
    );
  // This fits if no direct link crosses the sockets.
  const firstNeighbors = gpus.map((a) => gpus.find((b) => a === b || !areApart(a, b)));
  const hasIslands = gpus.every((a) => gpus.every((b) => firstNeighbors[a] === firstNeighbors[b] || areApart(a, b)));
  return [...affinities, hasIslands ? firstNeighbors : twoSockets(gpus, areApart)].find(isConsistent);
}

/** Follows the known distances from GPU 0, assuming two sockets. GPUs that they do not reach get no label. */
function twoSockets(gpus: readonly number[], areApart: AreApart): Labels {
  const sockets = new Map([[0, 0]]);
  for (const [gpu, socket] of sockets) {
    for (const other of gpus) {
      const isApart = sockets.has(other) ? undefined : areApart(gpu, other);
      if (isApart !== undefined) sockets.set(other, isApart ? 1 - socket : socket);
    }
  }
  return gpus.map((gpu) => sockets.get(gpu));
}
