// The editor of smart playlists. It shows at once what the rules would find.
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import type { PlaylistPageJson, PreviewJson } from '../../../lib/api/playlists.ts';
import type { Input } from '../../../lib/api/request.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, ApiError } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { SongGrid } from '../../widgets/song-list/song-grid.tsx';
import { Button, RoundButton } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { navigate } from '../../components/navigate.ts';
import { showToast, showError } from '../../components/toast.tsx';
import { playWhenLoaded } from '../../state/player/player.ts';
import { smart as words, smartRules } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import { createPlaylist, renamePlaylist } from '../../state/playlists/edit-playlists.ts';
import { selectName, Name } from './name.tsx';
import { type Counts, GenreNames, JointChoice, RuleList } from './rule-row.tsx';
import { inWords } from './rule-words.tsx';
import {
  conditionFor,
  conditionsOf,
  type Group,
  jointOf,
  type OrderName,
  orderName,
  ORDERS,
  type Rules,
  rulesIn,
  whole,
} from './rules.ts';
import './smart-editor.css';
import { NoPlaylist, Waiting } from '../../widgets/playlists/states.tsx';

/** The rules that a new smart playlist starts with. */
const DEFAULT_RULES: Rules = {
  all: [conditionFor('starred'), conditionFor('heard')],
  order: [ORDERS.heardLongAgo],
  limit: { songs: 50 },
};

/** @param id the playlist to edit. Without it, the editor creates one. */
export function SmartEditor({ id }: { readonly id?: string }) {
  const input: Input<'GET /api/playlists/:id'> | null =
    id === undefined ? null : { params: { id }, query: { limit: 1 } };
  const { value: existing, error } = useQuery('GET /api/playlists/:id', input, ['playlists']).value;

  if (id === undefined) return <Editor />;
  if (existing?.rules !== undefined) return <Editor existing={existing} />;
  if (existing === undefined && error === undefined) return <Waiting />;
  return <NoPlaylist error={error ?? new ApiError(400, 'NO_RULES', 'not a smart playlist')} />;
}

function Editor({ existing }: { readonly existing?: PlaylistPageJson }) {
  const rules = useSignal<Rules>((existing?.rules as Rules | undefined) ?? DEFAULT_RULES);
  const { query, route } = useLocation();
  const typedName = useSignal<string | undefined>(undefined);
  const nameNow = (): string => typedName.value ?? existing?.name ?? (query['name'] || words.newName);
  const { attempt, fault } = useAttempt();

  const owner = existing?.owner ?? profile.value;
  const draft = rules.value;
  const othersPlaylist = owner === profile.value ? undefined : existing?.id;
  const result = usePreview(draft, othersPlaylist);

  const change = (part: Partial<Rules>): void => void (rules.value = { ...rules.value, ...part });
  const regroup = (group: Group): void => {
    const { order, limit } = rules.value;
    rules.value = { ...group, ...(order && { order }), ...(limit && { limit }) };
  };
  const joint = jointOf(draft);
  const setRules = (some: Group['all'] = []): void => regroup({ [joint]: some });
  const backHref = existing === undefined ? '/playlists' : `/playlists/${existing.id}`;

  useEffect(() => {
    if (existing === undefined) selectName();
  }, []);

  const save = async (): Promise<void> => {
    const name = nameNow();
    // The new playlist replaces the editor in the history, so that Back skips the editor.
    if (existing === undefined) return route(`/playlists/${await createPlaylist({ name, rules: draft })}`, true);

    const isRenamed = name !== existing.name;
    const write = async (wanted: Pick<PlaylistPageJson, 'name' | 'rules'>): Promise<void> => {
      // The name comes first, so that nothing is saved if it is taken.
      if (isRenamed) await renamePlaylist(existing.id, wanted.name);
      const body = { rules: wanted.rules ?? DEFAULT_RULES };
      await api('POST /api/playlists/:id/rules', { params: { id: existing.id }, body });
    };
    await write({ name, rules: draft });
    navigate(backHref);
    showToast(words.saved(name), () => write(existing));
  };

  const completeRules = whole(draft);
  return (
    <form
      class="smart-editor"
      onSubmit={(event) => {
        event.preventDefault();
        void attempt(save);
      }}
    >
      <div>
        <p class="soft">{words.smart}</p>
        <h1>
          <Name name={nameNow()} canEdit onRename={(typed) => (typedName.value = typed)} />
        </h1>
        {completeRules && <p class="in-words">{inWords(completeRules, owner === profile.value ? null : owner)}</p>}
        <JointChoice joint={joint} label={words.fit} onChange={(wanted) => regroup({ [wanted]: rulesIn(draft) })} />
        <RuleList group={draft} counts={result.value?.counts} onChange={setRules} />
        <div class="line wrap">
          <Button icon="plus" onClick={() => setRules([...rulesIn(draft), conditionFor('genre')])}>
            {words.anotherRule}
          </Button>
          <Button
            icon="plus"
            onClick={() =>
              setRules([
                ...rulesIn(draft),
                { [joint === 'all' ? 'any' : 'all']: [conditionFor('year'), conditionFor('artist')] },
              ])
            }
          >
            {words.group}
          </Button>
        </div>
        <LimitAndOrder rules={draft} onChange={change} />
        {fault}
        <div class="line wrap editor-foot">
          <Button type="submit" class="main">
            {words.save}
          </Button>
          <a class="button" href={backHref}>
            {words.cancel}
          </a>
          <span class="soft" role="status">
            {result.value && words.fitting(number(result.value.preview.fitting), number(result.value.preview.library))}
          </span>
        </div>
      </div>
      <Preview
        preview={result.value?.preview}
        rules={completeRules}
        name={nameNow()}
        href={backHref}
        playlist={othersPlaylist}
      />
      <GenreNames />
    </form>
  );
}

/** The fields for the maximum number of songs and for their order. */
function LimitAndOrder({
  rules: { order, limit },
  onChange,
}: {
  readonly rules: Rules;
  readonly onChange: (part: Partial<Rules>) => void;
}) {
  const unit = limit != null && 'percent' in limit ? 'percent' : 'songs';
  const amount = limit == null ? '' : 'percent' in limit ? limit.percent : limit.songs;
  const name = orderName(order);
  return (
    <div class="line wrap">
      <label class="line" for="most">
        {words.atMost}
      </label>
      <span class="field short">
        <input
          id="most"
          type="number"
          min={1}
          max={unit === 'percent' ? 100 : undefined}
          placeholder={words.everything}
          value={amount}
          onInput={({ currentTarget: { valueAsNumber: typed } }) => {
            const count = Math.floor(typed);
            onChange({ limit: count >= 1 ? (unit === 'percent' ? { percent: count } : { songs: count }) : null });
          }}
        />
      </span>
      {unit === 'percent' && <span>%</span>}
      <select
        class="button"
        aria-label={words.order}
        value={name ?? ''}
        onChange={(event) => onChange({ order: [ORDERS[event.currentTarget.value as OrderName]] })}
      >
        {name === undefined && <option value="">{words.ownOrder}</option>}
        {(Object.keys(ORDERS) as OrderName[]).map((one) => (
          <option key={one} value={one}>
            {smartRules.orders[one]}
          </option>
        ))}
      </select>
    </div>
  );
}

interface PreviewProps {
  readonly preview: PreviewJson | undefined;
  readonly rules: Rules | undefined;
  readonly name: string;
  readonly href: string;
  /** Id of the playlist, if it is someone else's. */
  readonly playlist: string | undefined;
}

const PREVIEW_SONGS = 6;
/** The most songs that the preview's Play button requests. */
const PLAYED_SONGS_MAX = 1_000;

function Preview({ preview, rules, name, href, playlist }: PreviewProps) {
  if (preview === undefined) return <div class="preview" aria-busy="true" />;
  const songs = preview.songs.filter((song) => song !== null);

  const play = (at: number): Promise<void> => {
    // The last preview stays on screen while the rules are incomplete. The server then rejects this request.
    const response = api('POST /api/playlists/preview', {
      body: { profile: profile.value, playlist, rules: rules as Rules, limit: PLAYED_SONGS_MAX },
    });
    const source = { name, href };
    return playWhenLoaded(response.then((all) => ({ songs: all.songs.filter((song) => song !== null), at, source })));
  };

  return (
    <div class="preview">
      <p class="preview-count">
        <b class="number">{number(preview.total)}</b> {words.songsNow(preview.total)}
      </p>
      <div class="line">
        <RoundButton disabled={songs.length === 0} onClick={() => void play(0).catch(showError)}>
          {words.tryIt}
        </RoundButton>
        {songs.length > 0 && <span class="soft">{common.length(preview.durationMs)}</span>}
      </div>
      {songs.length === 0 && <p class="soft">{words.nothingFits}</p>}
      <SongGrid
        list={{
          items: songs,
          label: words.firstSongs,
          keyOf: ({ id }) => id,
          songOf: (song) => song,
          onPlay: (_song, index) => void play(index).catch(showError),
        }}
      />
    </div>
  );
}

interface PreviewResult {
  readonly preview: PreviewJson;
  readonly counts: Counts;
}

/** Debounces the preview while the user is typing. */
const PAUSE_MS = 250;

/** Loads the songs that match the rules. Only one request runs at a time, since each searches the whole library. */
function usePreview(rules: Rules, playlist: string | undefined) {
  const result = useSignal<PreviewResult | undefined>(undefined);
  const latest = useRef(rules);
  const isLoading = useRef(false);
  latest.current = rules;

  const load = async (): Promise<void> => {
    const requested = latest.current;
    const wanted = whole(requested);
    if (isLoading.current || wanted === undefined) return;

    isLoading.current = true;
    try {
      const preview = await api('POST /api/playlists/preview', {
        body: { profile: profile.value, playlist, rules: wanted, limit: PREVIEW_SONGS },
      });
      const left = new Map(conditionsOf(requested).map((condition, i) => [condition, preview.left[i] ?? 0]));
      result.value = { preview, counts: { left, library: preview.library } };
    } catch (error) {
      showError(error);
    } finally {
      isLoading.current = false;
    }

    // The rules may have been edited during the request.
    if (latest.current !== requested) await load();
  };

  useEffect(() => {
    const timer = setTimeout(() => void load(), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [rules]);

  return result;
}
