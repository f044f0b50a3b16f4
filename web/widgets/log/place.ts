// Places in the order that all machines agree on. These texts sort as the events do.
import type { EventJson } from '../../../lib/api/log.ts';

/** Place before all events of a logical time. */
export const placeAt = (lamport: number): string => lamport.toString(36).padStart(11, '0');

export const placeOf = ({ lamport, origin, epoch, seq }: EventJson): string =>
  `${placeAt(lamport)}${origin}${epoch}${placeAt(seq)}`;
