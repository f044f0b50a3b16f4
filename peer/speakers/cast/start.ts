// Offers the Google Cast devices and speaker groups on the LAN as speakers.
import { NetworkSpeakers } from '../network-speakers.ts';
import type { RunningOutput, SpeakerHost } from '../outputs.ts';
import { CastFinder } from './finder.ts';

export const start = (host: SpeakerHost): RunningOutput => new NetworkSpeakers(host, new CastFinder());
