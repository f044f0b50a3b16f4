// A window whose lit panes say on how many computers some music is. A single red pane: only on one.
import { common } from '../locales/texts.ts';
import './panes.css';

export const Panes = ({ computers }: { readonly computers: number }) => (
  <span
    class="panes"
    data-lit={Math.min(computers, 4)}
    role="img"
    aria-label={common.keptOn(computers)}
    title={common.keptOn(computers)}
  />
);
