/** The link classes of built-in topologies. */
export const LINK_CLASSES = {
  host: 'from a rank to a network switch, such as the NIC of a GPU',
  node: 'inside a multi-GPU node, such as NVLink',
  local: 'between the routers of a dragonfly group',
  global: 'between dragonfly groups',
  fabric: 'between the switches of other networks',
  mesh: 'between neighbors in a grid',
  wrap: 'the wrap-around links of a torus',
} as const;
