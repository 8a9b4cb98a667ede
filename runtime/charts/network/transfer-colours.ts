/** The colours of reductions and copies in every picture of a schedule, as indices into the palette of series. */
export const TRANSFER_COLOURS = { adds: 1, copies: 2 } as const;
