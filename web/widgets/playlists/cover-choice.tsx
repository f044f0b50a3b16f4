// The part of the details dialog that uploads or removes a playlist's cover.
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { Button } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { playlists as words } from '../../locales/later-texts.ts';

/** A new picture, null to remove the cover, or undefined to keep it. */
export type CoverChange = File | null | undefined;

interface CoverChoiceProps {
  readonly playlist: PlaylistJson;
  readonly change: CoverChange;
  readonly onChange: (change: CoverChange) => void;
}

export function CoverChoice({ playlist: { name, cover, covers }, change, onChange }: CoverChoiceProps) {
  const input = useRef<HTMLInputElement>(null);
  const preview = useMemo(() => change && URL.createObjectURL(change), [change]);
  useEffect(() => () => URL.revokeObjectURL(preview ?? ''), [preview]);
  const kept = change === undefined ? cover : undefined;
  return (
    <div class="line cover-choice">
      {preview ? (
        <img class="cover" src={preview} alt={words.newCover} />
      ) : (
        <Cover id={kept ?? covers?.[0]} name={name} />
      )}
      <div class="line wrap">
        <Button onClick={() => input.current?.click()}>{words.chooseCover}</Button>
        {(preview || kept) && (
          <Button onClick={() => onChange(cover === undefined ? undefined : null)}>{words.removeCover}</Button>
        )}
      </div>
      <input
        ref={input}
        type="file"
        accept="image/jpeg,image/png,image/webp"
        aria-label={words.chooseCover}
        hidden
        onChange={({ currentTarget }) => {
          if (currentTarget.files?.[0]) onChange(currentTarget.files[0]);
          // Otherwise choosing the same file after removing it would not be a change.
          currentTarget.value = '';
        }}
      />
    </div>
  );
}
