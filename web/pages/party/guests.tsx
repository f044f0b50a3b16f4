// The guests who joined without an account. Owners can limit their requests or remove them.
import { api } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { Person } from '../../components/person.tsx';
import { act } from './act.ts';
import { party } from '../../state/player/party.ts';
import { partyPage as words } from '../../locales/later-texts.ts';

export function Guests() {
  if (party.value.guests.length === 0) return null;
  return (
    <div class="party-guests">
      <h2>{words.guests}</h2>
      <ul>
        {party.value.guests.map(({ name, songsMax }) => (
          <li key={name} class="line">
            <Person name={name} />
            <span class="cut" dir="auto">
              {name}
            </span>
            {session.value?.owner && (
              <span class="line push">
                <label class="line soft small">
                  {words.mayWait}
                  <input
                    type="number"
                    class="party-limit"
                    min={0}
                    max={100}
                    value={songsMax}
                    onChange={({ currentTarget }) =>
                      act(api('POST /api/party/guests', { body: { name, songsMax: currentTarget.valueAsNumber || 0 } }))
                    }
                  />
                </label>
                <IconButton
                  icon="close"
                  label={words.putOut(name)}
                  onClick={() => act(api('POST /api/party/guests', { body: { name, isOut: true } }))}
                />
              </span>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
