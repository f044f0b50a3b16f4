// The cause that keeps this page's computer from the others, as `spotify-peer doctor` names it.
import { status } from '../../api/status.ts';
import { networkTrouble as words } from '../../locales/later-texts.ts';
import { command } from '../../../lib/command.ts';

export function NetworkTrouble() {
  const { network, peer } = status.value ?? {};
  if (!network?.finding || !peer) return null;
  return (
    <div class="house-trouble" role="status">
      <p>
        <b>{words.trouble(peer.name)}</b> {words.causes[network.finding.id as keyof typeof words.causes]}
      </p>
      <p class="small">{words.whatToDo(peer.name)}</p>
      <code>{command()} doctor</code>
    </div>
  );
}
