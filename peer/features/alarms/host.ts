// The parts of a peer that alarms use.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Clock } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Members } from '../../members/members.ts';
import type { Playback } from '../../playback/change-device.ts';
import type { Suggestions } from '../../recommendations/suggestions.ts';
import type { StationRelay } from '../stations/relay.ts';
import type { AudioSource } from '../../streaming/audio-source.ts';
import type { SmartLists } from '../../user-data/smart-lists.ts';
import type { People } from '../../user-data/user-data.ts';
import type { AlbumPageJson } from '../../../lib/api/library.ts';

export interface AlarmHost extends Playback {
  readonly id: PeerId;
  readonly stations: StationRelay;
  audio(id: SongId, options: { readonly original: boolean }): Promise<AudioSource | null>;
  session(): Promise<{
    readonly people: People;
    readonly members: Members;
    readonly catalog: Catalog;
    readonly smartLists: SmartLists;
    readonly suggestions: Suggestions;
    readonly library: { album(id: string): Promise<AlbumPageJson | null> };
    readonly replica: { isInSync(peer: PeerId): boolean };
  }>;
}

export interface AlarmOptions {
  readonly core: AlarmHost;
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
}
