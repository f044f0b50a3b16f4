// The cover in a form, and a way to choose another picture.
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { SongJson } from '../../../lib/api/songs.ts';
import { Button } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { correctPage as words } from '../../locales/later-texts.ts';

interface CoverFieldProps {
  readonly song: SongJson;
  /** The picture that was chosen. */
  readonly picture: File | undefined;
  readonly onChoose: (picture: File) => void;
}

export function CoverField({ song, picture, onChoose }: CoverFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const preview = useSignal<string | undefined>(undefined);
  useEffect(() => {
    preview.value = picture && URL.createObjectURL(picture);
    return () => URL.revokeObjectURL(preview.peek() ?? '');
  }, [picture]);
  return (
    <div class="correct-cover">
      {preview.value === undefined ? (
        <Cover id={song.cover} name={song.album || song.title} />
      ) : (
        <img class="cover" src={preview.value} alt={words.newCover} onError={() => (preview.value = undefined)} />
      )}
      <Button onClick={() => input.current?.click()}>{words.otherCover}</Button>
      <input
        ref={input}
        type="file"
        accept="image/jpeg,image/png,image/webp"
        aria-label={words.otherCover}
        hidden
        onChange={({ currentTarget }) => currentTarget.files?.[0] && onChoose(currentTarget.files[0])}
      />
    </div>
  );
}
