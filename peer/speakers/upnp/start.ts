// Offers the UPnP/DLNA renderers on the LAN as speakers.
import { NetworkSpeakers } from '../network-speakers.ts';
import type { RunningOutput, SpeakerHost } from '../outputs.ts';
import { SsdpFinder } from './finder.ts';

export const start = (host: SpeakerHost): RunningOutput => new NetworkSpeakers(host, new SsdpFinder());
