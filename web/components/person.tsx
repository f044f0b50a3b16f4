// An avatar: the name's initial in an arched door.
import { displayName } from './names.ts';
import { hueOf } from './hue.ts';
import './person.css';
import { PARTY_PROFILE } from '../../lib/typed-names.ts';
import { Icon } from './icon.tsx';

const firstLetter = (name: string): string => [...name.trim()][0]?.toUpperCase() ?? '?';

export const Person = ({ name, isBig = false }: { readonly name: string; readonly isBig?: boolean }) =>
  name === PARTY_PROFILE ? (
    <span role="img" aria-label={displayName(name)} title={displayName(name)}>
      <Icon name="spark" />
    </span>
  ) : (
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
