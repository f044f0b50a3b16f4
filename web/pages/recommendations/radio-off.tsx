// The page of a radio that isn't playing.
import { Lamp } from '../../components/controls.tsx';
import { common, radio as words } from '../../locales/texts.ts';
import { type Beginning, startRadio } from '../../state/player/radio.ts';

export const RadioOff = (beginning: Beginning) => (
  <section>
    <p class="soft">{words.from}</p>
    <h1 class="huge" dir="auto">
      {beginning.name}
    </h1>
    <div class="line wrap actions">
      <Lamp onClick={() => startRadio(beginning)}>{common.play}</Lamp>
      <span class="soft">{words.plays}</span>
    </div>
  </section>
);
