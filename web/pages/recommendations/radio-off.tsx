// A radio that does not play: somebody comes back to it, or opens its address on another device.
import { Lamp } from '../../components/controls.tsx';
import { common } from '../../i18n/common.ts';
import { type Beginning, startRadio } from '../../state/player/radio.ts';
import { radio as words } from '../../recommendations/words.ts';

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
