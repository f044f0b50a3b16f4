// Implements `Renderer` with Google's default receiver app. Only `load` launches it, because that interrupts other apps
// and switches TVs on. Each command first asks what is playing, since any sender may have changed that.
import { PeerError } from '../../../lib/errors.ts';
import { RENDERER_COMMAND_TIMEOUT_MS, RENDERER_TIMEOUT_MS, RENDERER_VOLUME_TIMEOUT_MS } from '../../../lib/limits.ts';
import { type Clock, type Millis, sleep } from '../../../lib/time.ts';
import { RendererError } from '../problem.ts';
import type { Media, Renderer, RendererStatus } from '../renderer.ts';
import { badResponse, type CastDevice, Connection, PLATFORM } from './connection.ts';
import type { App, DeviceStatus, Fields, Playback } from './messages.ts';
import { DEFAULT_RECEIVER, deviceStatusOf, mediaInformationOf, playbackOf } from './messages.ts';

/** Devices can't be asked for their formats, so these are the ones that all of them are documented to play. */
const CONTENT_TYPES = ['audio/mpeg', 'audio/flac', 'audio/wav', 'audio/mp4', 'audio/ogg', 'audio/opus'];
const REFUSALS: readonly unknown[] = ['INVALID_REQUEST', 'INVALID_PLAYER_STATE', 'LOAD_FAILED', 'ERROR'];
/** Another sender got in between, which the next status shows. */
const INTERRUPTIONS: readonly unknown[] = ['CLOSE', 'LOAD_CANCELLED'];
const GET_STATUS = { type: 'GET_STATUS' };
const PRELOAD_SECONDS = 20;
const LAUNCH_POLL_MS: Millis = 250;
/** An open device list asks for the volume all the time, which must not keep an idle device connected. */
const VOLUME_FRESH_MS: Millis = 30_000;

export class CastRenderer implements Renderer {
  readonly id: string;
  readonly model: string;
  readonly host: string;
  readonly localHost: string;
  /** The finder replaces this when the name or the port changes, so that a running driver follows. */
  device: CastDevice;
  readonly #clock: Clock;
  #connection: Connection | undefined;
  #percent: number | undefined;
  #askedAt: Millis = Number.NEGATIVE_INFINITY;
  /** The URLs of the current and the next song, as this sender has loaded them. */
  #ownUrls: readonly (string | undefined)[] = [];
  /** The session of another app that the next `load` will replace. */
  #dismissed: string | undefined;

  constructor(device: CastDevice, clock: Clock) {
    this.id = device.id;
    this.model = device.model;
    this.host = device.host;
    this.localHost = device.localHost;
    this.device = device;
    this.#clock = clock;
  }

  get name(): string {
    return this.device.name;
  }

  async contentTypes(): Promise<readonly string[]> {
    return CONTENT_TYPES;
  }

  async status(): Promise<RendererStatus> {
    const { app, playback } = await this.#look();
    // A speaker that is playing as part of a group also reports another app.
    if (app && app.id !== DEFAULT_RECEIVER) {
      const state = app.sessionId === this.#dismissed ? 'stopped' : 'playing';
      return { state, url: `cast:${app.id}`, seconds: undefined };
    }
    return { state: playback?.state ?? 'stopped', url: playback?.url ?? '', seconds: playback?.seconds };
  }

  async load(media: Media): Promise<void> {
    this.#dismissed = undefined;
    const deadline = this.#deadline();
    const { app } = await this.#askDevice(GET_STATUS);
    const player = app?.isPlayer ? app : await this.#launch(deadline);
    this.#ownUrls = [media.url];
    await this.#command(player, { type: 'LOAD', media: mediaInformationOf(media), autoplay: true }, deadline);
  }

  async loadNext(media: Media | undefined): Promise<void> {
    const { app, playback } = await this.#look();
    if (media && !playback) throw this.#refusal('QUEUE_INSERT');
    if (!app || !playback || !this.#isOwn(playback)) return;

    const { mediaSessionId, otherItemIds: itemIds } = playback;
    if (itemIds.length > 0) await this.#command(app, { type: 'QUEUE_REMOVE', mediaSessionId, itemIds });

    if (!media) return;
    this.#ownUrls = [playback.url, media.url];
    const items = [{ media: mediaInformationOf(media), autoplay: true, startTime: 0, preloadTime: PRELOAD_SECONDS }];
    await this.#command(app, { type: 'QUEUE_INSERT', mediaSessionId, items });
  }

  play(): Promise<void> {
    return this.#control({ type: 'PLAY' });
  }

  pause(): Promise<void> {
    return this.#control({ type: 'PAUSE' });
  }

  seek(seconds: number): Promise<void> {
    return this.#control({ type: 'SEEK', currentTime: seconds });
  }

  /** Quits no app: a speaker chimes at each launch, and another app may belong to a whole group. */
  async stop(): Promise<void> {
    const { app, playback } = await this.#look();
    this.#dismissed = app?.sessionId;
    if (app && playback) await this.#command(app, { type: 'STOP', mediaSessionId: playback.mediaSessionId });
  }

  async volume(): Promise<number | undefined> {
    if (this.#clock.now() - this.#askedAt > VOLUME_FRESH_MS) await this.#askDevice(GET_STATUS);
    return this.#percent;
  }

  async setVolume(percent: number): Promise<void> {
    if ((await this.#askDevice(GET_STATUS)).percent === undefined)
      throw new PeerError('UNSUPPORTED', `${this.name} has a fixed volume. Use its own remote control.`);
    await this.#askDevice({ type: 'SET_VOLUME', volume: { level: percent / 100 } }, this.#deadline());
    this.#percent = percent;
  }

  async isMuted(): Promise<boolean> {
    return (await this.#askDevice(GET_STATUS)).isMuted;
  }

  /** A speaker may beep at each SET_VOLUME, so none is sent without need. */
  async unmute(): Promise<void> {
    if (await this.isMuted())
      await this.#askDevice(
        { type: 'SET_VOLUME', volume: { muted: false } },
        this.#deadline(RENDERER_VOLUME_TIMEOUT_MS),
      );
  }

  disconnect(): void {
    this.#connection?.close();
  }

  #deadline(timeoutMs: Millis = RENDERER_COMMAND_TIMEOUT_MS): Millis {
    return this.#clock.now() + timeoutMs;
  }

  #isOwn({ url }: Playback): boolean {
    return url === '' || this.#ownUrls.includes(url);
  }

  async #look(): Promise<{ readonly app: App | undefined; readonly playback?: Playback | undefined }> {
    const deadline = this.#deadline(RENDERER_TIMEOUT_MS);
    const { app } = await this.#askDevice(GET_STATUS, deadline);
    if (!app?.isPlayer) return { app };
    return { app, playback: playbackOf(await this.#ask(app.transportId, GET_STATUS, deadline)) };
  }

  /** Leaves another sender's music alone. A refusal would make the driver load its song again. */
  async #control(message: Fields): Promise<void> {
    const { app, playback } = await this.#look();
    if (!app || (app.isPlayer && !playback)) throw this.#refusal(message['type']);
    if (!playback || !this.#isOwn(playback)) return;

    // The player would buffer up to 512 kB of a station, which can take a minute. PLAY makes it start sooner.
    const needsPlay = playback.state === 'paused' || playback.isBufferingStation;
    if (message['type'] === 'PLAY' && !needsPlay) return;
    await this.#command(app, { ...message, mediaSessionId: playback.mediaSessionId });
  }

  /** The reply to LAUNCH may come before the app is ready, or never, so the device is polled as well. */
  async #launch(deadline: Millis): Promise<App> {
    let replies = [this.#askDevice({ type: 'LAUNCH', appId: DEFAULT_RECEIVER }, deadline)];
    for (;;) {
      const waiting = new AbortController();
      const reply = await Promise.race([...replies, sleep(this.#clock, LAUNCH_POLL_MS, waiting.signal)]).finally(() =>
        waiting.abort(),
      );
      if (reply) replies = [];
      else if (this.#clock.now() >= deadline) throw this.#launchError();
      const { app } = reply ?? (await this.#askDevice(GET_STATUS, deadline));
      if (app?.isPlayer) return app;
    }
  }

  #command({ transportId, sessionId }: App, message: Fields, deadline = this.#deadline()): Promise<Fields> {
    return this.#ask(transportId, { ...message, sessionId }, deadline);
  }

  async #askDevice(message: Fields, deadline = this.#deadline(RENDERER_TIMEOUT_MS)): Promise<DeviceStatus> {
    this.#askedAt = this.#clock.now();
    const status = deviceStatusOf(await this.#ask(PLATFORM, message, deadline));
    this.#percent = status.percent;
    return status;
  }

  async #ask(to: string, message: Fields, deadline: Millis): Promise<Fields> {
    if (!this.#connection || this.#connection.isClosed) this.#connection = new Connection(this.device, this.#clock);
    const reply = await this.#connection.request(to, message, deadline);

    const { type, status, reason } = reply;
    if (type === 'LAUNCH_ERROR') throw this.#launchError(reason);
    if (REFUSALS.includes(type)) throw this.#refusal(message['type']);
    if (!status && !INTERRUPTIONS.includes(type)) throw badResponse(this.device, 'no status');
    return reply;
  }

  #refusal(action: unknown): PeerError {
    return new PeerError('UNSUPPORTED', `${this.name} refused the command ${String(action)}.`);
  }

  /** Never UNSUPPORTED, because the song is not to blame and must not be skipped. */
  #launchError(reason?: unknown): PeerError {
    const why = `${this.name} couldn't start its player. Check that it has internet access.`;
    return reason === 'NOT_ALLOWED' || reason === 'USER_NOT_ALLOWED'
      ? new PeerError('FORBIDDEN', `${this.name} doesn't allow casting. Check its settings.`)
      : new RendererError('NO_PEER', { why, code: 'launchFailed' });
  }
}
