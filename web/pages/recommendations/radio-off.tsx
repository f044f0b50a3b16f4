// The page of a radio that isn't playing.
import { headingClass } from '../../components/names.ts';
import { RoundButton } from '../../components/controls.tsx';
import { common, radio as words } from '../../locales/texts.ts';
import { type RadioSeed, startRadio } from '../../state/player/radio.ts';

export const RadioOff = (beginning: RadioSeed) => (
  <section>
    <p class="soft">{words.from}</p>
    <h1 class={`huge ${headingClass(beginning.name)}`} dir="auto">
      {beginning.name}
    </h1>
    <div class="line wrap actions">
      <RoundButton onClick={() => startRadio(beginning)}>{common.play}</RoundButton>
      <span class="soft">{words.plays}</span>
    </div>
  </section>
);
