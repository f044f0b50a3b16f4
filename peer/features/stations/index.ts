// Internet radio stations, which this computer relays to its players.
import type { FeatureContext } from '../../core/feature-context.ts';
import { StationRelay } from './relay.ts';
import { stationHandlers, stationRelayHandlers } from './routes.ts';
import { internetRadio } from './subsonic.ts';

export function openStations({ core, clock }: FeatureContext) {
  const relay = new StationRelay({
    onAudio: () => {
      core.awake.served();
      core.wakeReasons.streaming();
    },
    internet: core.internet,
    stationOf: (id) => core.people(({ stations }) => stations.get(id)),
    canConvert: async () => {
      const { streaming } = await core.session();
      return (await streaming.transcoder.formats()).has('mp3');
    },
    members: async () => (await core.session()).members,
    clock,
  });
  core.hooks.stations = relay;
  core.onSession(({ neighbours }) => neighbours.serve(relay.handlers()));
  core.onEvent(({ changes }) => {
    // A queue shows its station's name, and stops when the station is removed.
    if (changes?.some((change) => change.kind === 'stations')) core.emit('playing');
  });
  return { relay, handlers: { ...stationHandlers, ...stationRelayHandlers(relay) }, subsonic: internetRadio };
}
