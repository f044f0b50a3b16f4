// Plays downloads through an <audio> element, and notes the plays and likes for later.
import { signal } from '@preact/signals';
import type { LyricsJson } from '../../lib/api/artwork.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { ListeningTime } from '../../lib/music/listened.ts';
import { gainOf } from '../../lib/music/loudness.ts';
import { HeardSong } from '../../lib/music/play-rule.ts';
import { stored } from '../api/stored.ts';
import { prepareForIos } from '../state/engine/ios-audio.ts';
import { setMediaActions } from '../state/engine/media-actions.ts';
import type { DownloadStore } from '../storage/downloads.ts';
import { Outbox, type Report } from '../storage/outbox.ts';

const RESTART_SECONDS = 3;
/** WebKitGTK sometimes fails to open a blob that is intact. */
const RETRIES_MAX = 2;

export class Playback {
  readonly song = signal<SongJson | undefined>(undefined);
  readonly isPlaying = signal(false);
  readonly seconds = signal(0);
  readonly lyrics = signal<LyricsJson | undefined>(undefined);
  readonly liked = signal<ReadonlySet<string>>(new Set());
  /** Songs that turned out not to be stored. */
  readonly missing = signal<ReadonlySet<string>>(new Set());
  readonly isUnsaved = signal(false);
  readonly store: DownloadStore;
  readonly #outbox: Outbox;
  readonly #audio = new Audio();
  readonly #listened = new ListeningTime();
  readonly #blobs = new Map<string, Blob>();
  readonly #covers = new Map<string, Promise<string | undefined>>();
  #heard = new HeardSong();
  #songs: readonly SongJson[] = [];
  #index = 0;
  #starts = 0;
  #retries = 0;

  constructor(store: DownloadStore) {
    this.store = store;
    this.#outbox = new Outbox(store.name);
    const audio = this.#audio;
    audio.onplay = audio.onpause = () => (this.isPlaying.value = !audio.paused);
    audio.onplaying = audio.onseeking = () => this.#listened.from(audio.currentTime, performance.now() / 1_000);
    audio.ontimeupdate = () => this.#count();
    audio.onended = this.next;
    audio.onerror = () => {
      if (this.#retries++ < RETRIES_MAX) {
        const { currentTime } = audio;
        audio.load();
        this.seek(currentTime);
        return this.play();
      }
      this.missing.value = new Set([...this.missing.value, this.song.value?.id ?? '']);
      this.isPlaying.value = false;
      this.next();
    };
    prepareForIos(audio, this.next);
    void store.get('liked', '').then((ids) => {
      this.liked.value = new Set(ids);
      for (const report of this.#outbox.all()) this.#showLike(report);
    });
  }

  readonly play = (): void => void this.#audio.play().catch(console.warn);
  readonly pause = (): void => this.#audio.pause();
  readonly seek = (seconds: number): void => void (this.#audio.currentTime = seconds);
  readonly seekBy = (seconds: number): void => this.seek(this.#audio.currentTime + seconds);
  readonly next = (): void => void this.start(this.#songs, this.#index + 1);
  readonly previous = (): void =>
    this.#index === 0 || this.#audio.currentTime > RESTART_SECONDS
      ? this.seek(0)
      : void this.start(this.#songs, this.#index - 1, -1);

  /** Finds out which songs are really stored. */
  async check(songs: readonly SongJson[]): Promise<void> {
    const blobs = await Promise.all(songs.map(({ id }) => this.#load(id)));
    this.missing.value = new Set([...this.missing.value, ...songs.flatMap(({ id }, i) => (blobs[i] ? [] : id))]);
  }

  /** @param step the direction in which missing songs are skipped */
  async start(songs: readonly SongJson[], from: number, step = 1): Promise<void> {
    const start = ++this.#starts;
    for (let index = from, song; (song = songs[index]); index += step) {
      // A locked iPhone only continues if the next song starts without waiting.
      const blob = this.#blobs.get(song.id) ?? (await this.#load(song.id));
      if (start !== this.#starts) return;
      if (!blob) continue;
      [this.#songs, this.#index, this.#heard] = [songs, index, new HeardSong()];
      this.song.value = song;
      this.seconds.value = this.#retries = 0;
      URL.revokeObjectURL(this.#audio.src);
      this.#audio.src = URL.createObjectURL(blob);
      this.#audio.volume =
        stored('levelling') === 'off'
          ? 1
          : Math.min(1, 10 ** (gainOf(song, songs[index + 1] ?? songs[index - 1]) / 20));
      this.play();
      void this.check(songs.slice(index + 1, index + 2));
      return this.#describe(song);
    }
  }

  toggleLike(id: string): void {
    this.#report({ kind: 'songs', ids: [id], starred: !this.liked.value.has(id), at: Date.now() });
  }

  coverUrl(id: string): Promise<string | undefined> {
    const url = this.#covers.get(id) ?? this.store.get('covers', id).then((blob) => blob && URL.createObjectURL(blob));
    this.#covers.set(id, url);
    return url;
  }

  async #load(id: string): Promise<Blob | undefined> {
    const blob = this.#blobs.get(id) ?? (await this.store.audio(id))?.blob;
    if (blob) this.#blobs.set(id, blob);
    return blob;
  }

  async #describe(song: SongJson): Promise<void> {
    const { id, title, artist, album, cover } = song;
    const [src, lyrics] = await Promise.all([
      this.coverUrl(cover ?? ''),
      this.store
        .get('lyrics', id)
        .then((blob) => blob?.text())
        .catch(() => ''),
    ]);
    if (song !== this.song.value) return;
    this.lyrics.value = lyrics ? (JSON.parse(lyrics) as LyricsJson) : undefined;
    if (!navigator.mediaSession) return;
    setMediaActions(this, false);
    navigator.mediaSession.metadata = new MediaMetadata({ title, artist, album, artwork: src ? [{ src }] : [] });
  }

  #count(): void {
    const song = this.song.value;
    this.seconds.value = this.#audio.currentTime;
    const heardMs = 1_000 * this.#listened.to(this.#audio.currentTime, performance.now() / 1_000);
    const listenedMs = Math.round(this.#heard.add(heardMs, song?.durationMs ?? 0));
    if (song && listenedMs > 0) this.#report({ kind: 'plays', song: song.id, listenedMs, at: Date.now() - listenedMs });
  }

  #report(report: Report): void {
    try {
      this.#outbox.add(report);
      this.#showLike(report);
    } catch {
      this.isUnsaved.value = true;
    }
  }

  #showLike(report: Report): void {
    if (report.kind !== 'songs') return;
    const others = [...this.liked.value].filter((id) => !report.ids.includes(id));
    this.liked.value = new Set(report.starred ? [...others, ...report.ids] : others);
  }
}
