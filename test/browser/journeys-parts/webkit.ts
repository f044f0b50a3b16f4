// Drives WebKitGTK through its WebDriver server, in a window with the size and the user agent of an iPhone.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { Running } from '../../lab/running.ts';
import { until } from '../../lab/until.ts';
import { installed } from '../../lab/world.ts';
import { type Driver, type Engine, PAGE_LOAD } from './engine.ts';

const PORT = 4444;
const PYTHON = '/usr/bin/python3';
const IPHONE =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) ' +
  'Version/18.0 Mobile/15E148 Safari/604.1';

const REQUIRE_WEBKIT = "import gi; gi.require_versions({'Gtk': '3.0', 'WebKit2': '4.1'})";
/** WebKit's own MiniBrowser has no HTTP cache or lasting storage while it is automated, and downloads need both. */
const BROWSER = `${REQUIRE_WEBKIT}
import sys
from gi.repository import Gtk, WebKit2

folder, agent = sys.argv[1:]
storage = WebKit2.WebsiteDataManager(base_data_directory=folder, base_cache_directory=folder)
context = WebKit2.WebContext(website_data_manager=storage)
context.set_automation_allowed(True)
Gtk.Settings.get_default().props.gtk_enable_animations = False

def open_tab(session):
    view = WebKit2.WebView(web_context=context, is_controlled_by_automation=True)
    view.get_settings().set_user_agent(agent)
    window = Gtk.Window(default_width=390, default_height=844, child=view)
    view.connect('close', lambda view: window.destroy())
    window.show_all()
    return view

def start_session(context, session):
    info = WebKit2.ApplicationInfo()
    info.set_name('journeys')
    session.set_application_info(info)
    session.connect('create-web-view', open_tab)

context.connect('automation-started', start_session)
Gtk.main()`;

async function request(method: string, path: string, body?: object): Promise<any> {
  const response = await fetch(`http://127.0.0.1:${PORT}${path}`, {
    method,
    signal: AbortSignal.timeout(PATIENCE_MS),
    ...(body && { body: JSON.stringify(body) }),
  });
  const { value } = (await response.json()) as { readonly value: any };
  if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
  return value;
}

async function start(folder: string, env: NodeJS.ProcessEnv): Promise<Driver> {
  // This leaves the display only its abstract socket, which belongs to the test's network namespace.
  const screen = new Running({
    what: 'Xvfb',
    command: ['Xvfb', '-displayfd', '1', '-nolisten', 'unix', '-screen', '0', '400x900x24'],
    env,
    logFile: join(folder, 'xvfb.log'),
  });
  const display = await screen.line((line) => /^\d+$/.test(line), { what: 'display' });
  const server = new Running({
    what: 'WebKitWebDriver',
    command: ['WebKitWebDriver', `--port=${PORT}`],
    env: { ...env, DISPLAY: `:${display}`, LANG: 'C.UTF-8', NO_AT_BRIDGE: '1', WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
    logFile: join(folder, 'webkit.log'),
  });
  await until('the driver listens', () => request('GET', '/status').catch(() => undefined), Boolean);
  const browser = { binary: PYTHON, args: ['-c', BROWSER, folder, IPHONE] };
  const { sessionId } = await request('POST', '/session', {
    capabilities: { alwaysMatch: { ...PAGE_LOAD, 'webkitgtk:browserOptions': browser } },
  });
  const send = (command: string, body: object): Promise<any> =>
    request('POST', `/session/${sessionId}/${command}`, body);

  return {
    go: (url) => send('url', { url }),
    evaluate: (script, args) => send('execute/sync', { script, args }),
    perform: (source) => send('actions', { actions: [source] }),
    async replaceTab() {
      const { handle } = await send('window/new', { type: 'tab' });
      await request('DELETE', `/session/${sessionId}/window`);
      await send('window', { handle });
    },
    async quit() {
      await server.kill('SIGKILL');
      await screen.kill('SIGKILL');
    },
  };
}

const isInstalled =
  installed('WebKitWebDriver') && installed('Xvfb') && spawnSync(PYTHON, ['-c', REQUIRE_WEBKIT]).status === 0;

export const webkit: Engine = {
  name: 'webkit',
  skip: !isInstalled && 'the journeys in WebKit need WebKitGTK, its driver and Xvfb (.ci/tools all installs them)',
  isIphone: true,
  start,
};
