// Starts internet radio stations, and follows the name, title or problem of the one that is playing.
import { computed, effect, signal } from '@preact/signals';
import type { NowPlayingJson } from '../../../lib/api/station-relay.ts';
import { stationAsSong, stationSource } from '../../../lib/playback/station-id.ts';
import { api, urlOf } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { fetchWithFailover } from '../../api/machines.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { onAir } from '../../components/names.ts';
import { stationProblems as words } from '../../locales/later-texts.ts';
import { current, isPlaying, queue, state } from './now.ts';
import { playSongs } from './player.ts';
import { playsHere } from './shared-queue.ts';
import { isFailing } from './tune-in.ts';

const TITLE_MS = 3_000;

/** Plays a station on the devices that the listener's music is on. */
export function playStation(station: { readonly id: string; readonly name: string }): void {
  playSongs([stationAsSong(station)], { source: stationSource(station) });
}

/** The queue keeps the songs that it has loaded, so it would go on showing a station's old name. */
const readNames = oneAtATime(async () => {
  const names = new Map((await api('GET /api/stations')).map(({ id, name }) => [id, name]));
  const entries = queue.peek().entries.map((entry) => {
    const title = names.get(entry.song.id) ?? entry.song.title;
    return title === entry.song.title ? entry : { ...entry, song: { ...entry.song, title } };
  });
  queue.value = { ...queue.peek(), entries };
});

effect(() => {
  void changes.stations.value;
  if (queue.peek().entries.some(({ song }) => song.isStation)) readNames();
});

const playing = computed(() => (isPlaying.value && current.value?.isStation ? current.value.id : undefined));
const status = signal<NowPlayingJson | undefined>(undefined);

effect(() => {
  const id = playing.value;
  status.value = undefined;
  if (id === undefined) return;
  const end = new AbortController();
  const refresh = async (): Promise<void> => {
    if (document.hidden && !playsHere.peek()) return;
    const path = urlOf('GET /api/stations/:id/now', { params: { id } });
    const response = await fetchWithFailover(path, { signal: end.signal });
    if (response.ok) status.value = (await response.json()) as NowPlayingJson;
  };
  const poll = (): void =>
    void refresh()
      .catch(() => undefined)
      .then(() => end.signal.aborted || setTimeout(poll, TITLE_MS));
  poll();
  return () => end.abort();
});

const line = computed(() => {
  const isHeard = playsHere.value && state.value === 'playing';
  return isFailing.value || (status.value?.problem && !isHeard) ? words.reconnecting : status.value?.title;
});

effect(() => {
  onAir.value = playing.value && line.value ? { [playing.value]: line.value } : {};
});
