// The button that plays or pauses a station.
import type { VNode } from 'preact';
import type { StationJson } from '../../../lib/api/stations.ts';
import { IconButton } from '../../components/controls.tsx';
import { stationsPage as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { current, isPlaying } from '../../state/player/now.ts';
import { toggle } from '../../state/player/player.ts';
import { playStation } from '../../state/player/station.ts';

export function StationButton({ station }: { readonly station: StationJson }): VNode {
  const isOn = isPlaying.value && current.value?.id === station.id;
  return (
    <IconButton
      icon={isOn ? 'pause' : 'play'}
      label={isOn ? `${common.pause} ${station.name}` : words.play(station.name)}
      onClick={() => (isOn ? toggle() : playStation(station))}
    />
  );
}
