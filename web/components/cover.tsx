// The cover of a song or an album. Music without one gets its initials, on a colour derived from its name.
import { computed, useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { urlOf } from '../api/client.ts';
import { isConnected } from '../api/connection.ts';
import { reconnections } from '../api/live.ts';
import { fetchWithFailover, isLibraryHere } from '../api/machines.ts';
import { offline } from '../api/offline.ts';
import './cover.css';
import { hueOf } from './hue.ts';
import { initialsOf } from './initials.ts';

/** Sizes that the pages use, in pixels. Few sizes mean that a cover is seldom made again. */
export type CoverPixels = 96 | 320 | 800;

interface CoverProps {
  /** Id of the picture; null without one. */
  readonly id: string | null | undefined;
  /** Name of the album, for the placeholder's initials and colour. */
  readonly name: string;
  readonly pixels?: CoverPixels;
  /** A symbol for the placeholder, in place of the name's initials. */
  readonly symbol?: string | undefined;
}

/** Distance from the viewport at which a picture starts loading. */
const NEAR = '600px';
/** How long a picture may take to load before its stored copy is shown instead. */
const STAND_IN_MS = 100;

/** A picture from the downloads, or from another computer, which an `<img>` could not log in to. */
function PictureElsewhere({ path }: { readonly path: string }) {
  const place = useRef<HTMLSpanElement>(null);
  const source = useSignal<string | null>(null);
  useSignalEffect(() => {
    void reconnections.value;
    if (source.peek() !== null || place.current === null) return;
    const gone = new AbortController();
    const load = async (): Promise<void> => {
      const answer = await fetchWithFailover(path, { signal: gone.signal }).catch(() => undefined);
      if (answer?.ok && !gone.signal.aborted) source.value = URL.createObjectURL(await answer.blob());
    };
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        void load();
      },
      { rootMargin: NEAR },
    );
    observer.observe(place.current);
    return () => {
      observer.disconnect();
      gone.abort();
    };
  });
  useEffect(() => () => URL.revokeObjectURL(source.peek() ?? ''), []);
  return (
    <span ref={place}>
      {source.value !== null && <img src={source.value} alt="" decoding="async" draggable={false} />}
    </span>
  );
}

/** Whether the page's origin is out of use. Covers depend only on this, since the list of machines changes often. */
const isElsewhere = computed(() => !isConnected.value || !isLibraryHere.value);

/** The pictures that have been shown, and so are in the browser's cache. */
const loaded = new Set<string>();

const pathOf = (id: string, size: CoverPixels): string =>
  urlOf('GET /api/covers/:id', { params: { id }, query: { size } });

function Picture({ path }: { readonly path: string }) {
  const image = useRef<HTMLImageElement>(null);
  const isMissing = useSignal(isElsewhere.value);
  useSignalEffect(() => {
    // A machine that fell silent never sends the rest.
    if (isElsewhere.value && image.current?.naturalWidth === 0) isMissing.value = true;
  });
  const standIn = useSignal<string | undefined>(undefined);
  useEffect(() => {
    if (offline.audio.size === 0) return;
    const isLoading = (): boolean => image.current?.naturalWidth === 0;
    const show = async (): Promise<void> => {
      const stored = isLoading() ? await offline.respond?.(path) : undefined;
      const blob = stored?.ok && (await stored.blob());
      if (blob && isLoading()) standIn.value = URL.createObjectURL(blob);
    };
    const timer = setTimeout(() => void show().catch(console.warn), STAND_IN_MS);
    return () => {
      clearTimeout(timer);
      URL.revokeObjectURL(standIn.peek() ?? '');
    };
  }, []);
  if (isMissing.value) return <PictureElsewhere path={path} />;
  return (
    <img
      ref={image}
      src={path}
      style={standIn.value ? { background: `url(${standIn.value}) center / cover` } : undefined}
      alt=""
      loading="lazy"
      decoding="async"
      draggable={false}
      onLoad={() => loaded.add(path)}
      onError={() => (isMissing.value = true)}
    />
  );
}

/** A small picture that lies under a large one, so that the cover is there while the large one loads. */
function Preview({ id }: { readonly id: string }) {
  const path = useMemo(() => pathOf(id, loaded.has(pathOf(id, 320)) ? 320 : 96), [id]);
  return <Picture key={path} path={path} />;
}

export function Cover({ id, name, pixels = 320, symbol }: CoverProps) {
  const path = id == null ? null : pathOf(id, pixels);
  return (
    <span
      class="cover"
      style={{ '--hue': hueOf(name) }}
      data-initials={path === null ? (symbol ?? initialsOf(name)) : undefined}
      aria-hidden="true"
    >
      {id != null && pixels === 800 && <Preview id={id} />}
      {path !== null && <Picture key={path} path={path} />}
    </span>
  );
}
