// An avatar: the name's initial in an arched door.
import { displayName } from './names.ts';
import { hueOf } from './hue.ts';
import './person.css';

const firstLetter = (name: string): string => [...name.trim()][0]?.toUpperCase() ?? '?';

export const Person = ({ name, isBig = false }: { readonly name: string; readonly isBig?: boolean }) => (
  <span
    class={`person ${isBig ? 'big' : ''}`}
    style={{ '--hue': hueOf(name) }}
    role="img"
    aria-label={displayName(name)}
    title={displayName(name)}
  >
    {firstLetter(displayName(name))}
  </span>
);
