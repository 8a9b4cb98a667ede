/** Prevents line breaks between numbers and their units. */

const BEFORE_UNIT = /(?<=\d) (?=%|×|(?:[pnµum]?s|min|h|[kKMGTP]?i?B|[kMGT]?bps)\b)/g;

export const keepUnits = (text: string): string => text.replace(BEFORE_UNIT, '\u00a0');
